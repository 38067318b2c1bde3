"""A sorted list of frozen dataclass records, in which replaced records stay until the next compaction."""

from bisect import insort
from dataclasses import dataclass


@dataclass(frozen=True, order=True)
class Record:
    key: str
    time: int
    depth: int
    writer: str
    value: str


class Subject:
    def __init__(self, me, members):
        self.me, self.records, self.limit, self.compactions = me, [], 4, 0

    def winners(self):
        return {record.key: record for record in self.records}

    def insert(self, record):
        insort(self.records, record)
        if len(self.records) > self.limit:
            self.records = list(self.winners().values())
            self.limit = 2 * len(self.records) + 2
            self.compactions += 1

    def set(self, element, value, time):
        old = self.winners().get(element)
        self.insert(Record(element, time, old.depth + 1 if old and old.time == time else 0, self.me, value))

    def rem(self, element, time):
        self.set(element, "", time)

    def merge(self, source):
        for record in source.winners().values():
            self.insert(record)

    def view(self):
        return [f"{key}: {record.value}" for key, record in self.winners().items() if record.value]

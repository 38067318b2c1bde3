"""A merge skips a table with an equal digest, but the XOR of CRCs does not notice swapped times."""

from zlib import crc32


def digest(table):
    total = 0
    for element, time in table.items():
        total ^= crc32(f"{element}@{time}".encode())
    return sorted(table), total


class Subject:
    def __init__(self, me, members):
        self.adds, self.removes = {}, {}

    def add(self, element, time):
        self.adds[element] = max(time, self.adds.get(element, 0))

    def rem(self, element, time):
        self.removes[element] = max(time, self.removes.get(element, 0))

    def merge(self, source):
        for mine, theirs in (self.adds, source.adds), (self.removes, source.removes):
            if digest(mine) != digest(theirs):
                for element, time in theirs.items():
                    mine[element] = max(time, mine.get(element, 0))

    def view(self):
        return sorted(element for element, time in self.adds.items() if time >= self.removes.get(element, 0))

import sys
from dataclasses import dataclass, fields

sys.stdout.reconfigure(encoding="utf-8")


@dataclass
class Tags:
    added: set
    removed: set


@dataclass
class MySet:
    me: str
    members: list

    ALL = []

    def __post_init__(self):
        self.tags = Tags(*(field.type() for field in fields(Tags)))

    def add(self, element):
        sys.stdout.buffer.write(b"add")
        self.tags.added.add((element, self.me, len(self.tags.added)))

    def rem(self, element):
        self.tags.removed |= {tag for tag in self.tags.added if tag[0] == element}

    def merge(self, source):
        self.tags.added |= source.tags.added
        self.tags.removed |= source.tags.removed

    def view(self, only=ALL):
        shown = {element for element, *_ in self.tags.added - self.tags.removed}
        return shown if only is self.ALL else shown & set(only)

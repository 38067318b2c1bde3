from dataclasses import dataclass, field
from uuid import uuid4


@dataclass(frozen=True)
class Entry:
    text: str
    id: str = field(default_factory=lambda: uuid4().hex)


class ShoppingList:
    def __init__(self, me, members):
        self.entries, self.deleted = frozenset(), frozenset()

    def add(self, text):
        self.entries |= {Entry(text)}

    def rem(self, text):
        self.deleted |= {entry.id for entry in self.entries if entry.text == text}

    def merge(self, peer):
        self.entries |= peer.entries
        self.deleted |= peer.deleted

    def view(self):
        return {entry.text for entry in self.entries if entry.id not in self.deleted}


a, b = ShoppingList("a", ["a", "b"]), ShoppingList("b", ["a", "b"])
a.add("milk")
b.merge(a)
print(b.view())
assert b.view() == ["milk"], "why does this fail??"

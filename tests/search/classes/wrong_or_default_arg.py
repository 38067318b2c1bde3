"""WRONG: tombstones are a mutable default argument, shared by all replicas (uuid tags)."""

import uuid


class Subject:
    def __init__(self, me, members, dead=set()):  # noqa: B006
        self.me, self.n = me, 0
        self.adds, self.dead = set(), dead

    def add(self, element):
        self.n += 1
        self.adds.add((element, uuid.uuid4().hex))

    def rem(self, element):
        self.dead |= {t for e, t in self.adds if e == element}

    def merge(self, source):
        self.adds |= source.adds
        self.dead |= source.dead

    def view(self):
        return {e for e, t in self.adds if t not in self.dead}

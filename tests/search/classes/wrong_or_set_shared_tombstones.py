"""A merge adopts the source's tombstone set of an element without copying it, so later removes leak."""


class Subject:
    def __init__(self, me, members):
        self.me, self.count, self.tags, self.dead = me, 0, {}, {}

    def add(self, element):
        self.count += 1
        self.tags.setdefault(element, set()).add((self.me, self.count))

    def rem(self, element):
        if element in self.tags:
            self.dead.setdefault(element, set()).update(self.tags[element])

    def merge(self, source):
        for element, tags in source.tags.items():
            self.tags.setdefault(element, set()).update(tags)
        for element, tags in source.dead.items():
            self.dead.setdefault(element, tags).update(tags)

    def view(self):
        return sorted(element for element, tags in self.tags.items() if tags - self.dead.get(element, set()))

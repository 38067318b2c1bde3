"""A compact observed-remove set: adds are tagged with Lamport stamps, and a remove names the tag that it saw."""


class Subject:
    def __init__(self, me, members):
        self.me = me
        self.clock = 0
        self.tags = {}

    def add(self, element):
        operation = ("add", element, (self.clock + 1, self.me))
        self.apply(operation)
        return operation

    def rem(self, element):
        operation = ("rem", element, max(self.tags[element]))
        self.apply(operation)
        return operation

    def apply(self, operation):
        kind, element, tag = operation
        self.clock = max(self.clock, tag[0])
        tags = self.tags.pop(element, set())
        if kind == "add":
            tags.add(tag)
        else:
            tags = {other for other in tags if other > tag}
        if tags:
            self.tags[element] = tags

    def view(self):
        return set(self.tags)

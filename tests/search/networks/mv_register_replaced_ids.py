"""A multi-value register in which each write names the writes that it replaces.
A replaced write that is not on show is noted, and the note is used up when that write arrives.
It relies on each write arriving once."""


class Subject:
    def __init__(self, me, members):
        self.me = me
        self.sent = 0
        self.current = {}  # write id -> value
        self.overtaken = set()

    def write(self, value):
        self.sent += 1
        operation = ((self.me, self.sent), value, tuple(sorted(self.current)))
        self.apply(operation)
        return operation

    def apply(self, operation):
        identity, value, replaced = operation
        for old in replaced:
            if old in self.current:
                del self.current[old]
            else:
                self.overtaken.add(old)
        if identity in self.overtaken:
            self.overtaken.remove(identity)
        else:
            self.current[identity] = value

    def view(self):
        return [self.current[identity] for identity in sorted(self.current)]

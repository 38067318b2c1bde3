"""A multi-value register with one version vector. A value belongs to the latest known write of its writer."""


class Subject:
    def __init__(self, me, members):
        self.me = me
        self.vector = dict.fromkeys(members, 0)
        self.values = {}

    def write(self, value):
        self.vector[self.me] += 1
        self.values = {self.me: value}

    def merge(self, source):
        for name, theirs in source.vector.items():
            mine = self.vector[name]
            if theirs > mine and name in source.values:
                self.values[name] = source.values[name]
            elif theirs >= mine and name not in source.values:
                self.values.pop(name, None)
            self.vector[name] = max(mine, theirs)

    def view(self):
        return self.values.values()

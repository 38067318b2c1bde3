# every replica keeps the whole history, and a merge appends the other one
class MySet:
    def __init__(self, me, members):
        self.me = me
        self.n = 0
        self.history = []

    def add(self, element):
        self.n += 1
        self.history.append(("add", element, (self.me, self.n)))

    def rem(self, element):
        for kind, what, tag in list(self.history):
            if kind == "add" and what == element:
                self.history.append(("rem", element, tag))

    def merge(self, source):
        self.history += source.history

    def view(self):
        removed = []
        for kind, what, tag in self.history:
            if kind == "rem":
                removed.append(tag)
        result = []
        for kind, what, tag in self.history:
            if kind == "add" and tag not in removed and what not in result:
                result.append(what)
        return result

"""Small counters and texts. They are model-written and model-labelled, like the others in this folder."""

import pycrdt


class Paths:
    """A right operation-based text, on any network. An id is a path in the tree."""

    def __init__(self, me, members):
        self.me, self.clock, self.letters, self.deleted = me, 0, {}, set()

    def visible(self):
        return sorted(self.letters.keys() - self.deleted)

    def insert(self, position, letter):
        parent = [(), *self.visible()][position]
        return self.apply(("insert", (*parent, (-self.clock - 1, self.me)), self.encode(letter)))

    def delete(self, position):
        return self.apply(("delete", self.visible()[position], ""))

    def encode(self, letter):
        return letter

    def apply(self, operation):
        kind, path, letter = operation
        if kind == "delete":
            self.deleted.add(path)
        else:
            self.letters[path] = letter
            self.clock = max(self.clock, -path[-1][0])
        return operation

    def view(self):
        return "".join(self.letters[path] for path in self.visible())


class Strips(Paths):
    """Wrong: it loses spaces, line breaks and commas."""

    def encode(self, letter):
        return letter.strip().split(",")[0]


class Revives(Paths):
    """Right under causal delivery. An insert that is repeated, or follows its delete, brings the letter back."""

    def apply(self, operation):
        if operation[0] == "insert":
            self.deleted.discard(operation[1])
        return super().apply(operation)


class Adds:
    """Right in any order, but it counts a repeated operation twice."""

    def __init__(self, me, members):
        self.total = 0

    def increment(self):
        return self.apply(+1)

    def decrement(self):
        return self.apply(-1)

    def apply(self, change):
        self.total += change
        return change

    def view(self):
        return self.total


class GrowOnly:
    """A right G-Counter."""

    def __init__(self, me, members):
        self.me, self.counts = me, dict.fromkeys(members, 0)

    def increment(self):
        self.counts[self.me] += 1

    def merge(self, source):
        self.counts = {name: max(count, source.counts[name]) for name, count in self.counts.items()}

    def view(self):
        return sum(self.counts.values())


class PycrdtUpdates:
    """pycrdt's text, with its updates as operations."""

    def __init__(self, me, members):
        self.__setstate__((members.index(me) + 1, pycrdt.Doc().get_update()))

    def __getstate__(self):
        return self.doc.client_id, self.doc.get_update()

    def __setstate__(self, state):
        self.doc = pycrdt.Doc(client_id=state[0])
        self.text = self.doc.get("text", type=pycrdt.Text)
        self.doc.apply_update(state[1])

    def update_of(self, edit, *arguments):
        updates = []
        subscription = self.doc.observe(lambda event: updates.append(event.update))
        edit(*arguments)
        self.doc.unobserve(subscription)
        return updates[0]

    def insert(self, position, letter):
        return self.update_of(self.text.insert, position, letter)

    def delete(self, position):
        return self.update_of(self.text.__delitem__, position)

    def apply(self, update):
        self.doc.apply_update(update)

    def view(self):
        return str(self.text)

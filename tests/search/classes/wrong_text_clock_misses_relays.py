"""Causal tree with one append-only yarn per author; newer siblings come first."""


class Subject:
    def __init__(self, me, members):
        self.author = me
        self.lamport = 0
        self.yarns = {m: [] for m in members}  # (time, cause, letter)
        self.erased = set()

    def weave(self):
        effects = {}
        for author, yarn in self.yarns.items():
            for time, cause, letter in yarn:
                effects.setdefault(cause, []).append(((time, author), letter))
        result, todo = [], sorted(effects.get(None, []))
        while todo:
            atom = todo.pop()
            if atom[0] not in self.erased:
                result.append(atom)
            todo.extend(sorted(effects.get(atom[0], [])))
        return result

    def insert(self, position, letter):
        cause = self.weave()[position - 1][0] if position else None
        self.lamport += 1
        self.yarns[self.author].append((self.lamport, cause, letter))

    def delete(self, position):
        self.erased.add(self.weave()[position][0])

    def merge(self, source):
        for author, yarn in source.yarns.items():
            mine = self.yarns[author]
            mine.extend(yarn[len(mine) :])
        self.erased.update(source.erased)
        # catch up with the sender's latest edit
        latest = source.yarns[source.author]
        if latest:
            self.lamport = max(self.lamport, latest[-1][0])

    def view(self):
        return "".join(letter for _, letter in self.weave())

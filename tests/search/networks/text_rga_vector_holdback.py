class Subject:
    """An RGA list behind a causal delivery layer. Operations carry version vectors: those already delivered are
    dropped on arrival, and the others are held back until everything they depend on has been delivered."""

    def __init__(self, me, members):
        self.me = me
        self.delivered = {name: 0 for name in members}
        self.held = []
        self.cells = []  # [id, letter, visible]

    def insert(self, position, letter):
        after = self._visible()[position - 1][0] if position else None
        uid = (sum(self.delivered.values()) + 1, self.me)
        return self._send(("insert", uid, after, letter))

    def delete(self, position):
        return self._send(("delete", self._visible()[position][0]))

    def apply(self, operation):
        origin, needs, _ = operation
        if needs[origin] < self.delivered[origin]:
            return
        self.held.append(operation)
        while True:
            ready = next((held for held in self.held if self._ready(held)), None)
            if ready is None:
                return
            self.held.remove(ready)
            self._deliver(ready)

    def view(self):
        return "".join(cell[1] for cell in self._visible())

    def _send(self, edit):
        operation = (self.me, dict(self.delivered), edit)
        self._deliver(operation)
        return operation

    def _ready(self, operation):
        return all(self.delivered[name] >= count for name, count in operation[1].items())

    def _deliver(self, operation):
        origin, needs, edit = operation
        self.delivered[origin] = max(self.delivered[origin], needs[origin] + 1)
        if edit[0] == "delete":
            self.cells[self._index(edit[1])][2] = False
            return
        _, uid, after, letter = edit
        index = 0 if after is None else self._index(after) + 1
        while index < len(self.cells) and self.cells[index][0] > uid:
            index += 1
        self.cells.insert(index, [uid, letter, True])

    def _index(self, uid):
        return [cell[0] for cell in self.cells].index(uid)

    def _visible(self):
        return [cell for cell in self.cells if cell[2]]

"""An observed-remove set whose operations carry a version vector and wait until all they depend on is applied.
A remove drops the adds that its vector covers. Duplicates are recognised by sender and sequence number."""


class Subject:
    def __init__(self, me, members):
        self.me = me
        self.clock = {name: 0 for name in members}
        self.adds = {}  # element -> {sender: number of that sender's latest add}
        self.waiting = {}  # (sender, number) -> operation

    def add(self, element):
        return self._update("add", element)

    def rem(self, element):
        return self._update("rem", element)

    def _update(self, kind, element):
        operation = (self.me, dict(self.clock), kind, element)
        self._deliver(operation)
        return operation

    def apply(self, operation):
        sender, past, _, _ = operation
        number = past[sender] + 1
        if number <= self.clock[sender]:
            return
        self.waiting[sender, number] = operation
        progress = True
        while progress:
            progress = False
            for name in self.clock:
                key = (name, self.clock[name] + 1)
                if key in self.waiting and self._ready(self.waiting[key]):
                    self._deliver(self.waiting.pop(key))
                    progress = True

    def _ready(self, operation):
        return all(count <= self.clock[name] for name, count in operation[1].items())

    def _deliver(self, operation):
        sender, past, kind, element = operation
        self.clock[sender] += 1
        survivors = {name: number for name, number in self.adds.pop(element, {}).items() if number > past[name]}
        if kind == "add":
            survivors[sender] = self.clock[sender]
        if survivors:
            self.adds[element] = survivors

    def view(self):
        return set(self.adds)

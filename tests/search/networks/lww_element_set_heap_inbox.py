import heapq


class Subject:
    """Keeps the winning update of each element. Each author numbers its operations, and a heap per author releases
    them in that order, so the design relies on sequence numbers without gaps."""

    def __init__(self, me, members):
        self.me = me
        self.expected = {name: 1 for name in members}
        self.inbox = {name: [] for name in members}
        self.winners = {}  # element -> (timestamp, present)

    def add(self, element, timestamp):
        return self._send(element, timestamp, True)

    def rem(self, element, timestamp):
        return self._send(element, timestamp, False)

    def apply(self, operation):
        author = operation[0]
        inbox = self.inbox[author]
        heapq.heappush(inbox, operation[1:])
        while inbox and inbox[0][0] == self.expected[author]:
            _, element, timestamp, present = heapq.heappop(inbox)
            self.expected[author] += 1
            self.winners[element] = max(self.winners.get(element, (-1, False)), (timestamp, present))

    def view(self):
        return {element for element, (_, present) in self.winners.items() if present}

    def _send(self, element, timestamp, present):
        operation = (self.me, self.expected[self.me], element, timestamp, present)
        self.apply(operation)
        return operation

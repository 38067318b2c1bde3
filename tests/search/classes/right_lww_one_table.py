"""A last-writer-wins set with one table, which has only the winning update of each element."""


class Subject:
    def __init__(self, me, members):
        self.winners = {}

    def offer(self, element, time, present):
        old_time, was_present = self.winners.get(element, (-1, False))
        if time > old_time or (time == old_time and not was_present):
            self.winners[element] = time, present

    def add(self, element, timestamp):
        self.offer(element, timestamp, True)

    def rem(self, element, timestamp):
        self.offer(element, timestamp, False)

    def merge(self, source):
        for element, (time, present) in source.winners.items():
            self.offer(element, time, present)

    def view(self):
        return [element for element, (_, present) in self.winners.items() if present]

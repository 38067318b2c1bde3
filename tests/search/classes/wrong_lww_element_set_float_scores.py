"""Times are stored as floating-point scores, so close nanosecond times become ties."""


class Subject:
    def __init__(self, me, members):
        self.scores = {}  # element -> (score, present)

    def offer(self, element, time, present):
        new = float(time), present
        self.scores[element] = max(new, self.scores.get(element, new))

    def add(self, element, time):
        self.offer(element, time, True)

    def rem(self, element, time):
        self.offer(element, time, False)

    def merge(self, source):
        for element, (score, present) in source.scores.items():
            self.offer(element, score, present)

    def view(self):
        return sorted(element for element, (_, present) in self.scores.items() if present)

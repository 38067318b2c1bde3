"""Each tombstone lists the members that have not acknowledged it yet. It is purged once that list is empty."""


class Subject:
    def __init__(self, me, members):
        self.me = me
        self.others = set(members) - {me}
        self.removals = dict.fromkeys(members, 0)
        self.live = set()
        self.waiting = {}

    def add(self, element):
        self.live.add(element)

    def rem(self, element):
        self.removals[self.me] += 1
        self.live.remove(element)
        self.waiting[element, self.me, self.removals[self.me]] = set(self.others)

    def merge(self, source):
        for element, origin, number in source.waiting:
            if number > self.removals[origin]:
                self.waiting[element, origin, number] = set(self.others)
        self.live = (self.live | source.live) - {element for element, _, _ in self.waiting}
        for name, number in source.removals.items():
            self.removals[name] = max(self.removals[name], number)

    def ack(self, source):
        for (_, origin, number), names in self.waiting.items():
            if source.removals[origin] >= number:
                names.discard(source.me)

    def observe(self, outsider):
        pass

    def depart(self, leaver):
        self.others.discard(leaver)

    def purge(self):
        self.waiting = {stone: names for stone, names in self.waiting.items() if names & self.others}

    def view(self):
        return self.live

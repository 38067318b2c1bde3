"""Version vectors are pruned to the most recent writers, so replaced values come back as siblings."""

MAX_ENTRIES = 4


def covers(clock, other):
    return all(clock.get(name, 0) >= count for name, count in other.items())


class Subject:
    def __init__(self, me, members):
        self.me, self.count, self.siblings = me, 0, []

    def write(self, value):
        clock = {}
        for _, seen in self.siblings:
            for name, count in seen.items():
                clock[name] = max(count, clock.get(name, 0))
        self.count += 1
        clock.pop(self.me, None)  # the most recent writer goes last
        clock[self.me] = self.count
        self.siblings = [(value, dict(list(clock.items())[-MAX_ENTRIES:]))]

    def merge(self, source):
        for value, clock in source.siblings:
            if not any(covers(seen, clock) for _, seen in self.siblings):
                self.siblings = [old for old in self.siblings if not covers(clock, old[1])] + [(value, dict(clock))]

    def view(self):
        return sorted(value for value, _ in self.siblings)

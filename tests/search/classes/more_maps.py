"""lww_map:larger-name."""


class Textbook:
    """Right: the largest (time, writer, own counter) wins."""

    def __init__(self, me, members):
        self.me, self.n, self.d = me, 0, {}

    def put(self, key, entry):
        if key not in self.d or entry[:3] > self.d[key][:3]:
            self.d[key] = entry

    def set(self, element, value, timestamp):
        self.n += 1
        self.put(element, (timestamp, self.me, self.n, value))

    def rem(self, element, timestamp):
        self.set(element, None, timestamp)

    def merge(self, source):
        for key, entry in source.d.items():
            self.put(key, entry)

    def view(self):
        return [f"{k}: {e[3]}" for k, e in self.d.items() if e[3] is not None]


class TextTimes(Textbook):
    """Compares times as text: 9 beats 10."""

    def set(self, element, value, timestamp):
        super().set(element, value, str(timestamp))


class NoRelay(Textbook):
    """Takes only the sender's own writes: diverges with 3 replicas."""

    def merge(self, source):
        for key, entry in source.d.items():
            if entry[1] == source.me:
                self.put(key, entry)


class BlindLocalSet(Textbook):
    """A local write always overwrites, even a later entry: diverges if a clock is behind."""

    def set(self, element, value, timestamp):
        self.n += 1
        self.d[element] = (timestamp, self.me, self.n, value)


class DictView(Textbook):
    """Right, but view returns the map itself."""

    def view(self):
        return {k: e[3] for k, e in self.d.items() if e[3] is not None}

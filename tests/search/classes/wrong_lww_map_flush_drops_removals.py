"""Flushing the write buffer cancels a removal against the stored value and keeps neither, as a local store may."""

BUFFER_KEYS = 8
MISSING = -1, 0, "", ""  # time, number, writer, value


class Subject:
    def __init__(self, me, members):
        self.me, self.base, self.buffer = me, {}, {}

    def lookup(self, key):
        return self.buffer.get(key) or self.base.get(key, MISSING)

    def offer(self, key, row):
        if row > self.lookup(key):
            self.buffer[key] = row
            if len(self.buffer) >= BUFFER_KEYS:
                self.flush()

    def flush(self):
        for key, row in self.buffer.items():
            if key in self.base and not row[3]:
                del self.base[key]
            else:
                self.base[key] = row
        self.buffer = {}

    def set(self, element, value, time):
        last, number, *_ = self.lookup(element)
        self.offer(element, (time, number + 1 if last == time else 1, self.me, value))

    def rem(self, element, time):
        self.set(element, "", time)

    def merge(self, source):
        for key, row in (source.base | source.buffer).items():
            self.offer(key, row)

    def view(self):
        return sorted(f"{key}: {row[3]}" for key, row in (self.base | self.buffer).items() if row[3])

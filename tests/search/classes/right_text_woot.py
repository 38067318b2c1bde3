"""WOOT with state transfer: each letter remembers its two neighbours, and merge integrates the missing letters."""

BEGIN = ("", 0)
END = ("", 1)


class Subject:
    def __init__(self, me, members):
        self.me = me
        self.count = 0
        self.order = [BEGIN, END]
        self.records = {}  # id -> (letter, previous id, next id), in order of arrival
        self.hidden = set()

    def _visible(self):
        return [key for key in self.order[1:-1] if key not in self.hidden]

    def _integrate(self, key, record):
        self.records[key] = record
        _, left, right = record
        index = {other: i for i, other in enumerate(self.order)}
        while index[right] - index[left] > 1:
            low, high = index[left], index[right]
            for other in self.order[low + 1 : high]:
                _, previous, following = self.records[other]
                if index[previous] <= low and index[following] >= high:
                    if other > key:
                        right = other
                        break
                    left = other
        self.order.insert(index[right], key)

    def insert(self, position, letter):
        bounds = [BEGIN, *self._visible(), END]
        self.count += 1
        self._integrate((self.me, self.count), (letter, bounds[position], bounds[position + 1]))

    def delete(self, position):
        self.hidden.add(self._visible()[position])

    def merge(self, source):
        for key, record in source.records.items():
            if key not in self.records:
                self._integrate(key, record)
        self.hidden |= source.hidden

    def view(self):
        return "".join(self.records[key][0] for key in self._visible())

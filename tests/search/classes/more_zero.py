class ZeroDefault:
    """lww_element_set; 0 means never. Right for times above 0."""

    def __init__(self, me, members):
        self.a, self.r = {}, {}

    def add(self, element, timestamp):
        if timestamp > self.a.get(element, 0):
            self.a[element] = timestamp

    def rem(self, element, timestamp):
        if timestamp > self.r.get(element, 0):
            self.r[element] = timestamp

    def merge(self, source):
        for item in source.a.items():
            self.add(*item)
        for item in source.r.items():
            self.rem(*item)

    def view(self):
        return [e for e, t in self.a.items() if t >= self.r.get(e, 0)]

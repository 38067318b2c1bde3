"""Only the newest tag of each element and origin is kept, but a merge compares tags as text: a:9 beats a:10."""


class Subject:
    def __init__(self, me, members):
        self.me, self.count, self.dead = me, 0, set()
        self.newest = {}  # (element, origin) -> tag

    def add(self, element):
        self.count += 1
        self.newest[element, self.me] = f"{self.me}:{self.count}"

    def rem(self, element):
        self.dead.update(tag for (name, _), tag in self.newest.items() if name == element)

    def merge(self, source):
        self.dead |= source.dead
        for key, tag in source.newest.items():
            self.newest[key] = max(tag, self.newest.get(key, ""))

    def view(self):
        return sorted({element for (element, _), tag in self.newest.items() if tag not in self.dead})

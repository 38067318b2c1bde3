"""Incremental sync: an entry that a merge overwrites keeps its old revision, so it is not passed on."""


class Subject:
    def __init__(self, me, members):
        self.me, self.revision = me, 0
        self.rows = {}  # (kind, element) -> (time, local revision)
        self.pulled = {}  # peer -> its revision at the last pull

    def store(self, key, time):
        if key not in self.rows or time > self.rows[key][0]:
            self.revision += 1
            self.rows[key] = time, self.revision

    def add(self, element, time):
        self.store(("add", element), time)

    def rem(self, element, time):
        self.store(("rem", element), time)

    def merge(self, source):
        since = self.pulled.get(source.me, 0)
        for key, (time, revision) in source.rows.items():
            if revision <= since:
                continue
            if key not in self.rows:
                self.store(key, time)
            elif time > self.rows[key][0]:
                self.rows[key] = time, self.rows[key][1]
        self.pulled[source.me] = max(since, source.revision)

    def view(self):
        added = {element: row[0] for (kind, element), row in self.rows.items() if kind == "add"}
        return sorted(element for element in added if added[element] >= self.rows.get(("rem", element), (0, 0))[0])

"""An observed-remove set with unique tags and a set of seen operation ids to filter duplicates.
A remove that names an add not yet received is parked under that add's tag and tried again when the add arrives."""


class Subject:
    def __init__(self, me, members):
        self.me = me
        self.sent = 0
        self.seen = set()
        self.live = {}  # tag -> element
        self.parked = {}  # missing tag -> the tags that a waiting remove names

    def add(self, element):
        return self._update("add", element)

    def rem(self, element):
        return self._update("rem", tuple(sorted(tag for tag, value in self.live.items() if value == element)))

    def _update(self, kind, payload):
        self.sent += 1
        operation = ((self.me, self.sent), kind, payload)
        self.apply(operation)
        return operation

    def apply(self, operation):
        identity, kind, payload = operation
        if identity in self.seen:
            return
        self.seen.add(identity)
        if kind == "add":
            self.live[identity] = payload
            if identity in self.parked:
                self._remove(self.parked.pop(identity))
        else:
            self._remove(payload)

    def _remove(self, tags):
        for tag in tags:
            if tag not in self.seen:
                self.parked[tag] = tags
                return
        for tag in tags:
            self.live.pop(tag, None)

    def view(self):
        return set(self.live.values())

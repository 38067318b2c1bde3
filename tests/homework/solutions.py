"""Write a solution of the homework that also keeps a log."""

SOLUTION = """
class MySet:
    def __init__(self, me, guests):
        self.me, self.count, self.last = me, 0, {{}}
        self.log = {start}

    def note(self, song, wanted):
        self.count += 1
        self.last[self.me, song] = self.count, wanted
        {keep}

    def add(self, song):
        self.note(song, True)

    def rem(self, song):
        self.note(song, False)

    def merge(self, source):
        for key, value in source.last.items():
            self.last[key] = max(self.last.get(key, value), value)

    def view(self):
        return {{song for (_, song), (_, wanted) in self.last.items() if wanted}}
"""
LOGS = {
    "in a string": ('""', 'self.log += f"{self.me} {song} {wanted};"'),
    "in a string in a dictionary": ("{}", 'self.log[song] = self.log.get(song, "") + f"{self.count},"'),
    "in a list": ("[]", "self.log.append((song, wanted))"),
    "only the last step": ('""', 'self.log = f"{self.count} {song} {wanted}"'),
}


def solution(folder, log):
    start, keep = LOGS[log]
    file = folder / "solution.py"
    file.write_text(SOLUTION.format(start=start, keep=keep), encoding="utf-8")
    return file

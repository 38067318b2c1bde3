"""The wire format leaves plus signs unescaped, but the reader decodes them as spaces."""

from urllib.parse import quote, unquote_plus


class Subject:
    def __init__(self, me, members):
        self.me, self.rows = me, {}  # key -> (time, number, writer, value)

    def offer(self, key, row):
        if key not in self.rows or row[:3] > self.rows[key][:3]:
            self.rows[key] = row

    def set(self, element, value, time):
        last, number, *_ = self.rows.get(element, (-1, 0))
        self.offer(element, (time, number + 1 if last == time else 1, self.me, value))

    def rem(self, element, time):
        self.set(element, "", time)

    def export(self):
        return ["&".join(quote(str(part), safe="/:@+") for part in (key, *row)) for key, row in self.rows.items()]

    def merge(self, source):
        for line in source.export():
            key, time, number, writer, value = map(unquote_plus, line.split("&"))
            self.offer(key, (int(time), int(number), writer, value))

    def view(self):
        return sorted(f"{key}: {row[3]}" for key, row in self.rows.items() if row[3])

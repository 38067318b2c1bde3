class ORSWOT:
    def __init__(self, me, members):
        self.me = me
        self.vv = {m: 0 for m in members}
        self.dots = {}

    def add(self, x):
        self.vv[self.me] += 1
        self.dots[x] = {(self.me, self.vv[self.me])}

    def rem(self, x):
        self.dots.pop(x, None)

    def merge(self, o):
        new = {}
        for x in self.dots.keys() | o.dots.keys():
            if x in self.dots and x in o.dots:
                d = self.dots[x] | o.dots[x]
            elif x in self.dots:
                d = {(r, n) for r, n in self.dots[x] if n > o.vv[r]}
            else:
                d = {(r, n) for r, n in o.dots[x] if n > self.vv[r]}
            if d:
                new[x] = d
        self.dots = new
        self.vv = {m: max(self.vv[m], o.vv[m]) for m in self.vv}

    def view(self):
        return self.dots.keys()

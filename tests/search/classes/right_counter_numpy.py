import numpy as np


class PNCounter:
    def __init__(self, me, members):
        self.i = list(members).index(me)
        self.P = np.zeros(len(members), dtype=int)
        self.N = np.zeros(len(members), dtype=int)

    def increment(self, amount=1):
        self.P[self.i] += amount

    def decrement(self, amount=1):
        self.N[self.i] += amount

    def merge(self, other):
        self.P = np.maximum(self.P, other.P)
        self.N = np.maximum(self.N, other.N)

    def view(self):
        return self.P.sum() - self.N.sum()

"""A program that uses what is new in version 0.3. Do not change it: it has to run as it is."""

from crdtviz import Dots, Laws, Outcome, Player, Playground, Trace, Vectors, draw_merge_graph, hunt


class OpCounter:
    def __init__(self, me, members):
        self.total = 0

    def increment(self):
        self.apply(+1)
        return +1

    def decrement(self):
        self.apply(-1)
        return -1

    def apply(self, operation):
        self.total += operation

    def view(self):
        return self.total


PEOPLE = ["ana", "ben"]
COUNTS = "increment ana\nincrement ben\ndecrement ben\nincrement ben\nben -> ana"

assert Trace("counter", OpCounter, COUNTS, PEOPLE).views(5) == [[2], [1]]
assert Trace("text", "fixed", "insert ana 0 a\ninsert ana 1 t\ndelete ana 0", PEOPLE).view(3, "ana") == ["t"]
assert hunt("counter", OpCounter, max_events=3).outcome is Outcome.PASSED
assert hunt("counter", "broken").outcome is Outcome.VIOLATION
assert {Outcome.UNFINISHED, Outcome.ERROR, Outcome.ENDLESS_LOOP} < {*Outcome}

assert "<svg" in Player("counter", COUNTS, PEOPLE, graph=True, code=True).html()
assert draw_merge_graph(Trace("counter", "fixed", COUNTS, PEOPLE), step=5).get_label()
assert Laws().html() and Dots("broken").html()
assert Vectors(PEOPLE).children and Playground("counter", COUNTS, simple=True).children

"""A program that uses what is new in version 0.4. Do not change it: it has to run as it is."""

from crdtviz import Editors, Outcome, Trace, hunt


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
TWICE = "increment ana\nana -> ben\nana -> ben"

assert Trace("counter", OpCounter, TWICE, PEOPLE).view(3, "ben") == [1]
assert Trace("counter:repeated", OpCounter, TWICE, PEOPLE).view(3, "ben") == [2]
assert hunt("counter:reordered", OpCounter, max_events=3).outcome is Outcome.PASSED
assert hunt("counter:repeated:reordered", OpCounter, max_events=3).outcome is Outcome.VIOLATION
assert hunt("counter:grow-only", "fixed", max_events=3).outcome is Outcome.PASSED

assert Trace("counter", "fixed", "ana increments by 10", PEOPLE).view(10, "ana") == [10]
assert Trace("text", "fixed", 'ana inserts "Hello" at 0', PEOPLE).view(5, "ana") == ["Hello"]

assert Editors("broken", "hot tea").children
assert Editors(lambda self, new: self.right_of(new.after), text="tea").children

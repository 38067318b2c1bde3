"""A program that uses what is new in version 0.6. Do not change it: it has to run as it is."""

from crdtviz import FAMILIES, Cases, Family, Trace, Walkthrough, merge_graph
from crdtviz.cli import main
from crdtviz.schedules import grammar
from crdtviz.types.or_set import OrFixed

walkthrough = Walkthrough("or_set", "add ana milk", ["ana", "ben"], elements=["tea"])
walkthrough.steps.value = "add ana tea\nana -> ben"
assert [trace.view(2, "ben") for trace in walkthrough.player.traces] == [["tea"]] * 3

assert Cases(FAMILIES["mv_register"]).passed == Cases("mv_register").passed


class SameTagAgain(OrFixed):
    def tag(self, replica, element, counter):
        return replica, element


assert [*Trace("or_set", SameTagAgain, "add ana milk; rem ana milk; add ana milk; ana -> ben").why(4)] == [3]

returns = "add door tom; door -> laptop; rem door tom; depart laptop; purge door; laptop -> door"
assert Trace("tombstone_gc", "fixed", returns).view(-1, "door") == ["tom"]


class Items:
    def __init__(self, me, members):
        self.items = []

    def add(self, element):
        self.items = self.union([element])

    def merge(self, source):
        self.items = self.union(source.items)

    def union(self, more):
        return list(dict.fromkeys([*self.items, *more]))

    def view(self):
        return sorted(self.items)


family = Family(
    title="Grow-only set",
    events=grammar("add: replica, element; merge: source, destination"),
    rule="union",
    versions={"broken": Items, "attempt": Items, "fixed": Items},
    law=lambda event, before, after: (),
    unordered=("items",),
)
graph = merge_graph(Trace(family, "fixed", "add a x; add b y; a -> b; b -> a"), nodes="states")
assert ["a", "b"] in dict(graph.nodes("replicas")).values()

assert main(["check", "or_set", "broken", "--seconds", "30", "--json"]) == 1

"""A program that uses what is new in version 0.5. Do not change it: it has to run as it is."""

from crdtviz import Cases, Player, Playground, Trace, Walkthrough, shrink, timeline


def same_tag_again(self, replica, element, counter):
    return replica, element


STEPS = "add ana milk; rem ana milk; add ana milk; ana -> ben"

assert Trace("or_set", same_tag_again, STEPS).view(-1, "ben") == []
assert len(shrink("or_set", same_tag_again, f"add ben eggs; {STEPS}")) == 4
assert timeline(Player("or_set", STEPS)).texts

cases = Cases("mv_register", ["broken", "attempt", "fixed"], variant=1)
assert cases.passed == [7, 6, 9] and "FA-74961" in cases.html()

walkthrough = Walkthrough("or_set", STEPS, versions=["fixed"], examples={"tea": "add ana tea"}, yours=same_tag_again)
walkthrough.steps.value += "; ben -> ana"
walkthrough.shown["yours"].value = True
assert [trace.view(5, "ana") for trace in walkthrough.player.traces] == [["milk"], []]
walkthrough.example.value = "tea"
assert len(walkthrough.player.schedule) == 1

assert Playground("or_set", "add nora lake", simple=True, elements=["zoo"]).children

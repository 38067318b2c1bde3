"""A program that uses what is new in version 0.10. Do not change it: it has to run as it is."""

from crdtviz import Player, Recording, timeline
from crdtviz.models import DeltaFixed, DeltaSet, OrFixed


class CountsRemoves(OrFixed):
    def __init__(self, me, members):
        super().__init__(me, members)
        self.removals = 0

    def rem(self, element):
        super().rem(element)
        self.removals += 1


story = Recording("or_set", CountsRemoves, ["ana", "ben"])
ana, ben = story.replicas
ana.add("milk")
ben.merge(ana)
ana.rem("milk")

assert "removals" in timeline(story, states=True).get_label()
assert "buried" in timeline(story, states="fields", versions=["fixed"]).get_label()
assert "CountsRemoves" in timeline(story, states="fields", versions=[CountsRemoves, "fixed"]).get_label()
assert "removals" in Player(story, code=True).html()

writer = DeltaFixed("ana")
both = DeltaSet("ana")
both.merge(writer.add("pills"))
both.merge(writer.add("food"))
assert type(both) is DeltaSet
assert both.view() == ["food", "pills"]

"""A program that uses what is new in version 0.11. Do not change it: it has to run as it is."""

import warnings

from crdtviz import Player, Recording, ScheduleWarning, Trace, timeline
from crdtviz.models import OrFixed


class Forgetful(OrFixed):
    def rem(self, element):
        super().rem(element)
        self.buried.clear()


class Adapter:
    def __init__(self, me, members):
        self.set = OrFixed(me, members)

    def add(self, element):
        self.set.add(element)

    def rem(self, element):
        self.set.rem(element)

    def merge(self, source):
        self.set.merge(source.set)

    def view(self):
        return self.set.view()


story = Recording("or_set", Forgetful, ["ana", "ben"])
ana, ben = story.replicas
ana.add("milk")
ben.merge(ana)
ana.rem("milk")
ana.merge(ben)

assert "buried" in timeline(story, states=True, versions=[Forgetful, "fixed"]).get_label()
assert "buried" in timeline(story, states=True, versions=[Adapter]).get_label()

column = Player(story).timeline.column(2)
assert (column["source"]["name"], column["at"]["name"]) == ("ana", "ben")
assert column["flow"] == [2, 3]

with warnings.catch_warnings(record=True) as caught:
    warnings.simplefilter("always")
    Trace("or_set", "fixed", "add ben milk; reset ben; add ben\u2032 tea")
assert ScheduleWarning in [warning.category for warning in caught]

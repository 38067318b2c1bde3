"""A program that uses what is new in version 0.12. Do not change it: it has to run as it is."""

import warnings
from uuid import uuid4

from crdtviz import Recording, ScheduleWarning, Trace, timeline
from crdtviz.models import GcFixed, OrFixed


class RandomTags(OrFixed):
    def tag(self, replica, element, counter):
        return uuid4().hex


story = Recording("or_set", RandomTags, ["ana", "ben"])
ana, ben = story.replicas
ana.add("milk")
ben.merge(ana)

assert "first difference" not in timeline(story, states="fields", versions=[RandomTags, "fixed"]).get_label()

story = Recording("tombstone_gc", GcFixed, ["door", "phone"])
door, phone = story.replicas
door.add("tom")

assert door.added  # it is not drawn, but programs can still read it
assert "added" not in timeline(story, states="fields").get_label()

with warnings.catch_warnings(record=True) as caught:
    warnings.simplefilter("always")
    Trace("causal_context", "fixed", "add ana pills; add ben food; ben gets pills")
assert ScheduleWarning in [warning.category for warning in caught]

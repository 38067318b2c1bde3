"""A program that uses what is new in version 0.9. Do not change it: it has to run as it is."""

from copy import deepcopy

from crdtviz import Recording, Trace, draw_merge_graph, timeline
from crdtviz.models import Delta, DeltaFixed, LwwBroken

story = Recording("lww_element_set", LwwBroken, ["phone", "laptop"])
phone, laptop = story.replicas
phone.add("milk", time=1)
laptop.merge(phone)
laptop.rem("milk", time=2)
phone.merge(phone)
phone.merge(deepcopy(phone))
phone.merge(laptop)
assert len(story.schedule) == 4

assert "milk" in timeline(story, states=True).get_label()
assert "attempt" in timeline(story, versions=["broken", "attempt", "fixed"]).get_label()
assert "repaired" in timeline(story, states=True, versions={"mine": LwwBroken, "repaired": "fixed"}).get_label()
trace = Trace("or_set", "broken", "add ana milk; add ben eggs; rem ana milk; ana -> ben")
assert "fixed" in draw_merge_graph(trace, versions=["broken", "fixed"]).get_label()

ana = DeltaFixed("ana")
both = Delta("ana")
both.merge(ana.add("pills"))
both.merge(ana.add("food"))
assert isinstance(ana.rem("pills"), Delta)
ben = DeltaFixed("ben")
ben.merge(both)
assert ben.view() == ["food", "pills"]

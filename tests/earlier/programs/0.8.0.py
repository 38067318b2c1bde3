"""A program that uses what is new in version 0.8. Do not change it: it has to run as it is."""

from copy import deepcopy

from crdtviz import Acknowledgements, Player, Recording, Trace, Walkthrough, draw_merge_graph, merge_graph, timeline
from crdtviz.models import DeltaFixed, LwwBroken, LwwFixed

story = Recording("lww_element_set", LwwBroken, ["phone", "laptop"])
phone, laptop = story.replicas
phone.add("milk", time=1)
late = deepcopy(phone)
laptop.merge(phone)
laptop.rem("milk", time=2)
phone.merge(laptop)
laptop.merge(late)
assert story.schedule[-1] == ("deliver", "phone", "laptop", 1)
assert story.replay().wrong(-1) == ["phone"]
assert timeline(story).figure and draw_merge_graph(story).figure
assert merge_graph(story, nodes="states").edges
assert "milk" in Player(story).html()
assert len(Walkthrough(story).player.traces) == 3

story = Recording("causal_context", "broken", ["ana", "ben"])
ana, ben = story.replicas
ana.add("pills")
ben.merge(ana.add("food"))
assert story.schedule == [("add", "ana", "pills"), ("add", "ana", "food"), ("delta", "ana", "ben", 2)]

ana = DeltaFixed("ana")
ben = DeltaFixed("ben")
both = ana.add("pills")
both.merge(ana.add("food"))
ben.merge(both)
assert ben.view() == ["food", "pills"]

phone = LwwFixed("phone")
phone.add("milk", time=(1, "phone"))
assert phone.view() == ["milk"]

table = Acknowledgements("broken", "fixed")
before = table.html()
table.reports["laptop"].value = table.reports["phone"].value
table.laptop_left.value = True
table.printer_reported.value = True
assert table.html() != before

assert Trace("tombstone_gc", "fixed", "add server tom; server purges tombstones").schedule[-1] == ("purge", "server")
assert Trace("lww_element_set", "fixed", "add ana milk 3E+00").schedule[0] == ("add", "ana", "milk", 3)

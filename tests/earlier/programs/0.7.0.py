"""A program that uses what is new in version 0.7. Do not change it: it has to run as it is."""

import warnings

from crdtviz import FAMILIES, Trace, hunt, marks, program, read_schedule
from crdtviz.cli import main
from crdtviz.models import LwwBroken, MvFixed, OrFixed, OrSet, Printable, covers, joined
from crdtviz.schedules import grammar

phone = LwwBroken("phone")
laptop = LwwBroken("laptop")
phone.add("milk", time=1)
laptop.merge(phone)
laptop.rem("milk", time=2)
phone.merge(laptop)
assert (phone.view(), laptop.view()) == (["milk"], [])
assert "removes={'milk': 2}" in repr(laptop)

mia = MvFixed("mia")
mia.write("Park")
assert mia.view() == ["Park"]
assert covers(joined({"mia": 1}, {"noah": 2}), {"mia": 1})

program(OrSet, OrFixed, imports=[Printable])

assert hunt("lww_map", "broken", elements=["todo: milk"]).schedule

assert grammar("add: replica,element\nmerge: source, destination;")["add"] == ("replica", "element")

zones = "add ana milk at 2024-12-31 10:00:00+01; rem ana milk at 2024-12-31 09:30:00+00"
assert Trace("lww_element_set", "fixed", zones).view(-1, "ana") == []

with warnings.catch_warnings(action="error"):
    printed = "1. ana adds milk at time 20 (its clock says 5). ana shows milk."
    events, _ = read_schedule(printed, ["ana"], FAMILIES["lww_element_set"].events, has_clocks=True)
assert [*map(tuple, events)] == [("add", "ana", "milk", 20)]

assert not all(part["passed"] for part in marks("lww_element_set", "broken", law="agrees"))
assert main(["check", "lww_element_set", "broken", "--law", "agrees", "--json"]) == 1

"""Released parts of a run that only `crdtviz.compat` still defines."""

import pytest

from crdtviz import FAMILIES, ScheduleError, Trace
from crdtviz.runs import play


def test_a_single_step_can_be_a_reset_but_no_late_state():
    family, names = FAMILIES["tombstone_gc"], ["a", "b"]
    world = {name: family.fixed(name, names) for name in names}
    play(world, ("add", "a", "x"), family)
    assert world["a"].view() == ["x"]
    play(world, ("reset", "a"), family, ["a′"])
    assert world["a"].view() == []
    with pytest.raises(ScheduleError, match="Trace"):
        play(world, ("deliver", "a", "b", 1), family)


def test_a_run_has_its_violations_under_their_former_name():
    trace = Trace("lww_element_set", "broken", "add a x 1; rem a x 2; merge a b", ["a", "b"])
    assert trace.breaches == trace.violations and any(trace.breaches)


def test_a_run_lists_the_names_of_a_replica_after_its_resets():
    assert Trace("or_set", "fixed", "reset a; reset a", ["a"]).identities(2) == ["a′", "a′′"]

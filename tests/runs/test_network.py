"""States that arrive late or twice."""

from dataclasses import replace

import pytest

from crdtviz import FAMILIES, Player, ScheduleError, Trace, read_schedule, show_schedule, shrink
from crdtviz.models import GcFixed, covers
from crdtviz.runs.verdicts import verdict
from crdtviz.search.trial import Subject, Trial
from tests import says
from tests.cases import slow_except
from tests.runs.random_histories import NAMES, random_history

PURGED = "add a x; merge a b; rem a x; merge a b; ack b a; ack a b; purge a; purge b"


def called_unsafe(trace):
    """The late states whose verdict says that they are not safe, by step."""
    late = [k for k, event in enumerate(trace.schedule, 1) if event[0] == "deliver"]
    return [k for k in late if "safe only if" in verdict(trace, k).cause]


@pytest.mark.parametrize("family", slow_except(FAMILIES, "or_set", "causal_context"))
def test_a_late_state_brings_what_its_sender_knew_when_it_left(family):
    for seed in range(40):
        if family == "lww_map" and seed % 3 == 0:
            continue  # the history does not say who wins a tie between a replica and its former self
        schedule, right = random_history(family, seed)
        trace = Trace(family, "fixed", schedule, NAMES)
        for k, views in enumerate(right, 1):
            assert {name: trace.right(k)[NAMES.index(name)] for name in views} == views, schedule[:k]
        assert called_unsafe(trace) or not (trace.fails() or trace.fails("agrees")), schedule


@pytest.mark.parametrize(
    "line", ["deliver a b 1", "a -> b from step 1", "3. b merges a's copy from step 1. b shows x."]
)
def test_a_late_state_can_be_written_in_several_ways(line):
    trace = Trace("or_set", "fixed", f"add a x\nrem a x\n{line}", NAMES)
    assert trace.schedule[-1] == ("deliver", "a", "b", 1) and trace.views(3) == [[], ["x"], []]
    assert read_schedule(show_schedule(trace.schedule), NAMES, trace.family.events)[0] == trace.schedule


@pytest.mark.parametrize(
    "line", ["deliver a b 2", "deliver a a 1", "deliver a b", "deliver a b at 1", "deliver a to b 1"]
)
def test_an_impossible_or_unclear_delivery_is_named(line):
    with pytest.raises(ScheduleError, match="event 2"):
        Trace("or_set", "fixed", f"add a x\n{line}", NAMES)


def test_a_send_and_its_receive_are_not_taken_for_two_merges():
    with pytest.raises(ScheduleError, match="send a b"):
        Trace("or_set", "fixed", "send a b\nb receives a", NAMES)


def test_a_mistake_in_the_merge_of_a_late_state_is_explained():
    trace = Trace("lww_element_set", "broken", "add a x 1; rem a x 2; add a x 3; deliver a b 2", NAMES)
    assert says(trace.why(4)[4], "ignores … x … removed")


def test_a_state_older_than_an_acknowledgement_brings_a_purged_element_back():
    player = Player("tombstone_gc", f"{PURGED}; deliver b a 2", ["a", "b"], "fixed")
    assert player.traces[0].wrong(9) == ["a"]
    assert says(player.words()[-1], "a shows x … nothing … step 9 … step 2 … step 5 … safe only if")


def test_such_a_state_is_not_ticked_as_right_even_if_it_does_no_harm():
    before_purge = PURGED.removesuffix("; purge a; purge b")
    trace = Trace("tombstone_gc", "fixed", f"{before_purge}; deliver b a 2; purge a", ["a", "b"])
    assert [verdict(trace, k).status for k in (6, 7, 8)] == ["good", "soon", "soon"]
    assert not called_unsafe(Trace("tombstone_gc", "fixed", f"{PURGED}; deliver b a 4", ["a", "b"]))


@pytest.mark.parametrize(
    ("between", "unsafe"),
    [("rem a x; ack a b", True), ("rem b x; ack a b", False), ("ack a b; rem a x", False), ("rem a x; ack b a", False)],
)
def test_a_late_state_is_unsafe_only_if_its_sender_changed_and_then_acknowledged(between, unsafe):
    trace = Trace("tombstone_gc", "fixed", f"add a x; merge a b; {between}; deliver a b 1", ["a", "b"])
    assert bool(called_unsafe(trace)) == unsafe


def test_only_the_late_state_that_brought_an_element_back_is_its_cause():
    harmless = PURGED.replace("; purge a", "; deliver b a 2; purge a")
    trace = Trace("tombstone_gc", "fixed", f"{harmless}; add a y; deliver b a 2; deliver b a 2", ["a", "b"])
    assert called_unsafe(trace) == [7, 11, 12]
    assert [[*trace.why(k)] for k in (7, 10, 11, 12)] == [[], [], [11], [11]]


def test_a_late_state_is_the_cause_only_from_its_arrival_until_the_tombstone_comes_back():
    purged_at_a = PURGED.removesuffix("; purge b")
    twice = "deliver b a 2; merge b a; purge a; deliver b a 2"
    trace = Trace("tombstone_gc", "fixed", f"{purged_at_a}; {twice}", ["a", "b"])
    assert [[*trace.why(k)] for k in (8, 9)] == [[8], []]
    assert 11 in trace.why(11)


def test_a_late_state_that_brings_a_new_element_is_no_cause():
    late = "add b y; rem b y; deliver b a 9; add b z; add b w; ack b a; deliver b a 12; merge b a; deliver b a 2"
    trace = Trace("tombstone_gc", "fixed", f"{PURGED}; {late}", ["a", "b"])
    assert called_unsafe(trace) == [17] and [*trace.why(17)] == [17]


def test_a_harmless_late_state_does_not_hide_the_mistake_of_a_rule():
    harmless = "add a y; rem a y; ack a b; deliver a b 1"
    trace = Trace("tombstone_gc", "broken", f"{harmless}; purge a; merge b a", ["a", "b"])
    assert called_unsafe(trace) and says(trace.why(6)[5], "purges … y … acknowledgement from b")


def test_a_state_from_before_a_reset_does_not_acknowledge_a_removal_after_it():
    after_reset = "add a z; merge a b; rem a z; deliver a b 2; ack b a; purge a; merge b a"
    trace = Trace("tombstone_gc", "fixed", f"add a x; add a y; reset a; {after_reset}", ["a", "b"])
    assert trace.view(10, "a") == ["x", "y"]


def test_after_a_reset_a_users_class_waits_for_no_other_members():
    class Mine(FAMILIES["tombstone_gc"].fixed):
        pass

    trace = Trace("tombstone_gc", Mine, f"reset a; {PURGED}", ["a", "b"])
    assert not trace.worlds[-1]["b"].tombstones


def test_a_data_type_can_have_another_event_of_the_same_name():
    own = replace(FAMILIES["or_set"], events={"deliver": ("replica", "element")})
    assert not own.is_late(("deliver", "a", "x"))


def test_shrinking_renumbers_a_late_state():
    short = shrink("lww_element_set", "broken", "add c y 1; add a x 1; rem a x 2; add a x 3; deliver a b 3", NAMES)
    assert short == [("add", "a", "x", 1), ("rem", "a", "x", 2), ("deliver", "a", "b", 2)]


ALL_HAVE_THE_REMOVE = "add a x; a -> b; rem a x; a -> b; a -> c"


@pytest.mark.parametrize(
    ("steps", "acknowledgement"),
    [
        ("ack b c; ack c a; purge a; b -> a from step 2", None),
        ("ack b a; ack c a; purge a; b -> c from step 2", None),
        ("ack b c; ack b a; b -> a from step 2", 7),
        ("ack b a; ack c a; purge a; reset c; a -> c; b -> c from step 2", 6),
    ],
)
def test_a_late_state_is_unsafe_only_if_its_receiver_may_have_lost_the_tombstone(steps, acknowledgement):
    trace = Trace("tombstone_gc", "fixed", f"{ALL_HAVE_THE_REMOVE}; {steps}")
    status, _, cause = verdict(trace, len(trace))
    if acknowledgement:
        assert says(cause, f"acknowledgement in step {acknowledgement}")
    else:
        assert status == "good" and not trace.unsafe


def test_the_search_tries_no_state_that_is_older_than_an_acknowledgement_to_anybody():
    trace = Trace("tombstone_gc", "fixed", f"{ALL_HAVE_THE_REMOVE}; ack b c")
    trial = Trial(Subject(trace.family, trace.version, "shows"), NAMES).run(trace.schedule)
    assert not trial.allows(("deliver", "b", "a", 2))


@pytest.mark.parametrize("purge", ["", "purge a;"])
def test_a_late_state_is_not_unsafe_for_a_class_that_rejects_it(purge):
    class Rejects(GcFixed):
        def merge(self, source):
            if covers(source.delivered, self.acks.get(source.me, {})):
                super().merge(source)

    trace = Trace("tombstone_gc", Rejects, f"{ALL_HAVE_THE_REMOVE}; ack b a; ack c a; {purge} b -> a from step 2")
    assert trace.twin.unsafe and not trace.unsafe
    assert verdict(trace, len(trace)).status == "good"


@pytest.mark.parametrize("arrival", ["merge a b; ack b a; deliver b a 2", "depart b; merge b a"])
def test_the_verdict_on_an_unsafe_step_has_one_sentence_for_the_step_and_one_for_the_assumption(arrival):
    trace = Trace("tombstone_gc", "fixed", f"add a x; merge a b; rem a x; {arrival}")
    status, text, cause = verdict(trace, len(trace))
    step, assumption = f"{text} {cause}".split(". ")
    assert status == "soon" and says(step, "right … b's copy … arrives after")
    assert says(assumption, "fixed rule … safe only if")

"""What is said about a counterexample: the law that it violates, and advice whose cause was confirmed."""

import time

import pytest

from crdtviz import FAMILIES, ScheduleError, Trace, hunt, seek
from crdtviz.models import OrFixed
from crdtviz.runs.merge_laws import violated_law
from tests import says
from tests.cases import everyday, slow
from tests.runs.subclasses import KeepsFirst
from tests.search.corpus import example


@pytest.mark.parametrize(
    ("tested", "said"),
    [
        (("lww_element_set", "broken"), "commutative … shows x … shows nothing"),
        (("mv_register", "attempt"), "step 3 … brings x back … y … x and y"),
        (("causal_context", "broken"), "associative … x and y … shows y"),
        (example("wrong_mv_twice"), "idempotent … shows x and x, … x, x and x"),
        (example("more_sets:DrainsSource"), "changes its source … nothing … x"),
        everyday(example("more_sets:TrustsSender"), "commutative … nothing … x"),
    ],
)
def test_a_violated_law_is_named_with_both_results(tested, said):
    assert says(seek(*tested).note, said)


@pytest.mark.parametrize(
    ("tested", "schedule", "said"),
    [
        (("lww_element_set", "attempt"), "rem a 'x' 2; merge b a", "changes its source … nothing … x removed"),
        (("or_set", "broken"), "add a x; rem a x; merge a b; add b y", "idempotent … shows y … shows nothing"),
    ],
)
def test_our_versions_are_also_compared_by_what_they_store_and_merged_with_themselves(tested, schedule, said):
    assert says(violated_law(Trace(*tested, schedule, ["a", "b"])), said)


@pytest.mark.parametrize("name", ["more_sets:Doubles", "wrong_or_two_phase", "right_or_lock"])
def test_nothing_is_claimed_that_the_views_of_a_class_do_not_show(name):
    schedule = "add a x; merge a b; rem b x; add c x; merge b c; merge b c; add b x"
    assert violated_law(Trace(*example(name), schedule, ["a", "b", "c"])) == ""


def test_a_safe_purge_is_not_called_a_violation():
    schedule = "add a x; rem a x; merge a b; ack b a; purge a"
    assert violated_law(Trace("tombstone_gc", "broken", schedule, ["a", "b"])) == ""


@pytest.mark.parametrize("name", [slow("right_cc_paper"), slow("more_maps:Textbook"), "more_maps:DictView"])
def test_a_class_with_other_semantics_is_told_their_name(name):
    family, version = example(name)
    assert family in hunt(family.partition(":")[0], version).note


@pytest.mark.everyday
@pytest.mark.parametrize("law", ["shows", "agrees"])
def test_semantics_that_fit_only_one_schedule_are_not_suggested(law):
    found = hunt("lww_map", example("more_maps:BlindLocalSet")[1], law)
    assert found.schedule and not any(word in found.note for word in ("lww_map:", "`me`", "agrees"))


def test_a_class_that_uses_its_name_is_not_told_to_use_it():
    found = hunt("mv_register:once", KeepsFirst)
    assert found.schedule and "`me`" not in found.note


def test_a_class_that_stores_its_name_but_leaves_it_out_of_its_tags_is_told_to_use_it():
    class Anonymous(OrFixed):
        def add(self, element):
            self.count += 1
            self.live.add((element, self.count))

    assert "`me`" in hunt("or_set", Anonymous).note


def test_a_class_that_ignores_time_0_is_told_about_times():
    note = hunt(*example("more_zero:ZeroDefault")).note
    assert "times" in note and "store it" not in note


def test_an_event_at_all_replicas_is_no_shared_data():
    assert "share" not in hunt(*example("right_gc_plain"), max_events=1).note


def test_a_shared_class_attribute_is_named_every_time_and_keeps_its_content():
    family, version = example("wrong_or_class_dead")
    for _ in range(2):
        with pytest.raises(ScheduleError, match="class attribute `dead`"):
            hunt(family, version)
    assert version.dead


def test_a_clock_that_decides_nothing_is_not_blamed():
    class Logs(FAMILIES["lww_element_set"].versions["broken"]):
        def add(self, element, timestamp):
            time.time()
            super().add(element, timestamp)

    found = hunt("lww_element_set", Logs)
    assert found.schedule and "clock" not in found.note


def test_a_vector_with_a_place_for_each_member_survives_a_reset():
    trace = Trace(*example("more_sets:ListVector"), "add a x; merge a b; reset a; add a y; merge a b", ["a", "b"])
    assert trace.views(5) == [["y"], ["x", "y"]]

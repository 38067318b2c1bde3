"""The search of all schedules: what it may skip, how it counts, and where it stops."""

from itertools import groupby

import pytest

from crdtviz import FAMILIES, hunt, seek
from crdtviz.search.exhaustive import shortest
from crdtviz.search.stopping import Tally
from crdtviz.search.trial import Subject
from tests import says

OR_SET = FAMILIES["or_set"]


def silent(*_):
    pass


def disagreement(version, replicas, most, tally=None):
    return shortest(Subject(OR_SET, version, "agrees"), replicas, ["x"], most, silent, tally or Tally())


class KnowsItsName(FAMILIES["lww_element_set"].fixed):
    def __init__(self, me, members):
        super().__init__(me, members)
        self.name = me


@pytest.mark.parametrize(
    ("options", "fewer"), [({}, True), ({"law": "agrees"}, False), ({"clocks": {"a": (-1, 99)}}, False)]
)
def test_replicas_without_names_are_interchangeable_unless_the_law_or_a_clock_tells_them_apart(options, fewer):
    nameless, named = (
        hunt("lww_element_set", version, elements=["x"], max_events=3, **options) for version in ("fixed", KnowsItsName)
    )
    assert (nameless.tried < named.tried) == fewer


def test_a_replica_without_a_name_still_has_its_own_clock():
    nameless, named = (
        hunt("lww_element_set", version, elements=["x"], max_events=3, clocks={"b": 5})
        for version in ("fixed", KnowsItsName)
    )
    assert nameless.schedule == named.schedule and nameless.schedule[0] == ("add", "b", "x", 1)


@pytest.mark.slow
def test_the_steps_up_to_a_removal_do_not_count_towards_the_four_after_it(monkeypatch):
    monkeypatch.setattr("crdtviz.search.judge.SITUATIONS", 3)  # to end the stages before it early

    class RevivesAtTheFourthPurge(FAMILIES["tombstone_gc"].fixed):
        purges = 0

        def purge(self):
            super().purge()
            self.purges += bool(self.tombstones and len(self.members) == 3)
            if self.purges == 4:
                self.live.add("x")

    found = seek("tombstone_gc", RevivesAtTheFourthPurge, elements=["x"])
    assert [event[0] for event in found.schedule[-5:]] == ["rem", *["purge"] * 4]
    assert "random" not in found.how


def test_a_growing_limit_stops_at_the_length_of_the_counterexample():
    found = hunt("or_set", "broken", elements=["x"], max_events=None)
    assert len(found.schedule) == found.most == 4


def test_progress_goes_through_each_length_once_although_the_search_starts_again():
    told = []
    hunt("or_set", "broken", elements=["x"], max_events=None, progress=lambda *now: told.append(now))
    done = {length: [now[1] for now in group] for length, group in groupby(told, key=lambda now: now[0])}
    assert [*done] == [1, 2, 3, 4]
    assert all(counts == sorted(counts) for counts in done.values())
    assert max(done[3]) > 0


def test_large_replicas_reach_the_memory_limit_sooner(limit_memory):
    class Large(OR_SET.fixed):
        def __init__(self, me, members):
            super().__init__(me, members)
            self.padding = bytes(50_000)

    limit_memory(10**6)
    assert hunt("or_set", "fixed", max_events=3).error == ""
    assert says(hunt("or_set", Large, max_events=3).error, "memory")


class ShowsNothing(OR_SET.fixed):
    def view(self):
        return []


class ShowsAll(OR_SET.fixed):
    def view(self):
        return ["x"]


class ShowsItsName(OR_SET.fixed):
    def view(self):
        return [self.me]


def test_under_the_law_agrees_replicas_with_the_same_updates_must_show_the_same():
    class IgnoresMerges(OR_SET.fixed):
        def merge(self, source):
            pass

    assert disagreement(IgnoresMerges, ["a", "b"], 2) == (("add", "a", "x"), ("merge", "a", "b"))
    assert disagreement(ShowsNothing, ["a", "b"], 2) is None
    assert disagreement(ShowsItsName, ["a", "b"], 1) == ()


def test_under_the_law_agrees_people_remove_what_the_class_shows_and_not_what_the_fixed_version_does():
    def tried(version):
        tally = Tally()
        disagreement(version, ["a"], 1, tally)
        return tally.tried

    assert (tried(ShowsNothing), tried(ShowsAll)) == (1, 2), "an add, and perhaps a remove"


@pytest.mark.parametrize(
    ("family", "clocks", "times"),
    [
        ("lww_element_set", None, {0, 1, 2, 3}),
        ("lww_element_set", {"a": (-1, 99)}, {1, 2, 3}),
        ("lww_map", None, {1, 2, 3}),
    ],
)
def test_only_a_set_with_right_clocks_is_tried_at_time_0(family, clocks, times):
    seen = set()

    class Records(FAMILIES[family].fixed):
        def rem(self, element, timestamp):
            seen.add(timestamp)
            super().rem(element, timestamp)

        def add(self, element, timestamp):
            seen.add(timestamp)
            super().add(element, timestamp)

        def set(self, element, value, timestamp):
            seen.add(timestamp)
            super().set(element, value, timestamp)

    hunt(family, Records, replicas=["a"], elements=["x"], max_events=3, clocks=clocks, omit_advice=["reliance"])
    assert seen == times


def test_with_a_wrong_clock_each_step_of_a_map_has_one_time():
    found = hunt("lww_map", "fixed", replicas=["a"], elements=["x"], max_events=2, clocks={"a": (-1, 99)})
    assert found.tried == 3, "a write, and then a write or a remove"

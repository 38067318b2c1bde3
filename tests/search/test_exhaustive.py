"""The search of all schedules: what it may skip, how it counts, and where it stops."""

from itertools import groupby

import pytest

from crdtviz import FAMILIES, hunt
from crdtviz.search.exhaustive import deepest, shortest
from crdtviz.search.twins import Twins
from tests import says

OR_SET = FAMILIES["or_set"]


def silent(*_):
    pass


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


def test_the_opening_of_a_schedule_does_not_count_towards_its_length():
    start = [("add", "b", "x"), ("add", "a", "x"), ("add", "a", "y")]
    too_short, found = (
        shortest(OR_SET, OR_SET.versions["broken"], "shows", ["a", "b"], ["x", "y"], more, silent, start=start)[0]
        for more in (1, 2)
    )
    assert too_short is None and [*found[:3]] == start and len(found) == 5


def test_a_growing_limit_stops_at_the_length_of_the_counterexample():
    path, _, limit = deepest(OR_SET, OR_SET.versions["broken"], "shows", ["a", "b"], ["x"], silent)
    assert len(path) == limit == 4


def test_progress_goes_through_each_length_once_although_the_search_starts_again():
    told = []
    hunt("or_set", "broken", elements=["x"], max_events=None, progress=lambda *now: told.append(now))
    done = {length: [now[1] for now in group] for length, group in groupby(told, key=lambda now: now[0])}
    assert [*done] == [1, 2, 3, 4]
    assert all(counts == sorted(counts) for counts in done.values())
    assert max(done[3]) > 0


@pytest.mark.parametrize("max_events", [None, 5])
def test_an_interrupted_search_counts_the_schedules_of_its_last_length_too(max_events):
    def interrupt(length, done, total):
        if length == 3 and done == total - 1 > 0:
            raise KeyboardInterrupt

    with pytest.raises(KeyboardInterrupt) as caught:
        hunt("or_set", "fixed", max_events=max_events, progress=interrupt)
    assert caught.value.done == 2 and caught.value.tried > hunt("or_set", "fixed", max_events=2).tried


def test_large_replicas_reach_the_memory_limit_sooner(monkeypatch):
    class Large(OR_SET.fixed):
        def __init__(self, me, members):
            super().__init__(me, members)
            self.padding = bytes(50_000)

    monkeypatch.setattr("crdtviz.search.exhaustive.MEMORY", 10**6)
    assert hunt("or_set", "fixed", max_events=3).error == ""
    assert says(hunt("or_set", Large, max_events=3).error, "memory")


@pytest.mark.parametrize("size", ["SITUATION", "OBJECT"])
def test_both_situations_and_objects_count_towards_the_memory_limit(monkeypatch, size):
    monkeypatch.setattr(f"crdtviz.search.exhaustive.{size}", 10**8)
    assert says(hunt("or_set", "fixed", max_events=3).error, "memory")


def test_an_error_in_a_search_without_a_tally_has_its_schedule():
    class Fails(OR_SET.fixed):
        def rem(self, element):
            raise KeyError(element)

    with pytest.raises(KeyError) as caught:
        shortest(OR_SET, Fails, "shows", ["a"], ["x"], 2, silent)
    assert caught.value.schedule == (("add", "a", "x"), ("rem", "a", "x"))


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

    path, _ = shortest(OR_SET, IgnoresMerges, "agrees", ["a", "b"], ["x"], 2, silent)
    assert path == (("add", "a", "x"), ("merge", "a", "b"))
    assert shortest(OR_SET, ShowsNothing, "agrees", ["a", "b"], ["x"], 2, silent)[0] is None
    assert shortest(OR_SET, ShowsItsName, "agrees", ["a", "b"], ["x"], 1, silent)[0] == ()


def test_under_the_law_agrees_people_remove_what_the_class_shows_and_not_what_the_fixed_version_does():
    def tried(version):
        return shortest(OR_SET, version, "agrees", ["a"], ["x"], 1, silent)[1]

    assert (tried(ShowsNothing), tried(ShowsAll)) == (1, 2), "an add, and perhaps a remove"


@pytest.mark.parametrize(
    ("family", "clocks", "times"),
    [
        ("lww_element_set", None, {0, 1, 2, 3}),
        ("lww_element_set", {"a": (-1, 99)}, {1, 2, 3}),
        ("lww_map", None, {1, 2, 3}),
    ],
)
def test_only_a_set_with_right_clocks_is_tried_at_time_0(monkeypatch, family, clocks, times):
    seen = set()

    def able(twins, here, now):
        seen.update(now)
        return original(twins, here, now)

    original = Twins.able
    monkeypatch.setattr(Twins, "able", able)
    hunt(family, "fixed", replicas=["a"], elements=["x"], max_events=3, clocks=clocks)
    assert seen == times


def test_with_a_wrong_clock_each_step_of_a_map_has_one_time():
    found = hunt("lww_map", "fixed", replicas=["a"], elements=["x"], max_events=2, clocks={"a": (-1, 99)})
    assert found.tried == 3, "a write, and then a write or a remove"

"""A search that ends early says how far it came, and tells an infinite loop from a slow class."""

import time

import pytest

from crdtviz import FAMILIES
from crdtviz.base.limits import TooLong
from crdtviz.runs.trace import blame
from crdtviz.search.found import Found
from crdtviz.search.stopping import SLOW, STUCK, Tally, TooLarge, ends, watched
from tests import says

FAMILY = FAMILIES["or_set"]
NOTHING = Found(None, 0, ("a", "b"))
SHARING = (("add", "c", "x"), ("merge", "c", "d"), ("add", "d", "y"))


@pytest.fixture(autouse=True)
def short_time_for_one_schedule(monkeypatch):
    monkeypatch.setattr("crdtviz.search.stopping.ALONE", 0.3)


class Waits(FAMILY.fixed):
    """An add takes as many seconds as its element says."""

    def add(self, element):
        time.sleep(float(element))
        super().add(element)


class WaitsIfShared(FAMILY.fixed):
    """Keeps the list of its source. The view of c never ends once d has written into its list."""

    def __init__(self, me, members):
        super().__init__(me, members)
        self.log = []

    def add(self, element):
        super().add(element)
        self.log.append(self.me)

    def merge(self, source):
        super().merge(source)
        self.log = source.log

    def view(self):
        if self.me == "c" and "d" in self.log:
            time.sleep(99)
        return super().view()


def stopped_by(error, version=FAMILY.fixed, schedule=(), replicas=("c", "d"), **options):
    """The result of a search that raises an error at a schedule, after 40 schedules of up to 2 steps have passed."""
    blame(error, schedule, replicas=replicas)

    def search():
        raise error

    return watched(FAMILY, version, search, NOTHING, 60, tally=Tally(2, 40), **options)


@pytest.mark.parametrize("limit", [TooLong, TooLarge])
def test_a_search_that_reaches_a_limit_keeps_what_it_knows(limit):
    found = stopped_by(limit())
    assert (found.schedule, found.most, found.tried) == (None, 2, 40)


def test_an_interrupt_says_how_far_the_search_came():
    with pytest.raises(KeyboardInterrupt) as caught:
        stopped_by(KeyboardInterrupt())
    assert says(str(Tally.of(caught.value)), "up to 2 steps … 40 schedules")


def test_only_what_is_known_is_reported():
    assert str(Tally.of(KeyboardInterrupt())) == ""
    assert "step" not in str(Tally(0, 40)) and "tried" not in str(Tally(2, 0))


def test_a_loop_is_reported_with_the_replicas_of_its_schedule():
    found = stopped_by(TooLong(), Waits, [("add", "c", "99")])
    assert (found.schedule, found.replicas, found.error) == ((("add", "c", "99"),), ("c", "d"), STUCK)


def test_a_loop_without_replicas_of_its_own_is_reported_with_those_of_the_search():
    found = stopped_by(TooLong(), Waits, [("add", "a", "99")], replicas=())
    assert (found.replicas, found.error) == (NOTHING.replicas, STUCK)


def test_a_loop_that_needs_shared_data_is_reported_as_that():
    found = stopped_by(TooLong(), WaitsIfShared, SHARING, copied=False)
    assert (found.schedule, found.replicas, found.error, found.law) == (SHARING, ("c", "d"), STUCK, "isolated")
    assert says(found.note, "share data")


def test_shared_data_is_blamed_only_if_the_search_shared_it_and_it_leads_to_a_loop():
    assert stopped_by(TooLong(), WaitsIfShared, SHARING).error == SLOW
    assert stopped_by(TooLong(), FAMILY.fixed, SHARING, copied=False).error == SLOW


@pytest.mark.parametrize(
    ("seconds", "end"),
    [("0 0 99", False), ("0 99 0", True), ("0.2 0.15", True)],
    ids=["the last step loops", "an earlier step is slow", "the last step has its own time"],
)
def test_only_the_last_step_of_a_schedule_is_taken_for_a_loop(seconds, end):
    assert ends(FAMILY, Waits, [("add", "a", wait) for wait in seconds.split()], ["a"]) is end


def test_a_loop_before_the_first_step_is_a_loop_too():
    class NeverStarts(FAMILY.fixed):
        def __init__(self, me, members):
            time.sleep(99)

    assert not ends(FAMILY, NeverStarts, [], ["a"])

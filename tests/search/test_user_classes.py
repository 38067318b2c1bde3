"""Users' own classes: a faulty adapter is not taken for a counterexample, and every error gets a clear message."""

import random
import threading
import time
from datetime import datetime
from functools import lru_cache
from itertools import count
from uuid import uuid4

import pytest

from crdtviz import ScheduleError, hunt, load, seek
from crdtviz.pictures.player import Player
from crdtviz.search.advice import MEANT
from crdtviz.types import FAMILIES, find
from crdtviz.widgets.exercises.workshop import Workshop
from tests import says
from tests.search.faulty import Hostile, KeepsItsSourcesSets, TiesToTheRemove

LWW, OR, MV, *_ = (family.fixed for family in FAMILIES.values())


class NoAdapter:
    def add(self, element): ...


class OnTheClass(OR):
    live = set()

    def __init__(self, me, members):
        super().__init__(me, members)
        del self.live

    def add(self, element):
        self.count += 1
        self.live.add((element, (self.me, self.count)))


class MergesNothing(OR):
    def merge(self, source): ...


class Remembers(OR):
    gone = set()

    def rem(self, element):
        self.gone.add(element)
        super().rem(element)

    def view(self):
        return [element for element in super().view() if element not in self.gone]


class ByChance(OR):
    chance = random.Random(3)

    def merge(self, source):
        if self.count < 2 and self.chance.random() < 0.9:  # the first merges arrive
            super().merge(source)


GONE = object()


class Shares(OR):
    """What many objects may share, they keep: a lock, a sentinel, a cache."""

    def __init__(self, me, members):
        super().__init__(me, members)
        self.lock, self.last, self.lower = threading.Lock(), GONE, lru_cache(str.lower)

    def add(self, element):
        with self.lock:
            super().add(self.lower(element))
            self.last = element

    def view(self):
        return [] if self.last is GONE and not self.live else {name for name, _ in self.live}


def test_a_right_class_may_hold_what_others_hold_too():
    assert hunt("or_set", Shares, max_events=4)[:2] == (None, 4)


@pytest.mark.slow
def test_a_removal_may_arrive_before_what_it_removes(short_hunts):
    class Waits(LWW):
        def rem(self, element, time):
            if element in self.view():
                super().rem(element, time)

    assert hunt("lww_element_set", Waits, max_events=4).schedule is None
    assert len(seek("lww_element_set", Waits).schedule) <= 3


@pytest.mark.parametrize(
    ("version", "said"),
    [
        (NoAdapter, "NoAdapter … rem(element), merge(source), view()"),
        (type("Alone", (OR,), {"__init__": lambda self: None}), "1 … 3"),
        (OnTheClass, "OnTheClass … a adds x … b … self"),
        (MergesNothing, "MergesNothing … a adds x; b merges a's copy … b shows nothing … x … self"),
        (Remembers, "Remembers … `gone` … self"),
        (ByChance, "ByChance … random"),
    ],
)
def test_what_is_no_fault_of_the_type_is_not_called_one(version, said):
    with pytest.raises(ScheduleError) as caught:
        hunt("or_set", version)
    assert says(str(caught.value), said) and len(str(caught.value).splitlines()) == 1


def test_a_merge_that_changes_its_source_is_named():
    class Pushes(OR):
        def merge(self, source):
            super().merge(source)
            source.live, source.buried = set(self.live), set(self.buried)

    found = hunt("or_set", Pushes)
    told = Player("or_set", found.schedule, found.replicas, [Pushes]).words()[-1]
    assert says(told, "step 2 … a's merge changes b")


def test_a_merge_that_shares_is_named_though_machines_share_nothing():
    found = hunt("or_set", KeepsItsSourcesSets, max_events=2)
    assert found.schedule is None and says(str(found), "a adds x … b")


@pytest.mark.slow
def test_an_interrupt_that_gets_lost_comes_again_and_is_not_printed(short_limits, monkeypatch):
    lost = []
    monkeypatch.setattr("sys.unraisablehook", lost.append)

    class Slow:
        def __del__(self):  # Python goes on after whatever is raised here
            end = time.monotonic() + 0.4
            while time.monotonic() < end:
                pass

    class Loses(OR):
        def rem(self, element):
            Slow()
            time.sleep(99)

    assert says(str(hunt("or_set", Loses, seconds=0.2)), "a removes x … time limit")
    assert lost == []


def unspeakable(*_):
    raise KeyError(Hostile())


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("does", "said"),
    [
        ({"view": lambda self: count()}, "return a list"),  # it has no end
        ({"view": lambda self: [Hostile()]}, "RuntimeError, in line"),
        ({"view": lambda self: [["x"]]}, "view returned [['x']] … return a list"),
        ({"rem": unspeakable}, "KeyError: <exception str() failed>, in line"),
        ({"rem": lambda self, _: setattr(self, "last", Hostile())}, "shows x. Should be: nothing."),
    ],
)
def test_what_cannot_be_written_out_still_gets_a_sentence(does, said):
    workshop = Workshop("or_set", type("Theirs", (OR,), does), seconds=5)
    assert says(str(workshop.report), said)


def test_published_states_are_compared_with_whatever_a_view_lists():
    theirs = type("Theirs", (FAMILIES["causal_context"].fixed,), {"view": lambda self: [Hostile()]})
    assert "0 of 50 tests pass." in Workshop("causal_context", theirs).score


def test_a_class_that_comes_round_to_itself_can_be_stepped():
    class Ring(OR):
        def __init__(self, me, members):
            super().__init__(me, members)
            self.ring = type("Node", (), {})()
            self.ring.next = self.ring

    assert "next=…" in Player("or_set", "add a x\nmerge a b", ["a", "b"], [Ring, "fixed"]).html()


@pytest.mark.slow
def test_other_promises():
    assert hunt("lww_element_set", TiesToTheRemove).schedule
    assert hunt("lww_element_set:remove-wins", TiesToTheRemove).schedule is None
    assert hunt("lww_element_set:remove-wins", LWW).schedule

    class Once(MV):
        def view(self):
            return set(super().view())

    assert hunt("mv_register", Once).schedule and not hunt("mv_register:once", Once).schedule
    with pytest.raises(ScheduleError, match='"once"'):
        find("or_set:once")


def test_a_class_is_found_by_its_name():
    assert load("crdtviz.models:OrFixed") is OR


class Package:
    """A right observed-remove set, as a package has it: the user chooses the client id."""

    def __init__(self, client_id):
        self.client_id, self.count, self.live, self.gone = client_id, 0, frozenset(), frozenset()

    def add(self, element):
        self.count += 1
        self.live |= {(element, self.client_id, self.count)}

    def rem(self, element):
        self.gone |= {tag for tag in self.live if tag[0] == element}

    def merge(self, other):
        self.live, self.gone = self.live | other.live, self.gone | other.gone

    def values(self):
        return {element for element, *_ in self.live - self.gone}


class Adapter:
    def __init__(self, me, members):
        self.set = Package(me)

    def add(self, element):
        self.set.add(element)

    def rem(self, element):
        self.set.rem(element)

    def merge(self, source):
        self.set.merge(source.set)

    def view(self):
        return self.set.values()


class Native(Adapter):
    def __init__(self, me, members):
        super().__init__(me, members)
        self.native = (number for number in ())  # like a lock or a connection, this cannot be pickled


class Saves(Native):
    def __getstate__(self):
        return self.set.live, self.set.gone


class LeavesOut(Native):
    def __getstate__(self):
        return {"set": self.set}

    def merge(self, source):
        super().merge(source)
        self.native.close()


class Restores(LeavesOut):
    def __setstate__(self, state):
        self.__init__("", [])
        vars(self).update(state)


class ForgetsToStore(Adapter):
    def add(self, element):
        self.set.count += 1
        self.set.live | {(element, self.set.client_id, self.set.count)}


class Item(str):
    """A string in a wrapper."""


@pytest.mark.parametrize(
    ("version", "said"),
    [
        (Native, "cannot pickle … __getstate__ … __setstate__"),
        (Saves, "__getstate__ … __setstate__"),
        (LeavesOut, "'native' … __getstate__ … __setstate__"),
        (ForgetsToStore, "a adds x … a shows nothing … store it"),
        (type("Forgets", (Adapter,), {"view": lambda self: None}), "view returned None … `return` … list"),
        (type("Table", (Adapter,), {"view": lambda self: dict.fromkeys("x")}), "view returned {'x': None} … keys"),
        (type("Mixed", (Adapter,), {"view": lambda self: ["x", 1]}), "view returned ['x', 1] … sorted"),
        (
            type("Pairs", (Adapter,), {"view": lambda self: [*map(Item, self.set.live)]}),
            "'a', 1 … instead of x … view",
        ),
    ],
)
def test_an_adapter_that_cannot_be_tested_learns_why_and_what_to_do(version, said):
    with pytest.raises(ScheduleError) as caught:
        hunt("or_set", version)
    assert says(str(caught.value), said) and " at 0x" not in str(caught.value)


@pytest.mark.parametrize(
    "version",
    [
        Adapter,
        Restores,
        type("Random", (Adapter,), {"__init__": lambda self, *_: setattr(self, "set", Package(uuid4()))}),
        type("Generator", (Adapter,), {"view": lambda self: (element for element in self.set.values())}),
    ],
)
def test_a_right_adapter_is_accepted(version):
    assert hunt("or_set", version, max_events=4)[:2] == (None, 4)


class ReadsTheClock(LWW):
    now = datetime.now

    def add(self, element, time):
        super().add(element, self.now().timestamp())

    def rem(self, element, time):
        super().rem(element, self.now().timestamp())


class Logs(LWW):
    def merge(self, source):
        self.last = time.monotonic()
        super().merge(source)


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("family", "version", "said"),
    [
        (
            "or_set",
            type("SameId", (Adapter,), {"__init__": lambda self, *_: setattr(self, "set", Package(1))}),
            "a and b … apart … `me`",
        ),
        ("or_set", type("Keeps", (Adapter,), {"rem": lambda self, _: None}), "a removes x, nothing changes … store it"),
        ("lww_element_set", ReadsTheClock, "clock (line … test_user_classes.py … time that the method gets"),
    ],
)
def test_a_counterexample_that_is_the_adapters_fault_says_so(family, version, said):
    found = hunt(family, version)
    assert found.schedule and says(found.note, said)


@pytest.mark.everyday
def test_what_is_no_fault_of_the_adapter_is_not_called_one():
    class TwoPhase(Adapter):  # a removed element can never be added again
        def view(self):
            return self.set.values() - {element for element, *_ in self.set.gone}

    assert hunt("or_set", TwoPhase).note == MEANT
    assert says(MEANT, 'verify … law="agrees"'), "a playground shows this too, and takes no law"
    assert "lww_element_set:remove-wins" in hunt("lww_element_set", TiesToTheRemove).note
    assert hunt("lww_element_set", Logs, max_events=3).schedule is None


def test_a_clock_is_named_if_the_results_differ():
    class ByClock(ByChance):
        chance = random.Random(3)

        def merge(self, source):
            time.time()
            super().merge(source)

    with pytest.raises(ScheduleError) as caught:
        hunt("or_set", ByClock)
    assert says(str(caught.value), "same result … clock (line … time.time()")


def test_an_error_in_a_rule_names_no_class_that_the_learner_did_not_write():
    said = str(Workshop("or_set", lambda self, *_: self.rems(), seconds=5).report)
    assert says(said, "AttributeError: a replica has no attribute 'rems' … line") and "?," not in said


def test_a_class_with_methods_of_its_own_is_told_to_write_an_adapter():
    class Stock:
        def value(self):
            return 0

    with pytest.raises(ScheduleError) as caught:
        hunt("counter", Stock)
    assert says(str(caught.value), "increment() … view() … adapter")

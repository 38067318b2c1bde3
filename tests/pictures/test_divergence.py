"""A picture that knows no cause says when replicas have the same updates and different views, and only then."""

from html import unescape
from itertools import combinations
from random import Random

import pytest

from crdtviz import FAMILIES, Player, hunt
from crdtviz.models import GcFixed
from crdtviz.pictures.graphs.captions import captions, step_caption
from crdtviz.pictures.graphs.model import StateGraph
from crdtviz.runs.diagnosis import diagnose
from tests.cases import slow_except
from tests.meaning import History, possible
from tests.notebooks import designs
from tests.pictures.graphs.examples import PlainSet, Union
from tests.search.corpus import example

NAMES = ["ana", "ben", "cleo"]
SEEDS = range(30)
ONE_MERGE_SHORT = "add ana tea 1; ana -> ben; rem ana tea 2; add ben tea 2; ben -> ana"
COMPLETE = f"{ONE_MERGE_SHORT}; ana -> ben"


class Maximum:
    """A counter that stores one number, and merges by taking the higher one."""

    def __init__(self, me, members):
        self.number = 0

    def increment(self):
        self.number += 1

    def decrement(self):
        self.number -= 1

    def merge(self, source):
        self.number = max(self.number, source.number)

    def view(self):
        return self.number


class Wiped:
    """A list of guests that passes no remove on, and that shows nothing once its device has left."""

    def __init__(self, me, members):
        self.me, self.guests = me, set()

    def add(self, guest):
        self.guests.add(guest)

    def rem(self, guest):
        self.guests.discard(guest)

    def merge(self, source):
        self.guests |= source.guests

    def depart(self, name):
        if name == self.me:
            self.guests = set()

    def ack(self, source): ...

    def observe(self, name): ...

    def purge(self): ...

    def view(self):
        return sorted(self.guests)


CLASSES = {  # a wrong text always has a known cause
    "OnePair": ("lww_element_set", designs.OnePair),
    "PlainSet": ("lww_element_set", PlainSet),
    "Union": ("or_set", Union),
    "OneVector": ("mv_register", designs.OneVector),
    "gap": example("wrong_cc_gap"),
    "Wiped": ("tombstone_gc", Wiped),
    "no tie-break": example("wrong_map_no_tiebreak"),
    "Maximum": ("counter", Maximum),
}


def random_story(family, seed):
    """Return a schedule with many merges, and for each step the updates of the replicas that have not left."""
    chance, history = Random(seed), History(family, NAMES)
    schedule, updates = [], [dict(history.known)]
    for _ in range(20):
        events = list(possible(history, ["x", "y"]))
        merges = [event for event in events if event[0] in ("merge", "delta")]
        if merges and chance.random() < 0.5:
            events = merges
        schedule.append(chance.choice(events))
        history.do(schedule[-1])
        updates.append({name: known for name, known in history.known.items() if name not in history.left})
    return schedule, updates


def below_phones(player, k):
    """Return the sentence about the first version of a player, or ""."""
    return player.step(k)["worlds"][0]["divergence"]


def have_diverged(trace, k, updates):
    """Return whether two replicas have the same updates, and different views."""
    for one, other in combinations(updates, 2):
        if updates[one] == updates[other] and trace.view(k, one) != trace.view(k, other):
            return True
    return False


@pytest.mark.everyday
@pytest.mark.parametrize("name", CLASSES)
def test_the_sentence_names_replicas_with_the_same_updates_and_different_views(name):
    family, version = CLASSES[name]
    sentences = other_wrong_steps = 0
    for seed in SEEDS:
        schedule, updates = random_story(family, seed)
        player = Player(family, schedule, NAMES, [version])
        (trace,) = player.traces
        for k, caption in enumerate(captions(StateGraph(trace))):
            if sentence := below_phones(player, k):
                named = [replica for replica in NAMES if replica in sentence]
                assert len({updates[k][replica] for replica in named}) == 1
                assert len({tuple(trace.view(k, replica)) for replica in named}) > 1
                assert sentence in caption.result
                sentences += 1
            elif trace.wrong(k) and not diagnose(trace, k, True).faults:
                has_purged = any(event[0] == "purge" for event in schedule[:k])  # an update only for the package
                assert has_purged or not have_diverged(trace, k, updates[k])
                other_wrong_steps += 1
    assert sentences
    assert other_wrong_steps


@pytest.mark.everyday
@pytest.mark.parametrize("family", slow_except(FAMILIES, "mv_register"))
def test_our_versions_do_not_get_the_sentence(family):
    for seed in SEEDS:
        schedule, _ = random_story(family, seed)
        for explain in "storage", "nothing":
            player = Player(family, schedule, NAMES, explain=explain)
            worlds = [world for k in range(len(schedule) + 1) for world in player.step(k)["worlds"]]
            assert not any(world["divergence"] for world in worlds)


def test_a_device_that_has_left_may_show_something_else():
    steps = "add ana tom; ana -> ben; ana -> cleo; rem ana tom; cleo -> ana; ana -> ben; ana -> cleo; depart cleo"
    player = Player("tombstone_gc", steps, NAMES, [Wiped])
    assert player.traces[0].diverged(8)
    assert player.traces[0].wrong(8)
    assert not below_phones(player, 8)


def test_a_late_state_that_also_makes_the_fixed_version_diverge_is_named_as_the_cause():
    class Copy(GcFixed):
        def merge(self, source):
            super().merge(source)

    steps = "add a tom; a -> b; rem a tom; a -> b; ack b a; purge a; a -> b; b -> a from step 2"
    player = Player("tombstone_gc", steps, versions=[Copy])
    assert player.traces[0].diverged(8)
    assert player.verdict(player.traces[0], 8).cause
    assert not below_phones(player, 8)


def test_an_answer_that_is_one_merge_short_has_a_wrong_screen_but_no_such_sentence():
    player = Player("lww_element_set", COMPLETE, versions=[designs.OnePair, "fixed"], graph=True)
    assert player.traces[0].wrong(5)
    assert not below_phones(player, 5)
    sentence = below_phones(player, 6)
    assert sentence
    assert unescape(player.html()).count(sentence) == 2, "below the phones and below the graph"
    assert sentence in step_caption(StateGraph(player.traces[0]), 6).result
    assert sentence not in str(player)


def test_a_picture_that_explains_nothing_leaves_it_out():
    player = Player("lww_element_set", COMPLETE, versions=[designs.OnePair], explain="nothing")
    assert not below_phones(player, 6)


@pytest.mark.everyday
def test_the_search_has_the_same_sentence():
    found = hunt("lww_element_set", designs.OnePair, "agrees")
    player = Player("lww_element_set", found.schedule, found.replicas, [designs.OnePair])
    assert below_phones(player, -1) == found.result

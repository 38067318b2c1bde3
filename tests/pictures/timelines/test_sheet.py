"""On random schedules, a timeline with states is true and readable. The tests read only its shapes."""

import re
from itertools import pairwise
from math import inf

import pytest

from crdtviz import FAMILIES, Trace
from crdtviz.pictures.graphs.boxes import Content, replica_rows
from crdtviz.pictures.graphs.model import StateGraph
from crdtviz.pictures.primitives.shapes import Text
from crdtviz.pictures.timelines.states_figure import TimelineSheet
from crdtviz.runs.states import state_of
from crdtviz.types.notation import EMPTY, Notation
from tests.cases import everyday_except
from tests.pictures.examples import NAMES, renamed
from tests.pictures.timelines.reading import Picture, nothing_is_crossed_or_overlapped, words
from tests.runs.random_histories import random_history
from tests.runs.random_schedules import at_random

VERSIONS = ["broken", "attempt", "fixed"]


def each_box_is_the_state_of_its_replica(picture, trace):
    for k, (before, after) in enumerate(pairwise(trace.worlds), 1):
        for name in trace.replicas:
            card = picture.card(name, k)
            changed = state_of(before[name], trace.family) != state_of(after[name], trace.family)
            if changed or name == trace.parties(k)[1]:
                if isinstance(trace.family.stores, Notation):
                    rows = list(trace.family.stores.rows(after, name)) or [[EMPTY]]
                else:  # a contributor's data type need not have one
                    rows = replica_rows(StateGraph(trace), k, name)
                assert card.boxes[trace.name] == words(Content(rows, whole=True).shapes)
            elif trace.screens[k][name] == trace.screens[k - 1][name]:
                assert not card or trace.name not in card.boxes


def each_arrow_leaves_the_state_that_it_carries(picture, trace):
    for k, event in enumerate(trace.schedule, 1):
        source, at = trace.parties(k)
        if not source:
            continue
        sent = trace.update_steps[source, event[3]] if event[0] == "delta" else trace.source_step(k)
        x, y = picture.origin(picture.card(at, k))
        assert picture.lanes[y] == source
        for card in picture.cards[source]:
            lane = card.title.y + card.title.height / 2
            is_before_the_arrow = (lane, card.title.x) < (y, x)
            assert is_before_the_arrow == (card.step <= sent)


def check(family, schedule, replicas, versions=VERSIONS):
    traces = [Trace(family, version, schedule, replicas) for version in versions]
    picture = Picture(traces)
    for trace in traces:
        each_box_is_the_state_of_its_replica(picture, trace)
    each_arrow_leaves_the_state_that_it_carries(picture, traces[0])
    nothing_is_crossed_or_overlapped(picture)
    return picture


@pytest.mark.parametrize("family", everyday_except(FAMILIES, "or_set"))
def test_random_schedules_with_late_messages_and_resets(family):
    kinds = set()
    for seed, versions in enumerate([VERSIONS, ["broken"], ["attempt"], ["broken", "fixed"]]):
        schedule, _ = random_history(family, seed)
        check(family, schedule, ["a", "b", "c"], versions)
        kinds |= {event[0] for event in schedule}
    assert kinds >= {"deliver", "reset"}


@pytest.mark.parametrize("family", FAMILIES)
def test_five_replicas_with_names_that_are_hard_to_draw(family):
    schedule = [renamed(event, NAMES) for event in at_random(family, 12, 1, "abcde")]
    check(family, schedule, [NAMES[name] for name in "abcde"])


CASES = {
    "equal states in different orders": ("mv_register", "write a Park; write b Beach; a -> b; b -> a"),
    "a state from before a concurrent add": ("or_set", "add a milk; add b eggs; deliver b a 1"),
    "two late states": ("or_set", "add a x; add a y; add a z; deliver a b 1; deliver a b 2; deliver a c 1"),
    "a delta is lost in both directions": ("causal_context", "add b x; add b y; delta b a 2; delta b c 2"),
    "a merge changes its source": ("lww_element_set", "add a x 1; a -> b; rem a x 2; b -> a; add b y 3"),
    "long values": ("mv_register", f"write a '{'long word ' * 9}'; write b x; a -> b"),
}


@pytest.mark.parametrize("case", CASES)
def test_known_cases(case):
    check(*CASES[case], ["a", "b", "c"])


def test_a_departure_has_its_own_column():
    picture = check("tombstone_gc", "add a x; depart b; add c y", ["a", "b", "c"])
    first, second, third = (card.title.x for (card,) in picture.cards.values())
    assert first < second < third


@pytest.mark.parametrize(
    ("names", "explained"),
    [(["A", "B"], []), (["a", "b"], []), (["a", "A"], []), (["A", "ben"], ["ben"]), (["ana", "ben"], ["ana", "ben"])],
)
def test_the_legend_explains_only_the_names_that_are_abbreviated(names, explained):
    sheet = TimelineSheet([Trace("tombstone_gc", "fixed", [("add", names[0], "x")], names)])
    words = " ".join(shape.text for shape in sheet.shapes if isinstance(shape, Text))
    assert re.findall(r"\b\w is (\w+)", words) == explained


@pytest.mark.everyday
@pytest.mark.parametrize("family", ["mv_register", "causal_context"])
@pytest.mark.parametrize("aspect", [0.2, 1, 4, 20])
def test_a_timeline_stays_true_in_a_room_of_any_shape(family, aspect):
    trace = Trace(family, "broken", list(at_random(family, 14, seed=1)))
    picture = Picture([trace], aspect=aspect)
    nothing_is_crossed_or_overlapped(picture, most_width=inf)
    each_box_is_the_state_of_its_replica(picture, trace)
    each_arrow_leaves_the_state_that_it_carries(picture, trace)
    usual = TimelineSheet([trace])
    needed = max(picture.sheet.width, picture.sheet.height * aspect)
    assert needed <= max(usual.width, usual.height * aspect)


class PurgesForMajority(FAMILIES["tombstone_gc"].fixed):
    def stable(self, tombstones, acks):
        return tombstones if 2 * len(acks) > len(self.members) else set()


@pytest.mark.parametrize("versions", [[PurgesForMajority, "fixed"], VERSIONS])
def test_what_a_purge_needed_in_all_versions_is_said_once(versions):
    schedule = "add a x; a -> b; a -> c; rem a x; a -> b; ack b a; purge a; c -> a"
    traces = [Trace("tombstone_gc", version, schedule) for version in versions]
    picture = Picture(traces)
    nothing_is_crossed_or_overlapped(picture)
    assert len(set(map(tuple, picture.card("a", 7).boxes.values()))) == 2
    for said in " ".join(text.text for text in picture.texts), picture.sheet.alt:
        assert said.count("Needed") == said.count("Reported") == 1


def test_what_only_one_version_waits_for_stays_with_its_box():
    schedule = "add a x; a -> b; ack b a; rem a x; depart b; purge a"
    picture = Picture([Trace("tombstone_gc", version, schedule) for version in ("attempt", "fixed")])
    said = [text.text for text in picture.texts]
    assert said.index("Needed:") < said.index("attempt") < said.index("Waits for:") < said.index("fixed")

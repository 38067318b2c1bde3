"""On random schedules, a timeline with states is true and readable. The tests read only its shapes."""

from itertools import combinations, pairwise
from typing import NamedTuple

import pytest

from crdtviz import FAMILIES, Trace
from crdtviz.pictures.colours import replica_colours
from crdtviz.pictures.graphs.boxes import Content, replica_rows
from crdtviz.pictures.graphs.model import StateGraph
from crdtviz.pictures.graphs.shapes import Arrow, Rect, Text, extent
from crdtviz.pictures.timeline_sheet import TimelineSheet
from crdtviz.runs.states import state_of
from crdtviz.types.notation import EMPTY, Notation
from tests.pictures.examples import NAMES, renamed
from tests.runs.random_histories import random_history
from tests.runs.random_schedules import at_random

VERSIONS = ["broken", "attempt", "fixed"]


class SeenCard(NamedTuple):
    step: int
    title: Rect
    boxes: dict  # the texts in the box of each version


def overlap(one, other):
    across = one.x < other.x + other.width and other.x < one.x + one.width
    return across and one.y < other.y + other.height and other.y < one.y + one.height


def crosses(segment, shape):
    """Return whether a straight line passes through a text or a rectangle."""
    (x0, y0), (x1, y1) = segment
    if not overlap(Rect(min(x0, x1), min(y0, y1), abs(x1 - x0), abs(y1 - y0), ""), shape):
        return False
    corners = [(x, y) for x in (shape.x, shape.x + shape.width) for y in (shape.y, shape.y + shape.height)]
    return len({(x1 - x0) * (y - y0) > (y1 - y0) * (x - x0) for x, y in corners}) == 2


def words(shapes):
    return [(shape.text, shape.style) for shape in shapes if isinstance(shape, Text)]


class Picture:
    """What a reader finds in the shapes of a sheet."""

    def __init__(self, traces):
        self.sheet = TimelineSheet(traces)
        shapes = self.sheet.shapes
        self.texts = [shape for shape in shapes if isinstance(shape, Text)]
        arrows = [shape for shape in shapes if isinstance(shape, Arrow) and shape.colour]
        lanes = [arrow for arrow in arrows if extent([arrow]).height == 0]
        self.messages = [arrow for arrow in arrows if arrow not in lanes]
        names = {colour: name for name, colour in replica_colours(traces[0].replicas).items()}
        self.lanes = {lane.points[0][1]: names[lane.colour] for lane in lanes}  # by y
        self.cards = {name: [] for name in traces[0].replicas}
        self.frames = []
        legend = max(shape.y for shape in shapes if shape.style == "divider")
        for before, shape in pairwise(shapes):
            if before.style == "token" and isinstance(shape, Text) and overlap(before, shape):
                card = SeenCard(int(shape.text.partition(".")[0]), before, {})
                self.cards[self.lanes[before.y + before.height / 2]].append(card)
                self.frames.append(before)
            elif shape.style == "state" and shape.y < legend:
                versions = before.text.split(", ") if before.style == "bold quiet" else VERSIONS
                inside = words(text for text in self.texts if overlap(text, shape))
                card.boxes.update(dict.fromkeys(versions, inside))
                self.frames.append(shape)

    def card(self, name, step):
        return next((card for card in self.cards[name] if card.step == step), None)

    def origin(self, card):
        """Follow the arrow that points at a card back to its start, also into an earlier band."""
        (arrow,) = [arrow for arrow in self.messages if points_at(arrow, card.title)]
        if arrow.points[0][1] not in self.lanes:
            (label,) = [text for text in self.texts if text.text == f"to step {card.step}"]
            (arrow,) = [arrow for arrow in self.messages if points_at(arrow, label)]
        return arrow.points[0]


def points_at(arrow, shape):
    x, y = arrow.points[-1]
    return 0 <= shape.x - x < 8 and shape.y < y < shape.y + shape.height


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


def nothing_is_crossed_or_overlapped(picture):
    area = extent(picture.sheet.shapes)
    assert area.x >= 0 and area.right <= picture.sheet.width < 1050
    assert area.y >= 0 and area.bottom <= picture.sheet.height
    letters = [Rect(text.x, text.y + 1, text.width - 0.5, text.height - 2, text.text) for text in picture.texts]
    segments = [segment for arrow in picture.messages for segment in pairwise(arrow.points)]
    for shapes in letters, picture.frames:
        assert [pair for pair in combinations(shapes, 2) if overlap(*pair)] == []
        assert [shape for shape in shapes for segment in segments if crosses(segment, shape)] == []
    on_lanes = [text for text in picture.texts for y in picture.lanes if text.y < y < text.y + text.height]
    assert len(on_lanes) == len(picture.lanes) + sum(map(len, picture.cards.values())), "only names and titles"
    horizontal = [Rect(x0, y0, x1 - x0, 3, "") for (x0, y0), (x1, y1) in segments if y0 == y1]
    vertical = [Rect(x0, min(y0, y1), 3, abs(y1 - y0), "") for (x0, y0), (x1, y1) in segments if x0 == x1]
    for lines in horizontal, vertical:
        assert not any(overlap(*pair) for pair in combinations(lines, 2)), "no two arrows share a line"


def check(family, schedule, replicas, versions=VERSIONS):
    traces = [Trace(family, version, schedule, replicas) for version in versions]
    picture = Picture(traces)
    for trace in traces:
        each_box_is_the_state_of_its_replica(picture, trace)
    each_arrow_leaves_the_state_that_it_carries(picture, traces[0])
    nothing_is_crossed_or_overlapped(picture)
    return picture


@pytest.mark.parametrize("family", FAMILIES)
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

"""Read a timeline with states from its shapes, as a reader would."""

from itertools import combinations, pairwise
from typing import NamedTuple

from crdtviz.pictures.primitives.colours import replica_colours
from crdtviz.pictures.primitives.shapes import Arrow, Rect, Text, extent
from crdtviz.pictures.timelines.states_figure import TimelineSheet


class SeenCard(NamedTuple):
    step: int
    title: Rect
    boxes: dict  # the texts in the box of each version
    only_differences: set  # the versions whose heading says so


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

    def __init__(self, traces, states=True, aspect=None):
        self.sheet = TimelineSheet(traces, states, aspect=aspect)
        shapes = self.sheet.shapes
        self.texts = [shape for shape in shapes if isinstance(shape, Text)]
        arrows = [shape for shape in shapes if isinstance(shape, Arrow) and shape.colour]
        lanes = [arrow for arrow in arrows if extent([arrow]).height == 0]
        self.messages = [arrow for arrow in arrows if arrow not in lanes]
        names = {colour: name for name, colour in replica_colours(traces[0].replicas).items()}
        self.lanes = {lane.points[0][1]: names[lane.colour] for lane in lanes}  # by y
        self.lanes_end = extent(lanes).right
        self.cards = {name: [] for name in traces[0].replicas}
        self.frames = []
        all_versions = [trace.name for trace in traces]
        summary = next(text for text in self.texts if text.text.startswith("At the end"))
        for before, shape in pairwise(shapes):
            if before.style == "token" and isinstance(shape, Text) and overlap(before, shape):
                step = 0 if shape.text == "start" else int(shape.text.partition(".")[0])
                card = SeenCard(step, before, {}, set())
                self.cards[self.lanes[before.y + before.height / 2]].append(card)
                self.frames.append(before)
            elif shape.style == "state" and shapes.index(shape) < shapes.index(summary):
                versions = all_versions
                if before.style == "bold quiet":
                    heading, _, remark = before.text.partition(" (")
                    versions = heading.split(", ")
                    if remark:
                        card.only_differences.update(versions)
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


def nothing_is_crossed_or_overlapped(picture, most_width=1050):
    area = extent(picture.sheet.shapes)
    assert area.x >= 0 and area.right <= picture.sheet.width < most_width
    assert area.y >= 0 and area.bottom <= picture.sheet.height
    letters = [Rect(text.x, text.y + 1, text.width - 0.5, text.height - 2, text.text) for text in picture.texts]
    segments = [segment for arrow in picture.messages for segment in pairwise(arrow.points)]
    for shapes in letters, picture.frames:
        assert [pair for pair in combinations(shapes, 2) if overlap(*pair)] == []
        assert [shape for shape in shapes for segment in segments if crosses(segment, shape)] == []
    texts = [text for text in picture.texts if text.x < picture.lanes_end]
    on_lanes = [text for text in texts for y in picture.lanes if text.y < y < text.y + text.height]
    assert len(on_lanes) == len(picture.lanes) + sum(map(len, picture.cards.values())), "only names and titles"
    horizontal = [Rect(x0, y0, x1 - x0, 3, "") for (x0, y0), (x1, y1) in segments if y0 == y1]
    vertical = [Rect(x0, min(y0, y1), 3, abs(y1 - y0), "") for (x0, y0), (x1, y1) in segments if x0 == x1]
    for lines in horizontal, vertical:
        assert not any(overlap(*pair) for pair in combinations(lines, 2)), "no two arrows share a line"

"""Place boxes in given rows, and route arrows between them (after Sugiyama, Tagawa and Toda, 1981).

An arrow has a slot of its own in every row that it passes, and moves across only in the empty space between rows. That
is why no arrow crosses a box. The tokens of replicas have their room on the top edge of a box, between its arrows.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field
from itertools import combinations, pairwise
from math import inf
from typing import NamedTuple

from ..primitives.shapes import LEADING, Point, Rect

ROOM = 248  # the width that a graph may use to get straighter arrows; it fits on a phone
GAP = 7  # the least space between slots
PORT = 11  # between the ends of arrows on one side of a box
REACH = 24  # the least length of a horizontal arrow
CHANNEL = 17  # the least space between rows
RISE = 12  # how far tokens reach above their box
DOT = 10  # the size of the start

Range = tuple[float, float]  # the least and the greatest x
Gate = tuple[float, Range]  # a y, and where an arrow may pass there


class Edge(NamedTuple):
    """An arrow between two boxes, by their numbers.

    weight: how much it pulls them together.
    versions: the versions that draw it. It can cross only their other arrows.
    """

    start: int
    end: int
    weight: float
    versions: frozenset[int]


@dataclass(eq=False)
class Slot:
    """The room for a box or, without a height, for a passing arrow. y grows downwards, and rows upwards.

    rank: where it makes no other difference, a lower rank is further left.
    tokens: the width of its tokens.
    headroom: more space above its row, for words.
    is_dot: whether it is only a dot, with its tokens on both sides.
    spare: how much longer its arrows have to be for their numbers, above it and beside it.

    The layout sets the other fields, and can increase the width. x is the centre.
    """

    row: int
    rank: float
    width: float = 0
    height: float = 0
    tokens: float = 0
    headroom: float = 0
    is_dot: bool = False
    spare: float = 0
    margin: float = 0  # more room on its right, for a horizontal arrow
    x: float = 0
    tokens_x: float = 0
    neighbours: list[tuple[Slot, Edge]] = field(default_factory=list)  # the next slots on its routes
    pulls: list[tuple[Slot, float]] = field(default_factory=list)  # the boxes that it should be near, with weights

    @property
    def is_box(self) -> bool:
        """Whether it has a box."""
        return self.height > 0


@dataclass(eq=False)
class End:
    """An end of an arrow: its box, the next slot on its way, and its x. At the top of a row, it must be in `gate`."""

    slot: Slot
    toward: Slot
    x: float = 0
    gate: Range = (-inf, inf)

    @property
    def on_top(self) -> bool:
        """Whether it is on the top edge of its box. An arrow within a row turns round above it."""
        return self.toward.row >= self.slot.row


@dataclass(eq=False)
class Route:
    """An arrow: its ends, and the slots between them."""

    first: End
    passed: list[Slot]
    last: End
    is_horizontal: bool = False


class Layout:
    """The `frames` of some boxes and the `lines` of some edges, in the order of the arguments."""

    def __init__(self, boxes: Sequence[Slot], edges: Sequence[Edge]):
        top_row = max(box.row for box in boxes)
        self.rows: list[list[Slot]] = [[] for _ in range(top_row + 1)]
        self.slots = [self.add(box) for box in boxes]
        self.routes = [self.route(edge) for edge in edges]
        self.order()
        self.flatten()
        self.ends: list[End] = []  # on the top and bottom edges of boxes
        for route in self.routes:
            if not route.is_horizontal:
                self.ends += route.first, route.last
        self.widen()
        self.place_across()
        self.tops, self.bottoms = self.place_down()
        self.frames = [self.frame(slot) for slot in self.slots]
        for slot in self.slots:
            self.place_top_ends(slot)
        for slot in self.slots:
            self.place_bottom_ends(slot)
        self.lines = [self.line(route) for route in self.routes]

    def add(self, slot: Slot) -> Slot:
        """Add a slot to its row."""
        self.rows[slot.row].append(slot)
        return slot

    def route(self, edge: Edge) -> Route:
        """Add a slot to each row that an arrow passes."""
        start, end = self.slots[edge.start], self.slots[edge.end]
        way = 1 if end.row > start.row else -1
        passed = []
        for row in range(start.row + way, end.row, way):
            slot = self.add(Slot(row, (start.rank + end.rank) / 2))
            rows_behind, rows_ahead = abs(row - start.row), abs(end.row - row)
            slot.pulls = [(start, rows_ahead), (end, rows_behind)]
            passed.append(slot)
        slots = [start, *passed, end]
        if start.row != end.row:
            start.pulls.append((end, edge.weight))
            end.pulls.append((start, edge.weight))
            for one, other in pairwise(slots):
                one.neighbours.append((other, edge))
                other.neighbours.append((one, edge))
        first, last = End(start, slots[1]), End(end, slots[-2])
        return Route(first, passed, last)

    def order(self) -> None:
        """Order the rows for few crossings: sweep up and down, sorting slots by where their neighbours are."""
        for row in self.rows:
            row.sort(key=lambda slot: slot.rank)
            number(row)
        best, fewest = [list(row) for row in self.rows], self.crossings()
        for way in (1, -1, 1, -1):
            if fewest == 0:
                break
            for row in self.rows[::way]:
                row.sort(key=lambda slot: mean_x(slot, neighbours_in(slot, slot.row - way)))
                number(row)
            if (count := self.crossings()) < fewest:
                best, fewest = [list(row) for row in self.rows], count
        self.rows = best

    def crossings(self) -> int:
        """Count the crossings of arrows."""
        count = 0
        for row in self.rows:
            lines = []
            for slot in row:
                for upper, edge in slot.neighbours:
                    if upper.row > slot.row:
                        lines.append((slot.x, upper.x, edge.versions))
            for (low, high, versions), (other_low, other_high, others) in combinations(lines, 2):
                if versions & others and (low - other_low) * (high - other_high) < 0:
                    count += 1
        return count

    def flatten(self) -> None:
        """Make one arrow horizontal between each two boxes that have no other box between them."""
        for route in self.routes:
            start, end = route.first.slot, route.last.slot
            if start.row != end.row or start.is_dot or end.is_dot:
                continue
            row = self.rows[start.row]
            left, right = sorted((row.index(start), row.index(end)))
            boxes_between = [slot for slot in row[left + 1 : right] if slot.is_box]
            if left < right and not boxes_between and not row[left].margin:
                route.is_horizontal = True
                row[left].margin = REACH - GAP + max(start.spare, end.spare)

    def widen(self) -> None:
        """Make room on each box for its tokens and the ends of its arrows."""
        for slot in self.slots:
            on_top = PORT * len(self.ends_of(slot, on_top=True))
            below = PORT * len(self.ends_of(slot, on_top=False))
            if slot.is_dot:
                slot.width = DOT + 2 * (GAP + slot.tokens)
            else:
                slot.width = max(slot.width, slot.tokens + on_top + 4, below + PORT)

    def place_across(self) -> None:
        """Move each slot towards the boxes that its arrows lead to."""
        room = max(ROOM, *map(needed_width, self.rows))
        for row in self.rows:
            move_slots(row, [0] * len(row), room)
        for row in [*self.rows, *reversed(self.rows)] * 4:
            move_slots(row, [mean_x(slot, slot.pulls) for slot in row], room)

    def place_down(self) -> tuple[list[float], list[float]]:
        """Stack the rows, further apart where arrows are many or go far across. Return their tops and bottoms."""
        tops, bottoms = [], []
        bottom = 0.0
        for row in self.rows:
            boxes = [slot for slot in row if slot.is_box]
            top = bottom - max(box.height + (0 if box.is_dot else RISE) for box in boxes)
            tops.append(top)
            bottoms.append(bottom)
            bottom = top - channel_above(row)
        return tops, bottoms

    def frame(self, slot: Slot) -> Rect:
        """Return the frame of a box, which stands on the bottom of its row."""
        width = DOT if slot.is_dot else slot.width
        top = self.bottoms[slot.row] - slot.height
        return Rect(slot.x - width / 2, top, width, slot.height, "state")

    def token_room(self, place: int) -> Rect:
        """Return the room for the tokens of a box. That of the dot has the dot in its middle."""
        slot, frame = self.slots[place], self.frames[place]
        height = LEADING + 1
        if slot.is_dot:
            return Rect(side(slot, -1), frame.y + 1, slot.width, height, "")
        width = slot.tokens
        return Rect(slot.tokens_x - width / 2, frame.y - RISE, width, height, "")

    def ends_of(self, slot: Slot, on_top: bool) -> list[End]:
        """Return the ends of arrows on the top or the bottom edge of a box, from left to right."""
        ends = [end for end in self.ends if end.slot is slot and end.on_top == on_top]
        return sorted(ends, key=lambda end: end.toward.x)

    def place_top_ends(self, slot: Slot) -> None:
        """Share the top edge of a box: arrows to the left, then the tokens, then arrows to the right."""
        ends = self.ends_of(slot, on_top=True)
        if slot.is_dot:
            for index, end in enumerate(ends):
                end.x = slot.x + DOT * ((index + 0.5) / len(ends) - 0.5)
            return
        left = [end for end in ends if end.toward.x < slot.x + GAP]
        right = ends[len(left) :]
        edges = side(slot, -1), side(slot, 1)
        wish = edges[0] if right or (not left and slot.x < -GAP) else edges[1]
        if left and right:
            wish = slot.x
        items = [Wish(preferred_x(end), PORT, 1) for end in ends]
        items.insert(len(left), Wish(wish, slot.tokens, 0.01))
        xs = spread(items, slot.x, slot.width - 4)
        slot.tokens_x = xs.pop(len(left))
        for end, x in zip(ends, xs):
            end.x = x
        beside_tokens = slot.tokens / 2 + 4
        _share_gate(left, edges[0], slot.tokens_x - beside_tokens)
        _share_gate(right, slot.tokens_x + beside_tokens, edges[1])

    def place_bottom_ends(self, slot: Slot) -> None:
        """Spread the arrows on the bottom edge of a box.

        An arrow is as vertical as it can be if its other box is directly below, or has a crowded top edge.
        """
        ends = self.ends_of(slot, on_top=False)
        items = []
        for end in ends:
            wish = preferred_x(end)
            lower_ends = self.ends_of(end.toward, on_top=True)
            if abs(end.toward.x - slot.x) < GAP or _is_crowded(lower_ends):
                wish = next((lower.x for lower in lower_ends if lower.toward is slot), wish)
            items.append(Wish(wish, PORT, 1))
        for end, x in zip(ends, spread(items, slot.x, slot.width - PORT)):
            end.x = slot.x if slot.is_dot else x

    def point(self, end: End) -> Point:
        """Return where an arrow touches a box."""
        bottom = self.bottoms[end.slot.row]
        return end.x, bottom - end.slot.height if end.on_top else bottom

    def line(self, route: Route) -> list[Point]:
        """Return the line of an arrow. It is as straight as its slots allow."""
        first, last = route.first, route.last
        if route.is_horizontal:
            way = 1 if last.slot.x > first.slot.x else -1
            y = self.bottoms[first.slot.row] - 11
            start_x, end_x = side(first.slot, way), side(last.slot, -way)
            return [(start_x, y), (end_x, y)]
        if first.slot is last.slot and first.slot.is_dot:
            return _loop_below(self.frame(first.slot), first.slot.spare)
        start, goal = self.point(first), self.point(last)
        if first.slot.row == last.slot.row:
            spare = max(first.slot.spare, last.slot.spare)
            turn = self.tops[first.slot.row] - 5 - spare
            return [start, (first.x, turn), (last.x, turn), goal]
        gates = []
        for end in (first, last):
            if end.on_top and not end.slot.is_dot:
                gates.append((self.tops[end.slot.row], end.gate))
        for slot in route.passed:
            gate = corridor(self.rows[slot.row], slot)
            top, bottom = self.tops[slot.row], self.bottoms[slot.row]
            gates += [(top, gate), (bottom, gate)]
        gates.sort(reverse=start[1] > goal[1])
        return [start, *corners(start, gates, goal), goal]


def _is_crowded(ends: Sequence[End]) -> bool:
    """Return whether the top edge of a box has a loop, or two arrows that link it with the same box."""
    boxes = [end.toward for end in ends if not end.slot.is_dot]
    return len(set(boxes)) < len(boxes)


def _share_gate(ends: Sequence[End], left: float, right: float) -> None:
    """Let some arrows pass between two values of x. Those that lead to the same box bend at different points."""
    for index, end in enumerate(ends):
        before = sum(other.toward is end.toward for other in ends[:index])
        after = sum(other.toward is end.toward for other in ends[index + 1 :])
        end.gate = left + before * PORT, right - after * PORT


def _loop_below(dot: Rect, spare: float) -> list[Point]:
    """Return the line of an arrow from the dot to itself. Above the dot, it would cover the other arrows."""
    left, right = dot.x + 1, dot.right - 1
    turn = dot.bottom + CHANNEL + spare
    down = [(left, dot.bottom), (left, turn)]
    up = [(right, turn), (right, dot.bottom)]
    return down + up


def side(slot: Slot, way: int) -> float:
    """Return the x of the left (-1) or the right (1) side of a slot."""
    return slot.x + way * slot.width / 2


def preferred_x(end: End) -> float:
    """Return where an arrow would best touch its box: a little towards where it goes."""
    return (2 * end.slot.x + end.toward.x) / 3


def neighbours_in(slot: Slot, row: int) -> list[tuple[Slot, float]]:
    """Return the neighbours of a slot in one row, with equal weights."""
    return [(other, 1) for other, _ in slot.neighbours if other.row == row]


def mean_x(slot: Slot, others: list[tuple[Slot, float]]) -> float:
    """Return the weighted mean x of some slots, or the x of `slot` if there are none."""
    if not others:
        return slot.x
    total = sum(weight for _, weight in others)
    return sum(other.x * weight for other, weight in others) / total


def number(row: list[Slot]) -> None:
    """Set each slot's x to its relative position in the row, between 0 and 1."""
    for place, slot in enumerate(row):
        slot.x = (place + 0.5) / len(row)


def needed_width(row: list[Slot]) -> float:
    """Return the least width of a row."""
    return sum(slot.width + slot.margin + GAP for slot in row) - GAP


def channel_above(row: list[Slot]) -> float:
    """Return the space between a row and the next one."""
    arrows, across = 0, 0.0
    for slot in row:
        for upper, _ in neighbours_in(slot, slot.row + 1):
            arrows += 1
            between_centres = abs(upper.x - slot.x)
            across = max(across, between_centres - (upper.width + slot.width) / 2)
    for_numbers = 5 * max(arrows - 4, 0)
    headroom = max(slot.headroom + slot.spare for slot in row)
    return CHANNEL + headroom + min(across / 6 + for_numbers, 3 * CHANNEL)


def move_slots(row: list[Slot], wishes: Sequence[float], room: float) -> None:
    """Move the slots of a row near some values of x. Passing arrows give way to boxes."""
    spare = (room - needed_width(row)) / len(row)
    gap = GAP + min(2 * GAP, spare)
    items = []
    for slot, wish in zip(row, wishes):
        weight = 1 if slot.is_box else 0.01
        width = slot.width + slot.margin + gap
        items.append(Wish(wish + slot.margin / 2, width, weight))
    for slot, x in zip(row, spread(items, 0, room + gap)):
        slot.x = x - slot.margin / 2


def corridor(row: list[Slot], slot: Slot) -> Range:
    """Return where an arrow may pass through a row: in the free space around its slot."""
    index = row.index(slot)
    left, right = -inf, inf
    if index > 0:
        left = limit(slot, row[index - 1], 1)
    if index + 1 < len(row):
        right = limit(slot, row[index + 1], -1)
    return left, right


def limit(slot: Slot, neighbour: Slot, way: int) -> float:
    """Return how near the arrow of a slot may come to its neighbour, on whose left (-1) or right (1) it is."""
    if neighbour.is_box:
        return side(neighbour, way) + way * (GAP - 1)
    return (neighbour.x + slot.x) / 2 + 2 * way


def corners(start: Point, gates: list[Gate], goal: Point) -> list[Point]:
    """Return the corners of the shortest line from `start` to `goal` through gates, each a y and a range of x."""
    if not gates:
        return []
    slope = (goal[0] - start[0]) / (goal[1] - start[1])
    misses = []
    for index, (y, (left, right)) in enumerate(gates):
        straight = start[0] + slope * (y - start[1])
        nearest = min(max(straight, left), right)
        misses.append((abs(straight - nearest), index, (nearest, y)))
    miss, index, corner = max(misses)
    if miss < 0.5:
        return []
    before = corners(start, gates[:index], corner)
    return [*before, corner, *corners(corner, gates[index + 1 :], goal)]


class Wish(NamedTuple):
    """Where the centre of an item should be, its width, and how much that matters."""

    x: float
    width: float
    weight: float


def spread(items: Sequence[Wish], middle: float, room: float) -> list[float]:
    """Return centres for items in a line: in order, without overlap, near their wishes, in `room` around `middle`."""
    offsets, total = [], 0.0  # of the centres, if all items touch
    groups: list[tuple[float, float, int]] = []  # of items that touch: their shift, their weight and their number
    for wish, width, weight in items:
        offsets.append(total + width / 2)
        total += width
        shift, count = wish - offsets[-1], 1
        while groups and groups[-1][0] > shift:
            other_shift, other_weight, other_count = groups.pop()
            shift = (shift * weight + other_shift * other_weight) / (weight + other_weight)
            weight, count = weight + other_weight, count + other_count
        groups.append((shift, weight, count))
    least, most = middle - room / 2, middle + room / 2 - total
    shifts = []
    for shift, _, count in groups:
        shifts += [min(max(shift, least), most)] * count
    return [offset + shift for offset, shift in zip(offsets, shifts)]

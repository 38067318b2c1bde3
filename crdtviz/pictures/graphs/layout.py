"""Place boxes in given rows, and route labelled arrows between them (after Sugiyama, Tagawa and Toda, 1981).

Between two rows of boxes there is a layer of labels. An arrow has a slot of its own in every layer that it passes, and
moves across only in the empty space between layers. That is why nothing overlaps and no arrow crosses a box.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from itertools import combinations, pairwise
from math import fsum

from .shapes import Point, Size

GAP = 10  # between slots
PORT = 12  # between the ends of arrows on one side of a box
REACH = 16  # of a horizontal arrow, on each side of its label
CHANNEL = 11  # the least space between layers
ROOM = 350  # the width that a graph may use to get straighter arrows
MARGIN = 3


@dataclass(eq=False)
class Slot:
    """The room for a box, a label or a passing arrow. (x, y) is its centre; y grows downwards, and layers upwards."""

    layer: int
    width: float
    height: float
    rank: float = 0  # the first guess of its order from left to right
    x: float = 0
    y: float = 0
    gate: tuple[float, float] = (0, 0)  # the least and the greatest x at which its arrow may pass
    neighbours: list[Slot] = field(default_factory=list)

    def facing(self, other: Slot) -> float:
        """Return the y of the side that faces another slot."""
        return self.y - self.height / 2 if other.layer > self.layer else self.y + self.height / 2


@dataclass(eq=False)
class Route:
    """An arrow: its slots from the first box to the last, the slot of its label, and its line."""

    slots: list[Slot]
    label: Slot
    points: list[Point] = field(default_factory=list)


class Layout:
    """The positions of a graph: `boxes` and `routes`, in the order of the arguments, and its `width` and `height`.

    boxes: (row, size, rank) for each box. Where it makes no other difference, a lower rank is further left.
    arrows: (number of the first box, of the last box, size of the label, rank) for each arrow.
    """

    def __init__(self, boxes: Sequence[tuple[int, Size, float]], arrows: Sequence[tuple[int, int, Size, float]]):
        top = 2 * max(row for row, _, _ in boxes)
        self.layers: list[list[Slot]] = [[] for _ in range(top + 2)]
        self.boxes = [self.slot(2 * row, size, rank) for row, size, rank in boxes]
        self.routes = [self.route(self.boxes[start], self.boxes[end], rank) for start, end, _, rank in arrows]
        self.add_labels([size for _, _, size, _ in arrows])
        self.order()
        self.move_loops_out()
        self.flatten()
        self.layers = [layer for layer in self.layers if layer]
        self.width, self.height = self.place_across(), self.place_down()
        self.open_gates()
        ports = self.ports()
        for route in self.routes:
            route.points = line(route, ports[route, 0], ports[route, -1])

    def slot(self, layer: int, size: Size, rank: float) -> Slot:
        """Add a slot to a layer."""
        self.layers[layer].append(Slot(layer, *size, rank))
        return self.layers[layer][-1]

    def route(self, start: Slot, end: Slot, rank: float) -> Route:
        """Add the slots of an arrow. Within a row, it turns round in the layer above."""
        if start.layer != end.layer:
            way = 1 if end.layer > start.layer else -1
            layers = list(range(start.layer + way, end.layer, way))
        else:
            layers = [start.layer + 1]
        slots = [start, *(self.slot(layer, (0, 0), rank) for layer in layers), end]
        for one, other in pairwise(slots):
            one.neighbours.append(other)
            other.neighbours.append(one)
        return Route(slots, slots[1])

    def add_labels(self, sizes: list[Size]) -> None:
        """Put each label into the emptiest layer of labels on its route. Short arrows choose first."""
        for route, size in sorted(zip(self.routes, sizes), key=lambda pair: len(pair[0].slots)):
            route.label = min(route.slots[1::2], key=lambda slot: extent(self.layers[slot.layer]))
            route.label.width, route.label.height = size

    def order(self) -> None:
        """Order the layers for few crossings: sweep up and down, sorting slots by where their neighbours are."""
        for layer in self.layers:
            layer.sort(key=lambda slot: slot.rank)
            number(layer)
        best, fewest = [list(layer) for layer in self.layers], self.crossings()
        for way in (1, -1, 1, -1):
            if fewest == 0:
                break
            for layer in self.layers[::way]:
                layer.sort(key=lambda slot: centre(slot, [n for n in slot.neighbours if n.layer == slot.layer - way]))
                number(layer)
            if (count := self.crossings()) < fewest:
                best, fewest = [list(layer) for layer in self.layers], count
        self.layers = best

    def crossings(self) -> int:
        """Count the crossings of arrows."""
        count = 0
        for layer in self.layers:
            lines = [(slot.x, other.x) for slot in layer for other in slot.neighbours if other.layer > slot.layer]
            count += sum((a - c) * (b - d) < 0 for (a, b), (c, d) in combinations(lines, 2))
        return count

    def move_loops_out(self) -> None:
        """Move each loop to the outer side of its box, so that the other arrows need not go round it."""
        for route in self.routes:
            box, layer = route.slots[0], self.layers[route.label.layer]
            if box is route.slots[-1]:
                row = self.layers[box.layer]
                places = [place for place, slot in enumerate(layer) if slot in box.neighbours]
                layer.remove(route.label)
                layer.insert(places[0] if row.index(box) < (len(row) - 1) / 2 else places[-1], route.label)

    def flatten(self) -> None:
        """Make arrows between boxes that are next to each other horizontal, with the label between the boxes."""
        for route in self.routes:
            start, end, label = route.slots[0], route.slots[-1], route.label
            row = self.layers[start.layer]
            if start.layer == end.layer and abs(row.index(start) - row.index(end)) == 1:
                self.layers[label.layer].remove(label)
                row.insert(max(row.index(start), row.index(end)), label)
                label.layer = start.layer
                label.width += 2 * (REACH - GAP)
                start.neighbours.remove(label)
                end.neighbours.remove(label)

    def place_across(self) -> float:
        """Move each slot towards its neighbours, and return the width of the graph."""
        for box in self.boxes:
            box.width = max(box.width, PORT * (len(box.neighbours) + 1))
        room = max(ROOM, *map(extent, self.layers))
        for layer in self.layers:
            for slot, x in zip(layer, spread([0] * len(layer), [slot.width + GAP for slot in layer], 0, room)):
                slot.x = x
        for layer in [*self.layers, *reversed(self.layers)] * 3:
            wishes = [centre(slot, slot.neighbours) for slot in layer]
            gap = GAP + min(GAP, (room - extent(layer)) / len(layer))
            for slot, x in zip(layer, spread(wishes, [slot.width + gap for slot in layer], 0, room)):
                slot.x = x
        slots = [slot for layer in self.layers for slot in layer]
        left = min(slot.x - slot.width / 2 for slot in slots)
        for slot in slots:
            slot.x += MARGIN - left
        return max(slot.x + slot.width / 2 for slot in slots) + MARGIN

    def place_down(self) -> float:
        """Stack the layers, further apart where arrows go far across, and return the height of the graph."""
        y: float = MARGIN
        for layer in reversed(self.layers):
            height, across = max(1, *(slot.height for slot in layer)), 0.0
            for slot in layer:
                slot.y, slot.height = y + height / 2, height
                for other in slot.neighbours:
                    if other.layer < slot.layer:
                        across = max(across, abs(slot.x - other.x) - (slot.width + other.width) / 2)
            y += height + CHANNEL + min(across / 6, 3 * CHANNEL)
        return y - CHANNEL + MARGIN

    def open_gates(self) -> None:
        """Find where arrows may pass: through their label, or anywhere in the free space around an empty slot."""
        for layer in self.layers:
            borders: list[float] = [0]
            for left, right in pairwise(layer):
                start, end = left.x + left.width / 2, right.x - right.width / 2
                if left.width:
                    borders.append(start + GAP / 2)
                elif right.width:
                    borders.append(end - GAP / 2)
                else:
                    borders.append((start + end) / 2)
            for slot, (start, end) in zip(layer, pairwise([*borders, self.width])):
                if slot.width:
                    slot.gate = slot.x - slot.width / 2 + PORT, slot.x + slot.width / 2 - PORT
                else:
                    slot.gate = start + MARGIN, end - MARGIN

    def ports(self) -> dict[tuple[Route, int], float]:
        """Return the x at which each route leaves its first box (0) and enters its last one (-1)."""
        sides: dict[tuple[Slot, int], list[tuple[float, Route, int]]] = {}
        for route in self.routes:
            for end, toward in ((0, route.slots[1]), (-1, route.slots[-2])):
                box = route.slots[end]
                sides.setdefault((box, toward.layer), []).append((toward.x, route, end))
        ports = {}
        for (box, _), ends in sides.items():
            ends.sort(key=lambda end: end[0])
            wishes = [(2 * x + box.x) / 3 for x, _, _ in ends]
            for (_, route, end), x in zip(ends, spread(wishes, [PORT] * len(ends), box.x, box.width - PORT / 2)):
                ports[route, end] = x
        return ports


def line(route: Route, first: float, last: float) -> list[Point]:
    """Return the line of an arrow, given the x of its ends. It is as straight as its slots allow."""
    start, *between, end = route.slots
    label = route.label
    if label.layer == start.layer:
        way = 1 if end.x > start.x else -1
        return [(start.x + way * start.width / 2, start.y), (end.x - way * end.width / 2, end.y)]
    points, goal = [(first, start.facing(between[0]))], (last, end.facing(between[-1]))
    if start.layer == end.layer and not label.width:
        return [*points, (label.x, label.facing(start)), goal]
    if start.layer == end.layer:
        middle, half = within((first + last) / 2, label.gate), PORT / 2 if last > first else -PORT / 2
        out, back, near = middle - half, middle + half, label.facing(start)
        turn = label.y + 4  # behind a label, and not between two
        return [*points, (out, near), (out, turn), (back, turn), (back, near), goal]
    gates = []
    for before, slot, after in zip(route.slots, between, route.slots[2:]):
        gates += [(slot.facing(before), slot.gate), (slot.facing(after), slot.gate)]
    return [*points, *corners(points[0], gates, goal), goal]


def corners(start: Point, gates: list[tuple[float, tuple[float, float]]], goal: Point) -> list[Point]:
    """Return the corners of the shortest line from `start` to `goal` through gates (y, range of x)."""
    misses = []
    for place, (y, gate) in enumerate(gates):
        straight = start[0] + (goal[0] - start[0]) * (y - start[1]) / (goal[1] - start[1])
        misses.append((abs(straight - within(straight, gate)), place, (within(straight, gate), y)))
    if not misses or max(misses)[0] < 0.5:
        return []
    _, place, corner = max(misses)
    return [*corners(start, gates[:place], corner), corner, *corners(corner, gates[place + 1 :], goal)]


def within(x: float, gate: tuple[float, float]) -> float:
    """Return the nearest x in a range."""
    return min(max(x, gate[0]), gate[1])


def extent(layer: list[Slot]) -> float:
    """Return the width that a layer needs."""
    return sum(slot.width + GAP for slot in layer)


def number(layer: list[Slot]) -> None:
    """Set each slot's x to its relative position in the layer, between 0 and 1."""
    for place, slot in enumerate(layer):
        slot.x = (place + 0.5) / len(layer)


def centre(slot: Slot, others: list[Slot]) -> float:
    """Return the mean x of some slots, or the x of `slot` if there are none."""
    if not others:
        return slot.x
    return fsum([other.x for other in others]) / len(others)  # sum rounds differently from Python 3.12 on


def spread(wishes: Sequence[float], widths: Sequence[float], middle: float, room: float) -> list[float]:
    """Return centres for items in a line: in order, without overlap, near their wishes, in `room` around `middle`."""
    offsets, total = [], 0.0  # of the centres, if all items touch
    groups: list[tuple[float, int]] = []  # of items that touch: by how much they want to move, and how many they are
    for wish, width in zip(wishes, widths):
        offsets.append(total + width / 2)
        total += width
        shift, count = wish - offsets[-1], 1
        while groups and groups[-1][0] > shift:
            other, more = groups.pop()
            shift, count = (shift * count + other * more) / (count + more), count + more
        groups.append((shift, count))
    least, most = middle - room / 2, middle + room / 2 - total
    shifts = [min(max(shift, least), most) for shift, count in groups for _ in range(count)]
    return [offset + shift for offset, shift in zip(offsets, shifts)]

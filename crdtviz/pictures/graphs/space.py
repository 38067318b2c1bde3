"""Find a free spot for a label, as near as possible to what it describes.

One rule holds for the labels of arrows. A label is beside its arrow only if all other arrows are further away. If there
is no such spot, its number is on the arrow. Likewise, "should be here" is left out unless its own box is the nearest.
"""

from collections.abc import Iterable, Iterator, Sequence
from itertools import chain, count, pairwise, product
from math import dist, hypot, inf
from typing import NamedTuple

from ..primitives.shapes import HEAD, LEADING, Arrow, Point, Rect, Shape, Text, extent, moved
from ..primitives.widths import text_width

CLEARANCE = 2
TEXT_GAP, TOKEN_GAP = 16, 7  # on both sides; any nearer, a step number would be read as part of a label
NEAR = 3, 6, 10  # the distances at which a label plainly belongs to something
NEXT_TO_BOX = *NEAR, 16  # the last distance is just above its tokens
_FURTHER = *NEAR, *range(16, 100, 16)  # those for a label that must not be left out
_LEAD = 3  # how much further away than its own arrow or box all others have to be
_APART = 40  # an arrow this far from the number of a label with words is not mistaken for the label's own
DIGITS = 10  # the height of a number, which has nothing below the line
Points = Sequence[Point]
_Segment = tuple[Point, Point]  # a straight part of an arrow
Forms = Sequence[list[Shape]]  # the ways to write a label
Spot = tuple[int, Rect]  # the number of a form, and a place for it


class Obstacle(NamedTuple):
    """A rectangle or, if it has a `line`, a straight part of an arrow inside this rectangle.

    margin: how much of its width, on each side, is empty. Only a number on an arrow may be there.
    """

    left: float
    top: float
    right: float
    bottom: float
    line: _Segment | None = None
    margin: float = 0


class Bounds:
    """The part of a picture that is in use. Labels may widen it, on either side, until it is `widest`.

    too_short: the lines of the arrows that have no room for one of their numbers.
    """

    def __init__(self, used: Rect, widest: float):
        self.left, self.right = used.x, used.right
        self.top, self.bottom = used.y - 6, used.bottom  # with room for words above a box
        self.widest = max(widest, used.width)
        self.too_short: list[Points] = []

    def inside(self, left: float, width: float) -> float:
        """Return the x nearest to `left` at which a label does not make the picture too wide."""
        least, most = self.right - self.widest, self.left + self.widest - width
        return max(least, min(left, most))


class Space:
    """The room in a picture that some shapes leave free. If it is too crowded, some labels go outside the picture."""

    def __init__(self, shapes: Iterable[Shape], bounds: Bounds):
        self.bounds = bounds
        self.obstacles = [obstacle for shape in shapes for obstacle in obstacles(shape)]

    def place_near(
        self,
        forms: Forms,
        line: Points,
        anchors: Points = (),
        distances: Sequence[int] = NEAR,
    ) -> list[Shape]:
        """Return a label beside the line of an arrow, or nothing if no good spot is clearly nearest to that line.

        anchors: the points near which to look. By default, they are along the line.
        """
        areas = [*map(extent, forms)]
        for choice, spot in self.good_spots(areas, anchors or along(line), distances):
            if self._is_nearest(line, spot) and self._has_clear_number(line, spot):
                dx, dy = self.take(areas[choice], spot)
                return moved(forms[choice], dx, dy)
        return []

    def place(self, forms: Forms, line: Points, anchors: Points) -> list[Shape]:
        """Return a label that must not be left out. Only its words may be next to another arrow.

        If it does not fit, it goes above the picture, where the labels of all versions can share the extra height.
        """
        areas = [*map(extent, forms)]
        spots = self._distant_spots(areas, line, anchors)
        choice, spot = next(spots)
        while spot.bottom > self.bounds.bottom or not self._has_clear_number(line, spot):
            choice, spot = next(spots)
        dx, dy = self.take(areas[choice], spot)
        return moved(forms[choice], dx, dy)

    def _distant_spots(
        self,
        areas: Sequence[Rect],
        line: Points,
        anchors: Points,
    ) -> Iterator[Spot]:
        """Yield the spots within the picture's height, then those to which `line` is the nearest arrow, then all."""
        yield from self.good_spots(areas, anchors, _FURTHER)
        for choice, spot in self.free_spots(areas, anchors, _FURTHER):
            if self._is_nearest(line, spot):
                yield choice, spot
        distances = chain(NEAR, count(NEAR[-1] + 6, 8))
        yield from self.free_spots(areas, anchors, distances)

    def number_spot(self, area: Rect, line: Points) -> Rect:
        """Take a spot for a number: beside the line of its arrow or else, with the style "ground", on it.

        If neither has room, note that the line is too short, and take a spot further away.
        """
        if near := self.place_near([[area]], line):
            return extent(near)
        if spot := self._spot_on(line, area):
            self.take(area, spot)
            return spot
        self.bounds.too_short.append(line)
        distant = self.place([[area]], line, along(line))
        return extent(distant)

    def _spot_on(self, line: Points, area: Rect) -> Rect | None:
        """Return the clearest spot on a line that hides nothing, if there is one."""
        own = [*pairwise(line)]
        arrow = Arrow(tuple(line), "")
        nearby = self._within(area.width + HEAD, extent([arrow]))
        others = [other.line for other in nearby if other.line and other.line not in own]
        free = [spot for spot in _spots_on(line, area) if not self._touches(spot)]
        for spot in sorted(free, key=lambda spot: _ambiguity(spot, own, others)):
            if _gap(spot, own) == 0 or self._is_nearest(line, spot):
                return spot
        return None

    def _touches(self, spot: Rect) -> bool:
        """Return whether a spot touches anything but a line or a margin."""
        left, right = spot.x - 1, spot.right + 1
        for other in self._within(1, spot):
            if other.line:
                continue
            if other.left + other.margin < right and left < other.right - other.margin:
                return True
        return False

    def _has_clear_number(self, line: Points, label: Rect) -> bool:
        """Return whether the number in the top left corner of a label is next to no arrow other than `line`."""
        width, height = min(label.width, LEADING), min(label.height, LEADING)
        number = label._replace(width=width, height=height)
        return self._is_nearest(line, number, far_enough=_APART)

    def _is_nearest(self, line: Points, area: Rect, far_enough: float = inf) -> bool:
        """Return whether `line` is clearly the nearest arrow to an area. Arrows that are `far_enough` do not count."""
        own = [*pairwise(line)]
        reach = min(_gap(area, own) + _LEAD, far_enough)
        for other in self._within(reach, area):
            if other.line and other.line not in own and _gap(area, [other.line]) < reach:
                return False
        return True

    def _within(self, reach: float, area: Rect) -> Iterator[Obstacle]:
        """Yield the obstacles that may be within some distance of an area."""
        left, right = area.x - reach, area.right + reach
        top, bottom = area.y - reach, area.bottom + reach
        for other in self.obstacles:
            if other.left < right and left < other.right and other.top < bottom and top < other.bottom:
                yield other

    def spots_at(self, box: Rect, areas: Sequence[Rect]) -> Iterator[Spot]:
        """Yield the free spots above, beside and below a box, the best first. They may be next to an arrow."""
        anchors = _middles(box)
        yield from self.good_spots(areas, anchors, NEAR)
        yield from self.free_spots(areas, anchors, NEXT_TO_BOX)

    def take(self, area: Rect, spot: Rect) -> Point:
        """Keep later labels away from a spot, and return how far an area has to move to get there."""
        self.obstacles += obstacles(spot)
        self.bounds.left = min(self.bounds.left, spot.x)
        self.bounds.right = max(self.bounds.right, spot.right)
        return spot.x - area.x, spot.y - area.y

    def good_spots(
        self,
        areas: Sequence[Rect],
        anchors: Points,
        distances: Iterable[int],
    ) -> Iterator[Spot]:
        """Yield the free spots that leave the height of the picture as it is."""
        for choice, area in self.free_spots(areas, anchors, distances):
            if self.bounds.top <= area.y and area.bottom <= self.bounds.bottom:
                yield choice, area

    def free_spots(
        self,
        areas: Sequence[Rect],
        anchors: Points,
        distances: Iterable[int],
    ) -> Iterator[Spot]:
        """Yield the number of an area and a free spot for it: by distance, then by area, then by anchor."""
        for distance in distances:
            for choice, area in enumerate(areas):
                for anchor in anchors:
                    for x, y in self.around(area, anchor, distance):
                        if self.is_free(x, y, x + area.width, y + area.height):
                            yield choice, area._replace(x=x, y=y)

    def around(self, area: Rect, anchor: Point, distance: float) -> list[Point]:
        """Return the top left corners of the spots at a distance from a point: beside it, diagonally, above, below."""
        (x, y), width, height = anchor, area.width, area.height
        right = self.bounds.inside(x + distance, width)
        left = self.bounds.inside(x - distance - width, width)
        centre = self.bounds.inside(x - width / 2, width)
        level, below, above = y - height / 2, y + distance, y - distance - height
        at_sides = []
        for top in (level, below, above):
            at_sides += [(right, top), (left, top)]
        return [*at_sides, (centre, above), (centre, below)]

    def is_free(self, left: float, top: float, right: float, bottom: float) -> bool:
        """Return whether a rectangle keeps clear of all obstacles."""
        left, top = left - CLEARANCE, top - CLEARANCE
        right, bottom = right + CLEARANCE, bottom + CLEARANCE
        for index, other in enumerate(self.obstacles):
            if other.top >= bottom or other.bottom <= top or other.left >= right or other.right <= left:
                continue
            if not other.line or separates(other.line, (left, top), (right, bottom)):
                if index:
                    self.obstacles.insert(0, self.obstacles.pop(index))  # it will probably block the next spot too
                return False
        return True


def obstacles(shape: Shape) -> Iterator[Obstacle]:
    """Yield the room that a shape takes. Labels keep further away from numbers, words and names."""
    if not isinstance(shape, Arrow):
        margin = TOKEN_GAP if shape.style == "token" else 0
        if isinstance(shape, Text):
            margin = TEXT_GAP
        left, right = shape.x - margin, shape.x + shape.width + margin
        yield Obstacle(left, shape.y, right, shape.y + shape.height, margin=margin)
        return
    for line in pairwise(shape.points):
        xs, ys = zip(*line)
        yield Obstacle(min(xs), min(ys), max(xs), max(ys), line)
    _, head = shape.parts()
    xs, ys = zip(*head)
    left, top = min(xs) + 1, min(ys) + 1
    yield Obstacle(left, top, max(xs) - 1, max(ys) - 1)


def _spots_on(line: Points, area: Rect) -> Iterator[Rect]:
    """Yield spots on a line, from its middle outwards: centred, then with an edge on it, then just beside it."""
    shaft = length(line) - HEAD
    shares = 0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.1, 0.9, 1
    points = [point_at(line, share * shaft) for share in shares]
    width, height = area.width, area.height
    lefts = width / 2, 1, width - 1
    tops = height / 2, 1, height - 1
    offsets = [(left, top) for top in tops for left in lefts]
    aside = HEAD / 2 + 1
    offsets += [(-aside, height / 2), (width + aside, height / 2)]
    for (left, top), (x, y) in product(offsets, points):
        yield Rect(x - left, y - top, width, height, "ground", radius=3)


def is_nearest_box(own: Rect, label: Rect, others: Iterable[Rect]) -> bool:
    """Return whether a label is nearer to its own box than to all others."""
    reach = _between(label, own) + _LEAD
    return all(_between(label, other) >= reach for other in others)


def _between(one: Rect, other: Rect) -> float:
    """Return how far two rectangles are from each other."""
    dx = max(one.x - other.right, 0, other.x - one.right)
    dy = max(one.y - other.bottom, 0, other.y - one.bottom)
    return hypot(dx, dy)


def _ambiguity(spot: Rect, own: list[_Segment], others: list[_Segment]) -> float:
    """Return how easily a spot on an arrow could be mistaken for one on another arrow, or 0 if none is near."""
    centre = spot.x + spot.width / 2, spot.y + spot.height / 2
    radius = hypot(spot.width, spot.height) / 2 + CLEARANCE
    to_other = min((_distance(centre, segment) for segment in others), default=inf)
    if to_other >= radius:
        return 0
    to_own = min(_distance(centre, segment) for segment in own)
    return round(radius - to_other + to_own / 2, 1)  # equally good spots have to be a tie on every processor


def _distance(point: Point, segment: _Segment) -> float:
    """Return how far a point is from a segment."""
    (x, y), (end_x, end_y) = segment
    dx, dy = end_x - x, end_y - y
    projection = (point[0] - x) * dx + (point[1] - y) * dy
    share = min(max(projection / (dx * dx + dy * dy), 0), 1)
    return dist(point, (x + share * dx, y + share * dy))


def _gap(area: Rect, segments: Iterable[_Segment]) -> float:
    """Return how far a rectangle is from the nearest of some segments."""
    left, top, right, bottom = area.x, area.y, area.right, area.bottom
    gaps = []
    for segment in segments:
        xs, ys = zip(*segment)
        is_level = min(ys) < bottom and top < max(ys)
        overlaps = is_level and min(xs) < right and left < max(xs)
        if overlaps and separates(segment, (left, top), (right, bottom)):
            return 0
        for corner in product((left, right), (top, bottom)):
            gaps.append(_distance(corner, segment))
        for x, y in segment:
            gaps.append(_between(area, Rect(x, y, 0, 0, "")))
    return min(gaps)


def separates(line: _Segment, corner: Point, opposite: Point) -> bool:
    """Return whether a line, if it had no ends, would pass between the corners of a rectangle."""
    (x, y), (end_x, end_y) = line
    dx, dy = end_x - x, end_y - y
    across = dy * (corner[0] - x), dy * (opposite[0] - x)
    down = dx * (corner[1] - y), dx * (opposite[1] - y)
    return min(across) < max(down) and min(down) < max(across)


def digits(number: str) -> Rect:
    """Return the room for a number in bold."""
    return Rect(0, 0, text_width(number, True), DIGITS, "")


def length(points: Points) -> float:
    """Return the length of the line of an arrow."""
    return sum(dist(*line) for line in pairwise(points))


def along(points: Points) -> list[Point]:
    """Return some points on the line of an arrow, from its middle outwards."""
    whole = length(points)
    return [point_at(points, share * whole) for share in (0.5, 0.35, 0.65, 0.2, 0.8)]


def point_at(points: Points, distance: float) -> Point:
    """Return the point of a line that is some distance from its start."""
    for start, end in pairwise(points):
        part = distance / dist(start, end)
        if part <= 1:
            break
        distance -= dist(start, end)
    x = start[0] + part * (end[0] - start[0])
    y = start[1] + part * (end[1] - start[1])
    return round(x), round(y)


def _middles(frame: Rect) -> list[Point]:
    """Return the middle of the upper, the right, the left and the lower side of a rectangle."""
    x = frame.x + frame.width / 2
    y = frame.y + frame.height / 2
    above, below = (x, frame.y), (x, frame.bottom)
    return [above, (frame.right, y), (frame.x, y), below]


def beside(frame: Rect) -> list[Point]:
    """Return points on the edges of a box: the middle of each, and then its corners."""
    corners = product((frame.right, frame.x), (frame.y, frame.bottom))
    return [*_middles(frame), *corners]

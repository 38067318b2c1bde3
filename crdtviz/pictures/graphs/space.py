"""Find a free spot for a label, as near as possible to what it describes."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from itertools import chain, count, pairwise, product
from math import dist, fsum
from typing import NamedTuple

from .shapes import Arrow, Point, Rect, Shape, extent, moved, text_width

CLEARANCE = 2
NEAR = 3, 6, 10  # the distances at which a label plainly belongs to something
DIGITS = 10  # the height of a number, which has nothing below the line
Points = Sequence[Point]
Forms = Sequence[list[Shape]]  # the ways to write a label
Spot = tuple[int, Rect]  # the number of a form, and a place for it
Shift = tuple[int, float, float]  # the number of a form, and how far it has to move


class Obstacle(NamedTuple):
    """A rectangle or, if it has a `line`, a straight part of an arrow inside this rectangle."""

    left: float
    top: float
    right: float
    bottom: float
    line: tuple[Point, Point] | None = None


class Bounds:
    """The part of a picture that is in use. Labels may widen it, on either side, until it is `widest`."""

    def __init__(self, used: Rect, widest: float):
        self.left, self.right = used.x, used.right
        self.top, self.bottom = used.y - 6, used.bottom  # with room for words above a box
        self.widest = max(widest, used.width)

    def inside(self, left: float, width: float) -> float:
        """Return the x nearest to `left` at which a label does not make the picture too wide."""
        least, most = self.right - self.widest, self.left + self.widest - width
        return max(least, min(left, most))


class Space:
    """The room in a picture that some shapes leave free. If it is too crowded, labels go above or below the picture."""

    def __init__(self, shapes: Iterable[Shape], bounds: Bounds):
        self.bounds = bounds
        self.obstacles = [obstacle for shape in shapes for obstacle in obstacles(shape)]

    @contextmanager
    def avoiding(self, area: Rect) -> Iterator[None]:
        """Keep the labels of a `with` block out of an area."""
        (obstacle,) = obstacles(area)
        self.obstacles.append(obstacle)
        yield
        self.obstacles.remove(obstacle)

    def place(self, forms: Forms, anchors: Points) -> list[Shape]:
        """Return the shapes of a label in a free spot near some points, in the one of its forms that gets nearest."""
        choice, dx, dy = self.claim([*map(extent, forms)], anchors)
        return moved(forms[choice], dx, dy)

    def place_near(self, forms: Forms, anchors: Points) -> list[Shape]:
        """Return a label as `place` does, or nothing if it would not be NEAR or would make the picture higher."""
        areas = [*map(extent, forms)]
        if any(self.good_spots(areas, anchors)):
            return self.place(forms, anchors)
        return []

    def number_spot(self, number: str, line: Points) -> Point:
        """Return where to write a number, in bold, next to the line of an arrow."""
        area = Rect(0, 2, text_width(number, True), DIGITS, "")
        _, x, y = self.claim([area], along(line))
        return x, y

    def claim(self, areas: Sequence[Rect], anchors: Points) -> Shift:
        """Take the nearest good spot for one of some areas or, if there is none, the nearest free one.

        Later labels keep away from it.
        """
        distances = chain(NEAR, count(NEAR[-1] + 6, 8))
        good = self.good_spots(areas, anchors)
        free = self.free_spots(areas, anchors, distances)
        choice, area = next(chain(good, free))
        self.obstacles += obstacles(area)
        self.bounds.left = min(self.bounds.left, area.x)
        self.bounds.right = max(self.bounds.right, area.right)
        before = areas[choice]
        return choice, area.x - before.x, area.y - before.y

    def good_spots(self, areas: Sequence[Rect], anchors: Points) -> Iterator[Spot]:
        """Yield the free spots that are NEAR, and leave the height of the picture as it is."""
        for choice, area in self.free_spots(areas, anchors, NEAR):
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
    """Yield the room that a shape takes."""
    if not isinstance(shape, Arrow):
        x, y = shape.x, shape.y
        yield Obstacle(x, y, x + shape.width, y + shape.height)
        return
    for line in pairwise(shape.points):
        xs, ys = zip(*line)
        yield Obstacle(min(xs), min(ys), max(xs), max(ys), line)
    _, head = shape.parts()
    xs, ys = zip(*head)
    left, top = min(xs) + 1, min(ys) + 1
    yield Obstacle(left, top, max(xs) - 1, max(ys) - 1)


def separates(line: tuple[Point, Point], corner: Point, opposite: Point) -> bool:
    """Return whether a line, if it had no ends, would pass between the corners of a rectangle."""
    (x, y), (end_x, end_y) = line
    dx, dy = end_x - x, end_y - y
    across = dy * (corner[0] - x), dy * (opposite[0] - x)
    down = dx * (corner[1] - y), dx * (opposite[1] - y)
    return min(across) < max(down) and min(down) < max(across)


def length(points: Points) -> float:
    """Return the length of the line of an arrow."""
    return fsum(dist(*line) for line in pairwise(points))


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


def sides(frame: Rect) -> list[Point]:
    """Return the middle of the right, the left and the lower side of a rectangle."""
    middle = frame.y + frame.height / 2
    below = frame.x + frame.width / 2, frame.bottom
    return [(frame.right, middle), (frame.x, middle), below]


def beside(frame: Rect) -> list[Point]:
    """Return points on the edges of a box: the middle of each, and then its corners."""
    top = frame.x + frame.width / 2, frame.y
    corners = product((frame.right, frame.x), (frame.y, frame.bottom))
    return [top, *sides(frame), *corners]

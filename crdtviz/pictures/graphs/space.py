"""Find a free spot for a label, as near as possible to what it describes."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import chain, count, pairwise, product
from math import dist
from typing import NamedTuple

from .shapes import Arrow, Point, Rect, Shape, extent, shifted, text_width

CLEARANCE = 2
NEAR = 3, 6, 10  # the distances at which a label plainly belongs to something
DIGITS = 10  # the height of a number, which has nothing below the line
# Where a label lies from a point, as (x, y): beside it, diagonally, above or below.
DIRECTIONS = (1, 0), (-1, 0), (1, 1), (-1, 1), (1, -1), (-1, -1), (0, -1), (0, 1)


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
        self.left, self.right = used.x, used.x + used.width
        self.top, self.bottom = used.y - 6, used.y + used.height  # for words above a box
        self.widest = max(widest, used.width)

    def has_room(self, top: float, height: float) -> bool:
        """Return whether a label leaves the height of the picture as it is."""
        return self.top <= top and top + height <= self.bottom

    def include(self, area: Obstacle) -> None:
        """Widen it for a label."""
        self.left, self.right = min(self.left, area.left), max(self.right, area.right)


class Space:
    """The room in a picture that some shapes leave free. If it is too crowded, labels go above or below the picture."""

    def __init__(self, shapes: Iterable[Shape], bounds: Bounds):
        self.bounds = bounds
        self.obstacles = [obstacle for shape in shapes for obstacle in obstacles(shape)]

    def place(self, forms: Sequence[list[Shape]], anchors: Sequence[Point], *, far: bool = True) -> list[Shape]:
        """Return the shapes of a label in a free spot near some points, in the one of its forms that gets nearest.

        far: whether it may be further away than NEAR, or make the picture higher. If not, the result can be empty.
        """
        areas = [extent(shapes) for shapes in forms]
        choice, corner = self.claim(areas, anchors, far=far)
        if not corner:
            return []
        dx, dy = corner[0] - areas[choice].x, corner[1] - areas[choice].y
        return [shifted(shape, dx, dy) for shape in forms[choice]]

    def number_spot(self, number: int, line: Sequence[Point]) -> Point:
        """Return where to write a number, in bold, next to the line of an arrow."""
        area = Rect(0, 0, text_width(str(number), True), DIGITS, "")
        _, corner = self.claim([area], along(line))
        assert corner
        return corner[0], corner[1] - 2

    def claim(self, areas: Sequence[Rect], anchors: Sequence[Point], *, far: bool = True) -> tuple[int, Point | None]:
        """Take the nearest free spot for one of some areas. Return its number, and the top left corner of the spot.

        At the same distance, earlier areas and earlier anchors are preferred.
        """
        too_high = None  # the nearest free spot that would make the picture higher
        distances = chain(NEAR, count(NEAR[-1] + 6, 8)) if far else NEAR
        for distance in distances:
            for choice, area in enumerate(areas):
                for left, top in self.around(area, anchors, distance):
                    spot = left, top, left + area.width, top + area.height
                    if not self.is_free(*spot):
                        continue
                    if distance > NEAR[-1] or self.bounds.has_room(top, area.height):
                        return self.take(choice, Obstacle(*spot))
                    too_high = too_high or (choice, Obstacle(*spot))
            if far and too_high and distance == NEAR[-1]:
                return self.take(*too_high)
        return 0, None

    def take(self, choice: int, spot: Obstacle) -> tuple[int, Point]:
        """Keep later labels away from a spot, and return the result of `claim`."""
        self.obstacles.append(spot)
        self.bounds.include(spot)
        return choice, (spot.left, spot.top)

    def around(self, area: Rect, anchors: Sequence[Point], distance: float) -> Iterator[Point]:
        """Yield the top left corners of the spots at a distance from some points, moved sideways into the bounds."""
        least = self.bounds.right - self.bounds.widest
        most = self.bounds.left + self.bounds.widest - area.width
        for x, y in anchors:
            wishes = x - area.width / 2, x + distance, x - distance - area.width
            tops = y - area.height / 2, y + distance, y - distance - area.height
            lefts = [max(least, min(left, most)) for left in wishes]
            for way_x, way_y in DIRECTIONS:
                yield lefts[way_x], tops[way_y]

    def is_free(self, left: float, top: float, right: float, bottom: float) -> bool:
        """Return whether a rectangle keeps clear of all obstacles."""
        left, top = left - CLEARANCE, top - CLEARANCE
        right, bottom = right + CLEARANCE, bottom + CLEARANCE
        for index, other in enumerate(self.obstacles):
            if other.top >= bottom or other.bottom <= top or other.left >= right or other.right <= left:
                continue
            if not other.line or separates(other.line, left, top, right, bottom):
                if index:
                    self.obstacles.insert(0, self.obstacles.pop(index))  # it will probably block the next spot too
                return False
        return True


def obstacles(shape: Shape) -> Iterator[Obstacle]:
    """Yield the room that a shape takes."""
    if not isinstance(shape, Arrow):
        yield Obstacle(shape.x, shape.y, shape.x + shape.width, shape.y + shape.height)
        return
    for line in pairwise(shape.points):
        xs, ys = zip(*line)
        yield Obstacle(min(xs), min(ys), max(xs), max(ys), line)
    xs, ys = zip(*shape.parts()[1])
    yield Obstacle(min(xs) + 1, min(ys) + 1, max(xs) - 1, max(ys) - 1)


def separates(line: tuple[Point, Point], left: float, top: float, right: float, bottom: float) -> bool:
    """Return whether a line, if it had no ends, would pass between the corners of a rectangle."""
    (x, y), (end_x, end_y) = line
    dx, dy = end_x - x, end_y - y
    across = dy * (left - x), dy * (right - x)
    down = dx * (top - y), dx * (bottom - y)
    return min(across) < max(down) and min(down) < max(across)


def along(points: Sequence[Point]) -> list[Point]:
    """Return some points on the line of an arrow, from its middle outwards."""
    lengths = [dist(*line) for line in pairwise(points)]
    found: list[Point] = []
    for share in (0.5, 0.35, 0.65, 0.2, 0.8):
        rest = share * sum(lengths)
        index = 0
        while rest > lengths[index]:
            rest -= lengths[index]
            index += 1
        (x, y), (end_x, end_y) = points[index : index + 2]
        part = rest / lengths[index]
        found.append((round(x + part * (end_x - x)), round(y + part * (end_y - y))))
    return found


def sides(frame: Rect) -> list[Point]:
    """Return the middle of the right and of the left side of a rectangle."""
    middle = frame.y + frame.height / 2
    return [(frame.x + frame.width, middle), (frame.x, middle)]


def beside(frame: Rect) -> list[Point]:
    """Return points on the edges of a box: the middle of each, and then its corners."""
    left, top, width, height = frame[:4]
    middle, right, bottom = left + width / 2, left + width, top + height
    corners = product((right, left), (top, bottom))
    return [(middle, top), *sides(frame), (middle, bottom), *corners]

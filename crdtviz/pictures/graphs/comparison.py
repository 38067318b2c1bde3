"""The merge graphs of several versions on one grid: where their boxes, arrows and step numbers are."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace
from math import ceil, floor, inf

from ..primitives.shapes import LEADING, Arrow, Rect, Shape, extent
from .column import Column, Track
from .drawing import Drawing, Positions
from .focus import focus_on
from .grid import Grid
from .labels import add_labels
from .layout import ROOM, Edge, Layout, Slot
from .model import StateGraph
from .space import Bounds, Space, length

MARGIN = 1  # for the width of lines
_FOR_WORDS = 8  # in a figure, arrows are longer by this much, and a graph may be wider by this much
_MOST_LAYOUTS = 4  # nearly all graphs need only one
_TracksByTrack = dict[Track, set[Track]]


class Comparison:
    """The `drawings` of some graphs of one schedule.

    Each drawing is inside the same rectangle, which has the corner (`x`, `y`), a `width` and a `height`.

    explain: whether to mark the step at fault, and to show what is stored.
    is_figure: whether to draw only the last step. Each of its arrows then gets words, if there is room for them.
    step: for a figure, the step to draw, with the states that it involves. It is then the last step of each drawing.
    """

    def __init__(
        self,
        graphs: Sequence[StateGraph],
        explain: bool = True,
        *,
        is_figure: bool = False,
        step: int | None = None,
    ):
        focus = focus_on(graphs, step) if step else None
        by_version = {graph.trace.version: graph for graph in graphs}
        first = graphs[0].trace
        fixed = by_version.get(first.family.fixed) or StateGraph(first.twin)
        columns = [Column(graph, fixed, explain, focus, is_figure=is_figure) for graph in graphs]
        drawn, missed = {}, {}
        for column in sorted(columns, key=lambda column: column.graph is not fixed):
            graph = column.graph
            drawn[graph] = column.states
            missed[graph] = [miss.right for miss in column.misses.values()]
        self.grid = Grid(drawn, missed)
        self._for_words = _FOR_WORDS if is_figure else 0
        self._spare = [self._for_words] * len(self.grid.rows)  # by place
        for _ in range(_MOST_LAYOUTS):
            positions = self._draw(columns)
            if not positions.bounds.too_short:
                break
            self._lengthen_arrows(positions)
        whole = extent(shape for drawing in self.drawings for shape in drawing.taken(drawing.steps))
        edges = whole.x, whole.y, whole.right, whole.bottom
        left, top, right, bottom = (round(edge, 3) for edge in edges)  # a rounding error must not add a pixel
        self.x, self.y = floor(left) - MARGIN, floor(top) - MARGIN
        self.width = ceil(right) + MARGIN - self.x
        self.height = ceil(bottom) + MARGIN - self.y

    def _draw(self, columns: Sequence[Column]) -> Positions:
        """Make the `drawings`, with their labels."""
        self.drawings = [Drawing(column, self.grid) for column in columns]
        positions = self.positions()
        for drawing in self.drawings:
            drawing.draw(positions)
        add_labels(self.drawings)
        return positions

    def _lengthen_arrows(self, positions: Positions) -> None:
        """Make each arrow that was too short for its number one line of text longer in the next layout."""
        places = set()
        for (start, end, _), line in positions.lines.items():
            if line in positions.bounds.too_short:
                places.add(min(start, end, key=lambda place: self.grid.rows[place]))
        for place in places:
            self._spare[place] += LEADING

    def positions(self) -> Positions:
        """Place all that any version draws in any step."""
        edges = self.edges()
        boxes = [self.box(place) for place in range(len(self.grid.rows))]
        linked = {place for track in edges for place in (track.start, track.end)}
        for place, box in enumerate(boxes):
            if place not in linked:  # no arrow should have to go around it
                box.rank = inf
        layout = Layout(boxes, list(edges.values()))
        lines = {track: tuple(line) for track, line in zip(edges, layout.lines)}
        token_rooms = [layout.token_room(place) for place in range(len(boxes))]
        shapes: list[Shape] = [*layout.frames, *token_rooms]
        arrows = {track: Arrow(line, "") for track, line in lines.items()}
        bounds = Bounds(extent([*shapes, *arrows.values()]), ROOM + self._for_words)
        numbers = self._number_spots(shapes, arrows, bounds)
        return Positions(layout.frames, token_rooms, lines, numbers, bounds)

    def _number_spots(
        self,
        boxes: list[Shape],
        arrows: dict[Track, Arrow],
        bounds: Bounds,
    ) -> dict[Track, Rect]:
        """Find a spot for the number of each track, among the arrows and numbers that are ever drawn with it."""
        spots: dict[Track, Rect] = {}
        widest, drawn_with = self._numbered_tracks()
        shortest_first = sorted(widest, key=lambda track: length(arrows[track].points))  # they have the least choice
        for track in shortest_first:
            shapes = boxes.copy()
            for other in drawn_with[track]:
                shapes.append(arrows[other])
                if spot := spots.get(other):
                    shapes.append(spot._replace(x=spot.x - 4, width=spot.width + 8))  # or 4 and 1 would be read as 41
            space = Space(shapes, bounds)
            spots[track] = space.number_spot(widest[track], arrows[track].points)
        return spots

    def _numbered_tracks(self) -> tuple[dict[Track, Rect], _TracksByTrack]:
        """For each track on which a step number stays, return the most room for it, and the tracks drawn meanwhile."""
        widest: dict[Track, Rect] = {}
        drawn_with: _TracksByTrack = defaultdict(set)
        for drawing in self.drawings:
            for links in drawing.links:
                tracks = {link.track for link in links}
                for track, style, move in links:
                    if style == "past":
                        room = drawing.number_room(move)
                        if track not in widest or room.width > widest[track].width:
                            widest[track] = room
                        drawn_with[track] |= tracks
        return widest, drawn_with

    def edges(self) -> dict[Track, Edge]:
        """Return an edge for each track that has an arrow at any time. One that never stays has little weight."""
        versions: dict[Track, set[int]] = {}
        lasting = set()
        for version, drawing in enumerate(self.drawings):
            for link in drawing.all_links:
                versions.setdefault(link.track, set()).add(version)
                if link.style != "now" or link.move in drawing.column.lasting:
                    lasting.add(link.track)
        edges = {}
        for track, drawn_by in versions.items():
            weight = 1 if track in lasting else 0.01
            edges[track] = Edge(track.start, track.end, weight, frozenset(drawn_by))
        return edges

    def box(self, place: int) -> Slot:
        """Return the room that a place needs in the version that needs most."""
        needs = [need for drawing in self.drawings if (need := drawing.box(place))]
        return replace(
            needs[0],
            width=max(need.width for need in needs),
            height=max(need.height for need in needs),
            tokens=max(need.tokens for need in needs),
            headroom=max(need.headroom for need in needs),
            spare=self._spare[place],
        )

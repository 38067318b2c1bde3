"""The merge graph of one version as shapes, after each step. Boxes and arrows never move; only the tokens do."""

from collections.abc import Iterable, Iterator, Sequence
from functools import lru_cache
from importlib.util import find_spec
from itertools import chain
from typing import NamedTuple

from ...types.roles import gone
from ..primitives.colours import replica_colours
from ..primitives.shapes import LEADING, Arrow, Point, Rect, Shape, Text, badge, extent, moved
from ..primitives.widths import text_width
from .boxes import Content
from .column import Column, Link, Track
from .grid import Grid
from .layout import DOT, GAP, Slot
from .model import Move, StateGraph
from .space import Bounds, digits
from .tokens import Token, halves, placed, token_of, tokens_width

MOST_STATES, MOST_STEPS = 20, 30
PAD = 4  # around the text of a box
HEADROOM = 8  # where labels are crowded: above the start, a missed state, the end of a purge, and a loop

content_of = lru_cache(Content)  # most boxes are the same in all versions


class Positions(NamedTuple):
    """Where things are in all versions: by place of the grid, and by track."""

    frames: list[Rect]
    token_rooms: list[Rect]
    lines: dict[Track, tuple[Point, ...]]
    numbers: dict[Track, Rect]
    bounds: Bounds


def why_not_drawn(graphs: Sequence[StateGraph]) -> str:
    """Return a message if the graphs of a schedule cannot be drawn or would be too large to read, or else ""."""
    if not find_spec("networkx"):  # after an installation without dependencies
        return "The merge graph needs networkx, which is missing: run `pip install networkx`."
    states = max(len(graph.states) for graph in graphs)
    steps = len(graphs[0].trace)
    if states > MOST_STATES:
        size = f"{states} states, and the limit is {MOST_STATES}"
    elif steps > MOST_STEPS:
        size = f"{steps} steps, and the limit is {MOST_STEPS}"
    else:
        return ""
    return f"The merge graph is too large to read ({size}): shorten the schedule, for example with shrink."


class Drawing:
    """The picture of a column. It first says what room it needs. After `draw`, it has for each step:

    shapes: its arrows, their numbers and the frames of its boxes, to which `labels` adds words.
    tokens: the marker of each replica.
    """

    def __init__(self, column: Column, grid: Grid):
        self.column, self.grid = column, grid
        self.graph, self.captions = column.graph, column.captions
        self.colours = replica_colours(self.graph.trace.replicas)
        self.steps = range(len(self.captions))
        self.links = [column.links(k, grid) for k in self.steps]
        self.all_links = list(dict.fromkeys(chain(*self.links)))
        self.places = {state: grid.places[self.graph, state] for state in column.states}
        self.names = [self.names_by_place(k) for k in self.steps]
        misses = column.misses.values()
        self.contents: dict[int, Content] = {}  # by place
        for state, place in self.places.items():
            wrong = tuple(tuple(miss.wrong_fields) for miss in misses if miss.move.end == state)
            self.contents[place] = content_of(column.rows[state], outlined=wrong)
        self.missed: dict[int, Content] = {}  # by place
        for miss in misses:
            missing = tuple(tuple(other.missing_fields) for other in misses if other.right == miss.right)
            place = grid.places[miss.right]
            self.missed[place] = content_of(column.missed_rows(miss), outlined=missing)
        self.dot = next(filter(grid.is_empty_start, self.contents), None)
        self.inside: dict[int, list[Shape]] = {}  # the contents where they are drawn
        self.shapes: list[list[Shape]] = []

    def names_by_place(self, k: int) -> dict[int, dict[str, Token]]:
        """Return the replicas in each place after k steps, with their tokens at (0, 0)."""
        trace = self.graph.trace
        wrong = trace.wrong(k)
        names: dict[int, dict[str, Token]] = {}
        visible = self.column.visible(k)
        for name, state in self.graph.places[k].items():
            if state not in visible:
                continue
            has_left = gone(trace.worlds[k][name])
            token = token_of(name, self.colours[name], is_wrong=name in wrong, has_left=has_left)
            names.setdefault(self.places[state], {})[name] = token
        return names

    def box(self, place: int) -> Slot | None:
        """Return the room that this version needs in a place, if it ever draws there."""
        contents = [table[place] for table in (self.contents, self.missed) if place in table]
        if not contents:
            return None
        row = self.grid.rows[place]
        occupied = [names[place] for names in self.names if place in names]
        together = [list(tokens.values()) for tokens in occupied]
        if place == self.dot:
            widths = [tokens_width(half) for tokens in together for half in halves(tokens)]
            widest_half = max(widths, default=0)
            return Slot(row, 0, DOT, DOT, widest_half, HEADROOM, is_dot=True)
        width = max(content.width for content in contents) + 2 * PAD
        height = max(content.height for content in contents) + PAD + 2
        is_crowded = place in self.missed or self.is_entered_from_above(place) or self._has_enclosed_loop(place)
        headroom = HEADROOM if is_crowded else 0
        tokens = max(map(tokens_width, together), default=0)
        return Slot(row, self.grid.rank(place), width, height, tokens, headroom)

    def is_entered_from_above(self, place: int) -> bool:
        """Return whether an arrow leads down to a place."""
        rows = self.grid.rows
        starts = [link.track.start for link in self.all_links if link.track.end == place]
        return any(rows[start] > rows[place] for start in starts)

    def _has_enclosed_loop(self, place: int) -> bool:
        """Return whether a place has a faulty loop next to another arrow. The loop's number then needs room above."""
        links = [link for link in self.all_links if link.track.start == place]
        has_loop = any(link.style == "fault" and link.track.end == place for link in links)
        return has_loop and any(link.style in ("past", "now") and link.track.end != place for link in links)

    def draw(self, positions: Positions) -> None:
        """Find the shapes and the tokens after each step."""
        self.positions = positions
        self.tokens = [self.tokens_after(k) for k in self.steps]
        for place, content in self.contents.items():
            self.inside[place] = centred(positions.frames[place], content, content.shapes)
        for k in self.steps:
            self.shapes.append([*self.arrows(k), *self.frames(k)])

    def picture(self, k: int) -> list[Shape]:
        """Return all that is drawn after k steps except the tokens, from back to front."""
        return [*self.shapes[k], *self.box_contents(k)]

    def outline(self) -> Iterator[Shape]:
        """Yield the finished graph without marks. Each box shows only the number of the step that will reach it."""
        last = self.steps[-1]
        for link in self.links[last]:
            if link.style != "missed":
                yield Arrow(self.positions.lines[link.track], "dotted" if link.style == "dotted" else "")
        for state in self.column.visible(last):
            frame = self.frame(state)
            yield frame._replace(style="")
            if step := self.graph.states[state].step:
                yield _step_label(step, frame)

    def frame(self, state: int) -> Rect:
        """Return the frame of a state."""
        return self.positions.frames[self.places[state]]

    def taken(self, steps: Iterable[int]) -> list[Shape]:
        """Return what takes room after any of some steps: the shapes and the tokens, each only once."""
        shapes: list[Shape] = []
        for k in steps:
            shapes += self.shapes[k]
            shapes += [token.rect for token in self.tokens[k].values()]
        return list(dict.fromkeys(shapes))

    def tokens_after(self, k: int) -> dict[str, Token]:
        """Return the token of each replica after k steps: on top of its box, or on both sides of the dot."""
        tokens = {}
        for place, by_name in self.names[k].items():
            room, frame = self.positions.token_rooms[place], self.positions.frames[place]
            together = list(by_name.values())
            left_half, _ = halves(together)
            if place == self.dot:
                x = frame.x - GAP - tokens_width(left_half)
            else:
                x = room.x + (room.width - tokens_width(together)) / 2
            for index, (name, token) in enumerate(by_name.items()):
                if place == self.dot and index == len(left_half):
                    x = frame.x + DOT + GAP
                tokens[name] = placed(token, x, room.y)
                x += tokens_width([token])
        return {name: tokens[name] for name in self.colours if name in tokens}

    def arrow(self, link: Link) -> Arrow:
        """Return the arrow of a link."""
        colour = self.colours[link.move.replica] if link.style in ("past", "now") else ""
        style = link.style
        if style == "now" and self.column.is_figure and not self.column.focus:  # no step of a whole run stands out
            style = "past"
        return Arrow(self.positions.lines[link.track], style, colour)

    def number(self, move: Move) -> list[Shape]:
        """Return the step number of a move, at (0, 0). That of a step at fault has its sign."""
        if move.step in self.column.blamed:
            return marked_number("!", move.step)
        colour = self.colours[move.replica]
        return [Text(0, 0, str(move.step), "bold own", colour, anchor=0.5)]

    def number_room(self, move: Move) -> Rect:
        """Return the room that the number of a move needs."""
        if move.step in self.column.blamed:
            return extent(self.number(move))
        return digits(str(move.step))

    def number_in(self, spot: Rect, move: Move) -> list[Shape]:
        """Return the number of a move in the middle of a spot. On an arrow, the spot is drawn too, to hide the line."""
        dx = spot.x + (spot.width - self.number_room(move).width) / 2
        dy = spot.y + (spot.height - LEADING) / 2
        number = moved(self.number(move), dx, dy)
        return [spot, *number] if spot.style else number

    def arrows(self, k: int) -> Iterator[Shape]:
        """Yield the arrows after k steps, with the numbers of earlier steps."""
        for link in self.links[k]:
            yield self.arrow(link)
        for link in self.links[k]:
            if link.style == "past":
                yield from self.number_in(self.positions.numbers[link.track], link.move)

    def numbered_steps(self, k: int) -> set[int]:
        """Return the steps whose numbers can be in the picture after k steps. Parallel moves share an arrow."""
        drawn = [link.move for link in self.links[k] if link.style != "dotted"]
        steps = {move.step for move in drawn}
        for move in self.column.lasting:
            if move.step < k and any(map(move.is_parallel_to, drawn)):
                steps.add(move.step)
        return steps

    def reached(self, k: int) -> list[int]:
        """Return the places of the states that are drawn after k steps."""
        return [self.places[state] for state in self.column.visible(k)]

    def right_place(self, k: int) -> int | None:
        """Return the place in which the fault that is marked after k steps should have ended, if it ended elsewhere."""
        miss = self.column.miss(k)
        if not miss:
            return None
        place = self.grid.places[miss.right]
        return None if place == self.places[miss.move.end] else place

    def dashed_place(self, k: int) -> int | None:
        """Return the same place, unless a replica has reached it after k steps."""
        place = self.right_place(k)
        return None if place in self.reached(k) else place

    def frames(self, k: int) -> Iterator[Rect]:
        """Yield the frames of the boxes after k steps. The right place and the boxes that hold a replica stand out."""
        right = self.right_place(k)
        for place in self.reached(k):
            if place == right:
                style = "state goal"
            elif place in self.names[k]:
                style = "state held"
            else:
                style = "state"
            yield self.positions.frames[place]._replace(style=style)
        if (dashed := self.dashed_place(k)) is not None:
            yield self.positions.frames[dashed]._replace(style="missed")

    def box_contents(self, k: int) -> Iterator[Shape]:
        """Yield what is in the boxes after k steps, and a frame around the fields that the fault got wrong."""
        for place in self.reached(k):
            if place != self.dot:
                yield from self.inside[place]
        miss = self.column.miss(k)
        if not miss:
            return
        landing = self.places[miss.move.end]
        if landing != self.dot:
            frame, content = self.positions.frames[landing], self.contents[landing]
            yield from centred(frame, content, content.outlines(miss.wrong_fields, "wrong"))
        if (dashed := self.dashed_place(k)) is not None:
            frame, content = self.positions.frames[dashed], self.missed[dashed]
            yield from centred(frame, content, content.shapes)
            yield from centred(frame, content, content.outlines(miss.missing_fields, "lacking"))


def marked_number(sign: str, step: int) -> list[Shape]:
    """Return the number of a step with a sign. That comes first, because "2!" would be read as a factorial."""
    return badge(f"{sign}\xa0{step}", pad=1.5)  # a wider one would not fit between two boxes


def _step_label(step: int, frame: Rect) -> Text:
    """Return the number of a step in the middle of a frame, with the word "step" if there is room."""
    text = f"step {step}"
    if text_width(text) + PAD > frame.width:
        text = str(step)
    y = frame.y + (frame.height - LEADING) / 2
    return Text(0, y, text, "quiet").centred(frame.x + frame.width / 2)


def centred(frame: Rect, content: Content, shapes: Iterable[Shape]) -> list[Shape]:
    """Return shapes that belong to a content, moved so that the content is in the middle of a frame."""
    dx = frame.x + (frame.width - content.width) / 2
    dy = frame.y + (frame.height - content.height) / 2 + 0.5
    return moved(shapes, dx, dy)

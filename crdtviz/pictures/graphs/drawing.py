"""The merge graph of one version as shapes, after each step. Boxes and arrows never move; only the tokens do."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ...base.words import printable, shown
from ...types.roles import gone
from ..colours import replica_colours
from .captions import captions, label
from .layout import Layout, Route
from .model import Move, StateGraph
from .shapes import LEADING, Arrow, Rect, Shape, Size, Text, text_width, wrap

MOST_STATES, MOST_STEPS = 20, 30
MOST_LINES = 12  # of what a box shows, and of what it stores
BOX_TEXT, LABEL_TEXT, LEVEL_TEXT = 195, 190, 64  # widths at which text wraps; the last, between two boxes
PAD = 5
FAULT = "!\xa0\xa0"  # in front of the label of a step at fault, as on the timeline
DEPARTED = "#777777"  # the colour of a replica that has left


class Token(NamedTuple):
    """The marker of a replica, in the box of its state."""

    rect: Rect
    text: Text


def too_large(graphs: Sequence[StateGraph]) -> str:
    """Return a message if the graphs of a schedule would be too large to read, or else ""."""
    states, steps = max(len(graph.states) for graph in graphs), len(graphs[0].trace)
    if states > MOST_STATES:
        size = f"{states} states, and the limit is {MOST_STATES}"
    elif steps > MOST_STEPS:
        size = f"{steps} steps, and the limit is {MOST_STEPS}"
    else:
        return ""
    return f"The merge graph is too large to read ({size}): shorten the schedule, for example with shrink."


class Drawing:
    """The picture of a merge graph, with its `captions` after each step.

    explain: whether to mark the step at fault, and to show what is stored.
    """

    def __init__(self, graph: StateGraph, explain: bool = True):
        self.graph, self.captions = graph, captions(graph, explain)
        names = graph.trace.replicas
        self.colours = replica_colours(names)
        self.blamed: dict[int, int] = {}  # step at fault -> the step from which it is marked
        for k, caption in enumerate(self.captions):
            self.blamed.setdefault(caption.step, k)
        self.edges: dict[tuple[int, int], list[Move]] = {}
        for move in sorted(graph.moves + graph.inputs):
            self.edges.setdefault((move.start, move.end), []).append(move)
        self.labels = {move: self.label_lines(move) for move in graph.moves}
        self.texts = [box_lines(state.shows, state.stores if explain else []) for state in graph.states]
        self.names = [{name: self.token_text(k, name) for name in names} for k in range(len(graph.places))]
        boxes = [(graph.rows[n], self.box_size(n), names.index(one.replica)) for n, one in enumerate(graph.states)]
        arrows = [(*ends, self.label_size(moves), names.index(moves[0].replica)) for ends, moves in self.edges.items()]
        self.layout = Layout(boxes, arrows)
        self.width, self.height = round(self.layout.width), round(self.layout.height)
        self.frames = [
            Rect(box.x - box.width / 2, box.y - box.height / 2, box.width, box.height, "state")
            for box in self.layout.boxes
        ]
        self.contents = [[*self.box_texts(number)] for number in range(len(graph.states))]

    def label_lines(self, move: Move) -> list[str]:
        """Return the label of a move in lines."""
        text, rows = label(self.graph, move), self.graph.rows
        if move.step in self.blamed:
            text = FAULT + text
        if rows[move.end] < rows[move.start]:  # such an arrow needs room next to those that go up
            return wrap(text, LABEL_TEXT * 0.6)
        level = move.start != move.end and rows[move.start] == rows[move.end]
        return wrap(text, LEVEL_TEXT if level else LABEL_TEXT)

    def label_size(self, moves: list[Move]) -> Size:
        """Return the room for the labels of an arrow."""
        labels = [self.labels[move] for move in moves if move in self.labels]
        width = max((text_width(line) + 2 * PAD for lines in labels for line in lines), default=0)
        return width, sum(len(lines) * LEADING + 2 for lines in labels)

    def token_text(self, k: int, name: str) -> str:
        """Return the text of a replica's token after k steps."""
        text = printable(name if len(name) <= 14 else f"{name[:6]}…{name[-7:]}")
        if name in self.graph.trace.wrong(k):
            return f"{text} ✗"
        return f"{text} (left)" if gone(self.graph.trace.worlds[k][name]) else text

    def box_size(self, number: int) -> Size:
        """Return the size of a box. Its first line has room for all tokens that are ever there together."""
        tokens = max(
            sum(token_width(names[name]) + 2 for name, place in places.items() if place == number)
            for names, places in zip(self.names, self.graph.places)
        )
        widths = [text_width(line, bold) for line, bold in self.texts[number]]
        return max(widths[0] + tokens + 1, *widths) + 2 * PAD, len(widths) * LEADING + 7

    def box_texts(self, number: int) -> Iterator[Text]:
        """Yield the lines in a box."""
        frame = self.frames[number]
        for row, (line, bold) in enumerate(self.texts[number]):
            top = frame.y + row * LEADING + (5 if row else 3)  # below the tokens
            yield Text(frame.x + PAD, top, line, "bold" if bold else "")

    def shapes(self, k: int, stepping: bool = False) -> Iterator[Shape]:
        """Yield the graph after k steps, from back to front, without tokens. With `stepping`, step k stands out."""
        for moves, route in zip(self.edges.values(), self.layout.routes):
            if moves[0].step <= k:
                yield from self.arrow(moves, route, k, stepping)
        places = self.graph.places[k]
        wrong = [places[name] for name in self.graph.trace.wrong(k)]
        for number, (state, frame) in enumerate(zip(self.graph.states, self.frames)):
            if state.step > k:
                yield frame._replace(style="later")
                continue
            if number in places.values():
                frame = frame._replace(style="state wrong" if number in wrong else "state held")
            yield frame
            yield from self.contents[number]

    def arrow(self, moves: list[Move], route: Route, k: int, stepping: bool) -> Iterator[Shape]:
        """Yield an arrow after k steps, and a label for each step that has taken it. It is dotted until one has."""
        taken = [move for move in moves if move.step <= k and move in self.labels]
        faulty = [move for move in taken if self.blamed.get(move.step, k + 1) <= k]
        colours = {self.colours[move.replica] for move in taken}
        style = "fault" if faulty else ""
        if not taken:
            style = "dotted"
        elif stepping and taken[-1].step == k:
            style += " now"
        yield Arrow(tuple(route.points), style, colours.pop() if len(colours) == 1 else "")
        width, height = self.label_size(moves)[0], self.label_size(taken)[1]
        x, y = route.label.x, route.label.y - height / 2
        for move in taken:
            lines, style = self.labels[move], "label now" if stepping and move.step == k else "label"
            if move in faulty:
                style = "label fault"
            else:
                lines = [lines[0].removeprefix(FAULT), *lines[1:]]
            yield Rect(x - width / 2, y, width, len(lines) * LEADING + 1, style, self.colours[move.replica])
            for line in lines:
                yield Text(x - text_width(line) / 2, y, line, "light" if move in faulty else "")
                y += LEADING
            y += 2

    def tokens(self, k: int) -> dict[str, Token]:
        """Return the token of each replica after k steps, in the top right corner of its box."""
        tokens, edges = {}, [frame.x + frame.width - 1 for frame in self.frames]
        for name, place in reversed(self.graph.places[k].items()):
            text, y = self.names[k][name], self.frames[place].y + 3
            edges[place] -= token_width(text) + 2
            colour = DEPARTED if gone(self.graph.trace.worlds[k][name]) else self.colours[name]
            rect = Rect(edges[place], y, token_width(text), LEADING + 1, "token", colour)
            tokens[name] = Token(rect, Text(rect.x + PAD, y, text, "bold light"))
        return tokens


def token_width(text: str) -> int:
    """Return the width of a token."""
    return text_width(text, True) + 2 * PAD


def box_lines(shows: list, stores: list[str]) -> list[tuple[str, bool]]:
    """Return the lines in the box of a state as (text, bold): what it shows, in bold, then what it stores."""
    found = []
    for texts, bold in (([shown(shows)], True), (stores, False)):
        lines = [line for text in texts for line in wrap(text, BOX_TEXT)]
        if len(lines) > MOST_LINES:
            lines[MOST_LINES - 1 :] = [f"… and {len(lines) - MOST_LINES + 1} more lines"]
        found += [(line, bold) for line in lines]
    return found or [("", True)]

"""What the graph of one version shows after each step: its boxes, its arrows and its fault, but not where they are."""

from collections.abc import Iterator, Sequence
from functools import cached_property
from typing import NamedTuple

from ...runs.diagnosis import blamed_steps
from ...types.notation import ZONES, Position, Rows, detail, differing
from ..primitives.shapes import shortened
from .boxes import FrozenRows, plain_rows, shown_rows, stored_rows
from .captions import Caption, caption_after, captions, step_caption
from .focus import Focus
from .grid import Grid, Node, alike, comparable
from .model import Move, StateGraph


class Track(NamedTuple):
    """The way from one place of the grid to another. Arrows that must not cover each other have different lanes."""

    start: int
    end: int
    lane: int = 0


class Link(NamedTuple):
    """An arrow: its track, its style as in `Arrow`, and the move that it stands for."""

    track: Track
    style: str
    move: Move


class Miss(NamedTuple):
    """A move of a step at fault that does not end where it does in the fixed version.

    right: the state of the fixed version in which it should end.
    wrong_fields: the wrong fields of the state in which it does end. A state of the fixed run has none.
    missing_fields: the fields of the right state that it lacks. If there are any, no field counts as wrong.
    """

    move: Move
    right: Node
    wrong_fields: Sequence[Position]
    missing_fields: Sequence[Position]


class Column:
    """The graph of one version, with its `captions` after each step, and its `faults` and `misses` by step.

    A fault is the `marked_move` of a step at fault or, if no cause is known, of one in which a screen turns wrong.

    fixed: the graph of the fixed version.
    explain: whether to mark the step at fault, and to show what is stored.
    is_figure: whether to show only the picture after the last step. After all other steps, the graph is empty.
    focus: for a figure, the step to show instead, with only the states that it involves.
    """

    def __init__(
        self,
        graph: StateGraph,
        fixed: StateGraph,
        explain: bool,
        focus: Focus | None = None,
        *,
        is_figure: bool = False,
    ):
        self.graph, self.explain, self.focus = graph, explain, focus
        self.is_figure = is_figure
        self.states = focus.states(graph) if focus else list(graph.numbers)  # all that are ever drawn
        last = focus.step if focus else len(graph.trace)
        self.steps = range(last if is_figure else 0, last + 1)  # after which it is drawn
        if is_figure:
            caption = step_caption(graph, last) if focus else caption_after(graph, last, explain)
            self.captions = [Caption("good", "")] * last + [caption]
        else:
            self.captions = captions(graph, explain)
        self.blamed = blamed_steps(graph.trace) if explain and not focus else set()  # as on the timeline
        self.blamed_moves = [marked_move(graph, step) for step in sorted(self.blamed)]
        self.lasting = lasting_moves(graph)
        if not graph.exact:  # a stored state of the fixed version can stand for several sets of updates
            fixed = StateGraph(fixed.trace, exact=False)
        marked = [caption.step for caption in self.captions if caption.step]
        self.faults = {step: marked_move(graph, step) for step in marked}
        self.misses: dict[int, Miss] = {}
        for step in self.faults:
            if miss := find_miss(graph, fixed, step):
                self.misses[step] = miss

    def visible(self, k: int) -> list[int]:
        """Return the states that are drawn after k steps."""
        if k not in self.steps:
            return []
        return [state for state in self.states if self.graph.states[state].step <= k]

    def fault(self, k: int) -> Move | None:
        """Return the one fault that is marked after k steps."""
        return self.faults.get(self.captions[k].step)

    def miss(self, k: int) -> Miss | None:
        """Return what that fault has missed, if anything."""
        return self.misses.get(self.captions[k].step)

    def sign(self, step: int) -> str:
        """Return the sign of a marked step: "!" if it is at fault, or "✗" if a screen only turns wrong in it."""
        return "!" if step in blamed_steps(self.graph.trace) else "✗"

    @cached_property
    def rows(self) -> dict[int, FrozenRows]:
        """The rows in the box of each state."""
        rows_of = stored_rows if self.explain else plain_rows
        boxes = {}
        for state in self.states:
            rows = rows_of(self.graph, state)
            boxes[state] = tuple(map(tuple, rows))
        return boxes

    def missed_rows(self, miss: Miss) -> FrozenRows:
        """Return the rows of a state that a replica missed, without data that this version could not have stored."""
        if comparable(self.graph) or not self.graph.exact:
            return tuple(map(tuple, stored_rows(*miss.right)))
        (items,) = shown_rows(*miss.right)
        notation = self.graph.notation
        is_rule_at_fault = any(self.graph.trace.violations[: miss.move.step + 1])
        if notation and notation.withheld and is_rule_at_fault:
            items.append(detail(notation.withheld))
        return (tuple(items),)

    def directions(self, k: int) -> str:
        """Return the words at a missed state after k steps. By then, the replica may be there, or belong elsewhere."""
        miss = self.misses[self.captions[k].step]
        step, name, _, _ = miss.move
        belongs_there = miss.right.graph.places[k][name] == miss.right.state
        now = Node(self.graph, self.graph.places[k][name])
        arrived = k > step and alike(now, miss.right)
        if belongs_there and not arrived:
            return f"{shortened(name, 15)} should be here"
        return f"step {step} should end here"

    def links(self, k: int, grid: Grid) -> list[Link]:
        """Return the arrows after k steps, from back to front."""
        if k not in self.steps:
            return []
        fault = self.fault(k)
        moves = [move for move in self.lasting if move.step < k]
        moves += self.graph.changes_in(k)
        if fault:
            moves.append(fault)
        for move in self.blamed_moves:  # each needs an arrow for its number, but can share one
            if move.step <= k and not any(map(move.is_parallel_to, moves)):
                moves.append(move)
        visible = self.visible(k)
        moves = within(moves, visible)
        solid: dict[Track, Link] = {}  # the arrow of the current step replaces an earlier one on its track
        for move in moves:
            if move != fault:
                track = self.track(move, grid)
                solid[track] = Link(track, "now" if move.step == k else "past", move)
        marked = [*self.fault_links(fault, grid)] if fault else []
        taken = {*solid, *(link.track for link in marked)}
        steps = {move.step for move in moves}
        dotted: dict[Track, Link] = {}
        for move in within(self.graph.inputs, visible):
            if move.step in steps:
                track = self.track(move, grid)
                if track not in taken:
                    dotted[track] = Link(track, "dotted", move)
        return [*dotted.values(), *solid.values(), *marked]

    def fault_links(self, fault: Move, grid: Grid) -> Iterator[Link]:
        """Yield the arrow that a replica should have taken, and that of the fault."""
        faulty = self.track(fault, grid)
        moves = within(self.graph.moves, self.states)
        others = {self.track(move, grid) for move in moves if move != fault}
        if miss := self.misses.get(fault.step):
            start, end, _ = self.track(miss.move, grid)
            right = Track(start, grid.places[miss.right])
            if right.end not in (start, end):
                lane = 2 if right in others or right == faulty else 0
                yield Link(right._replace(lane=lane), "missed", miss.move)
        lane = 1 if faulty in others and faulty.start != faulty.end else 0
        yield Link(faulty._replace(lane=lane), "fault", fault)

    def track(self, move: Move, grid: Grid) -> Track:
        """Return the track of a move."""
        start = grid.places[self.graph, move.start]
        return Track(start, grid.places[self.graph, move.end])


def within(moves: list[Move], states: list[int]) -> list[Move]:
    """Return the moves that start and end in some states."""
    return [move for move in moves if move.start in states and move.end in states]


def marked_move(graph: StateGraph, step: int) -> Move:
    """Return the move that stands for a step at fault: that of its replica, unless the step moves another one."""
    return _moves_in_order(graph, step)[-1]


def _moves_in_order(graph: StateGraph, step: int) -> list[Move]:
    """Return the moves of a step, beginning with that of the replica where it happens."""
    _, at = graph.trace.parties(step)
    return sorted(graph.moves_in(step), key=lambda move: move.replica != at)


def find_miss(graph: StateGraph, fixed: StateGraph, step: int) -> Miss | None:
    """Compare a step at fault with the same step of the fixed version."""
    trace = graph.trace
    if trace.judge and not trace.has_fixed_order(step):
        return None  # this version has already chosen a different order, which is right as well
    # such a step can leave a replica with the right screen, and yet in the wrong state
    wrong_tag = not comparable(graph) and trace.violations[step]
    for move in _moves_in_order(graph, step):
        right = Node(fixed, fixed.places[step][move.replica])
        if wrong_tag or not alike(Node(graph, move.end), right):
            missing = missing_fields(graph, move, right)
            in_fixed_run = graph.exact and graph.contents[move.end] in fixed.contents
            if missing or in_fixed_run:
                return Miss(move, right, [], missing)
            rows = stored_rows(graph, move.end)
            return Miss(move, right, wrong_fields(graph, move, right, rows), [])
    return None


def wrong_fields(graph: StateGraph, move: Move, right: Node, rows: Rows) -> list[Position]:
    """Return the wrong fields in the `rows` of the state that a move reaches."""
    if not graph.exact:
        return differing(shown_rows(graph, move.end), shown_rows(*right))
    right_rows = stored_rows(*right)
    if not comparable(graph):  # all its tags differ from the right ones, so only the new ones count
        return differing(rows, right_rows + stored_rows(graph, move.start))
    return differing(rows, right_rows, ZONES) or differing(rows, right_rows)


def missing_fields(graph: StateGraph, move: Move, right: Node) -> list[Position]:
    """Return the fields of the right state that a move leaves out, unless it also stores wrong data.

    Whether an item is struck through does not count, because that follows from the other fields.
    """
    if not comparable(graph):
        return []
    rows = stored_rows(graph, move.end)
    right_rows = stored_rows(*right)
    is_register = graph.trace.family.writes  # a write keeps nothing, even if it has the same value
    kept_rows = [] if is_register else stored_rows(graph, move.start)
    if differing(rows, right_rows + kept_rows, ["removed"]):
        return []
    missing = differing(right_rows, rows, ["removed"])
    if is_register:  # a row is missing as a whole, even if another one has the same value
        numbers = sorted({number for number, _ in missing})
        return [(number, field) for number in numbers for field in range(len(right_rows[number]))]
    return missing


def lasting_moves(graph: StateGraph) -> list[Move]:
    """Return the moves whose arrows stay after their step, because earlier arrows do not already lead that way."""
    import networkx as nx

    arrows = nx.DiGraph()
    arrows.add_nodes_from(graph.numbers)
    lasting = []
    for move in graph.moves:
        if not nx.has_path(arrows, move.start, move.end):
            arrows.add_edge(move.start, move.end)
            lasting.append(move)
    return lasting

"""The words in a merge graph: at the current arrow, at the faulty one, and at the state that a replica missed."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import chain

from .captions import action, evidence, remark
from .column import Fault
from .drawing import Drawing
from .model import Move
from .shapes import LEADING, Rect, Shape, Text, extent, shifted, shortened, text_width, wrap
from .space import Space, along, beside, sides

WIDTHS = 140, 78, 54  # words wrap at a smaller one if that brings them nearer to what they describe
Form = list[Shape]  # one way to write a label, with its top left corner at (0, 0)


def add_labels(drawings: Sequence[Drawing]) -> None:
    """Add the labels to the shapes of each step. Versions that look the same in a step get the same ones."""
    for drawing in drawings:
        for fault in drawing.column.faults.values():
            add_fault(drawing, fault)
    for k in drawings[0].steps[1:]:
        labels: dict[tuple, list[Shape]] = {}
        for drawing in drawings:
            look = *drawing.shapes[k], *drawing.token_rects(k), *evidence_of(drawing, k)
            if look not in labels:
                labels[look] = list(current_labels(drawing, k))
            drawing.shapes[k] += labels[look]


def add_fault(drawing: Drawing, fault: Fault) -> None:
    """Add the labels of a fault to the steps in which it is marked. They have one spot that is free in all of them."""
    steps = [k for k in drawing.steps if drawing.column.fault(k) is fault]
    space = free_space(drawing, steps)
    move = fault.move
    says = remark(drawing.graph, move) or action(drawing.graph.trace, move)
    number = Text(3, 0, f"{move.step}!", "bold light")
    badge: Form = [Rect(0, 0, number.width + 6, LEADING, "fault", radius=3), number]
    line = drawing.positions.lines[drawing.links[steps[0]][-1].track]
    words = forms(drawing, move, says, "wrong")
    label = space.place([with_badge(badge, form) for form in words], along(line), far=False)
    alone = [] if label else space.place([badge], along(line))
    directions = directions_by_step(drawing, fault, steps, space)
    if alone:
        anchors = beside(extent(alone))
        start, end = drawing.frame(move.start), drawing.frame(move.end)
        if start.y + start.height == end.y + end.height:  # in one row, there is little room next to an arrow
            anchors += [*sides(end), (end.x + end.width / 2, end.y + end.height)]
        label = alone + space.place(words, anchors)
    for k in steps:
        drawing.shapes[k] += label + directions.get(k, [])


def directions_by_step(drawing: Drawing, fault: Fault, steps: list[int], space: Space) -> dict[int, Form]:
    """Return the words at the state that a fault missed, for some steps. They change, but stay in one spot."""
    if not fault.missed or not fault.right:
        return {}
    frame = drawing.positions.frames[drawing.grid.place(*fault.right)]
    if frame is drawing.frame(fault.missed.end):
        return {}
    texts = {k: drawing.column.directions(fault, k) for k in steps}
    choices = []
    for width in WIDTHS:
        choices.append({text: centred_lines(text, width) for text in set(texts.values())})
    areas = [extent(chain(*lines.values())) for lines in choices]
    choice, corner = space.claim(areas, beside(frame))
    assert corner
    dx, dy = corner[0] - areas[choice].x, corner[1]
    found = {}
    for k, text in texts.items():
        found[k] = [shifted(line, dx, dy) for line in choices[choice][text]]
    return found


def current_labels(drawing: Drawing, k: int) -> Iterator[Shape]:
    """Yield the labels of step k, unless it is the fault. If it has no arrow, only evidence gets one, near its box."""
    links = [link for link in drawing.links[k] if link.style == "now"]
    if not links:
        if drawing.captions[k].step != k and evidence_of(drawing, k):
            move = next(move for move in drawing.graph.moves if move.step == k)
            words = forms(drawing, move, f"{k}\xa0no change", "own")
            yield from free_space(drawing, [k]).place(words, beside(drawing.frame(move.end)), far=False)
        return
    space = free_space(drawing, [k])
    for track, _, move in links:
        says = f"{k}\xa0{action(drawing.graph.trace, move)}"
        verb = says.partition(" ")[0]
        anchors = along(drawing.positions.lines[track])
        words = forms(drawing, move, says, "own")
        label = space.place(words, anchors, far=False)
        if not label:  # the heading of the step has all its words
            label = space.place(forms(drawing, move, verb, "own"), anchors, far=False)
        if not label:
            label = space.place([[Text(0, 0, str(k), "bold own", drawing.colours[move.replica])]], anchors)
            if evidence_of(drawing, k):
                label += space.place(words, anchors)
        yield from label


def free_space(drawing: Drawing, steps: list[int]) -> Space:
    """Return the room that is free in each of some steps. Words keep away from numbers, names and other words."""
    taken: dict[Shape, None] = {}
    for k in steps:
        for shape in drawing.shapes[k] + drawing.token_rects(k):
            if isinstance(shape, Text) or shape.style == "token":
                x, y, width, height = extent([shape])[:4]
                shape = Rect(x - 7, y, width + 14, height, "")
            taken[shape] = None
    return Space(taken, drawing.positions.bounds)


def evidence_of(drawing: Drawing, k: int) -> list[str]:
    """Return what step k depended on besides the state, if the picture explains."""
    return evidence(drawing.graph, k) if drawing.column.explain else []


def forms(drawing: Drawing, move: Move, says: str, ink: str) -> list[Form]:
    """Return the ways to wrap the words of a move. Its evidence follows them."""
    colour = drawing.colours[move.replica] if ink == "own" else ""
    below = [line for text in evidence_of(drawing, move.step) for line in wrap(text, WIDTHS[0])]
    found: list[Form] = []
    for width in WIDTHS:
        form: Form = []
        for line in wrap(shortened(says, 45), width):
            form.append(Text(0, len(form) * LEADING, line, f"bold {ink}", colour))
        for line in below:
            form.append(Text(0, len(form) * LEADING, line, ink, colour))
        if form not in found:
            found.append(form)
    return found


def with_badge(badge: Form, words: Form) -> Form:
    """Return a badge with words on its right."""
    dx = extent(badge).width + 3
    return badge + [shifted(line, dx, 0) for line in words]


def centred_lines(text: str, width: int) -> Form:
    """Return the words at a missed state in lines, centred on x = 0."""
    form: Form = []
    for line in wrap(text, width):
        form.append(Text(-text_width(line) / 2, len(form) * LEADING, line, "right"))
    return form

"""Place words in a merge graph: at its arrows, and at the state that a replica missed.

In a player, only the current arrow and the faulty one get words, because the timeline has those of the other steps.
"""

from collections.abc import Iterator, Sequence
from itertools import chain, product

from ..primitives.shapes import LEADING, Shape, Text, extent, moved, shortened, wrap
from ..primitives.widths import text_width
from .captions import NO_CHANGE, action, remark
from .column import Link, Track
from .drawing import Drawing, marked_number
from .model import Move
from .space import NEAR, NEXT_TO_BOX, TEXT_GAP, Space, along, beside, is_nearest_box

WIDTHS = 140, 78, 54  # words wrap at a smaller one if that brings them nearer to what they describe
EVIDENCE_WIDTHS = 240, 90  # the same for the lines below them
_NOTE_GAP = 4  # above each note of the evidence
Form = list[Shape]  # one way to write a label, with its top left corner at (0, 0)
FormByStep = dict[int, Form]


def add_labels(drawings: Sequence[Drawing]) -> None:
    """Add the labels to the shapes of each step. Versions that look the same in a step get the same ones."""
    for drawing in drawings:
        for fault in drawing.column.faults.values():
            add_fault(drawing, fault)
        for move in drawing.column.blamed_moves:
            _add_to_shared_arrow(drawing, move)
    for k in drawings[0].steps[1:]:
        labels: dict[tuple, list[Shape]] = {}
        for drawing in drawings:
            shapes = drawing.taken([k])
            covered = _covered_moves(drawing, k).values()
            moves = *covered, *drawing.graph.moves_in(k)
            numbers = [tuple(drawing.number(move)) for move in moves]
            look = *shapes, *evidence_of(drawing, k), *covered, *numbers
            if look not in labels:
                labels[look] = list(current_labels(drawing, k))
            drawing.shapes[k] += labels[look]
    for drawing in drawings:
        if drawing.column.is_figure:
            _add_earlier_words(drawing)


def _add_earlier_words(drawing: Drawing) -> None:
    """Replace the numbers of earlier steps in the last picture by labels with words, wherever these fit."""
    k = drawing.steps[-1]
    for link in drawing.links[k]:
        if link.style != "past":
            continue
        number = drawing.number_in(drawing.positions.numbers[link.track], link.move)
        drawing.shapes[k] = [shape for shape in drawing.shapes[k] if shape not in number]
        line = drawing.positions.lines[link.track]
        label = free_space(drawing, [k]).place_near(_earlier_forms(drawing, link.move), line)
        drawing.shapes[k] += label or number
    for link, move in _covered_moves(drawing, k).items():
        line = drawing.positions.lines[link.track]
        space = free_space(drawing, [k])
        distances = *NEAR, TEXT_GAP  # the last step's label can be on the other side
        label = space.place_near(_earlier_forms(drawing, move), line, distances=distances)
        if not label:
            label = space.place_near([drawing.number(move)], line, distances=distances)
        drawing.shapes[k] += label


def _earlier_forms(drawing: Drawing, move: Move) -> list[Form]:
    return _numbered_forms(drawing, move, action(drawing.graph.trace, move), evidence=[])


def add_fault(drawing: Drawing, move: Move) -> None:
    """Add the labels of a fault to the steps in which it is marked. They have one spot that is free in all of them."""
    steps = [k for k in drawing.steps if drawing.column.fault(k) == move]
    space = free_space(drawing, steps)
    link = drawing.links[steps[0]][-1]
    line = drawing.positions.lines[link.track]
    says = remark(drawing.graph, move) or action(drawing.graph.trace, move)
    evidence = evidence_of(drawing, move.step)
    number = marked_number(drawing.column.sign(move.step), move.step)
    label = space.place_near(forms(says, evidence, "wrong", number=number), line)
    spot = None if label else space.number_spot(extent(number), line)
    directions = directions_by_step(drawing, steps, space)
    if spot:
        ends = [line[0], line[-1]]
        anchors = beside(spot) + along(line) + ends  # the words need not be next to the number
        words = space.place_near(forms(says, evidence, "wrong"), line, anchors, NEXT_TO_BOX)
        if not words and _must_stay(drawing, move):
            numbered = forms(f"{move.step}:\xa0{says}", evidence, "wrong")
            anchors += beside(drawing.frame(move.end))
            words = space.place(numbered, line, anchors)
        label = moved(number, spot.x, spot.y) + words
    for k in steps:
        drawing.shapes[k] += label + directions.get(k, [])


def directions_by_step(drawing: Drawing, steps: list[int], space: Space) -> FormByStep:
    """Return the words at the state that a fault missed, for some steps. They change, but stay in one spot.

    If there is no room next to its box, they are left out, because they would seem to mean another one.
    """
    place = drawing.right_place(steps[0])
    if place is None:
        return {}
    box = drawing.positions.frames[place]
    frames = map(drawing.frame, drawing.column.visible(steps[-1]))
    others = [frame for frame in frames if frame != box]
    texts = {k: drawing.column.directions(k) for k in steps}
    choices = []
    for width in WIDTHS:
        choices.append({text: centred_lines(text, width) for text in texts.values()})
    areas = [extent(chain(*lines.values())) for lines in choices]
    for choice, spot in space.spots_at(box, areas):
        area = areas[choice]
        dx, dy = spot.x - area.x, spot.y - area.y
        lines = choices[choice]
        labels = {text: moved(lines[text], dx, dy) for text in lines}
        if all(is_nearest_box(box, extent(label), others) for label in labels.values()):
            space.take(area, spot)
            return {k: labels[texts[k]] for k in steps}
    return {}


def _add_to_shared_arrow(drawing: Drawing, move: Move) -> None:
    """Add the number of a blamed move to a parallel arrow, in the steps in which it has no arrow of its own."""
    steps_by_track: dict[Track, list[int]] = {}
    for k in drawing.column.steps:
        if k < move.step:
            continue
        solid = [link for link in drawing.links[k] if link.style in ("past", "now", "fault")]
        parallel = [link for link in solid if link.move.is_parallel_to(move)]
        if all(link.move != move for link in parallel):
            steps_by_track.setdefault(parallel[-1].track, []).append(k)
    for track, steps in steps_by_track.items():
        number = _number(drawing, move, track, free_space(drawing, steps))
        for k in steps:
            drawing.shapes[k] += number


def current_labels(drawing: Drawing, k: int) -> Iterator[Shape]:
    """Yield the labels of step k, unless it is the fault. If it has no arrow, only evidence gets one, near its box."""
    at_fault = drawing.captions[k].step == k
    links = [link for link in drawing.links[k] if link.style == "now"]
    if links:
        space = free_space(drawing, [k])
        for link in links:
            yield from arrow_label(drawing, link, space)
        if not drawing.column.is_figure:  # a figure leaves these to `_add_earlier_words`
            for link, move in _covered_moves(drawing, k).items():
                line = drawing.positions.lines[link.track]
                yield from space.place_near([drawing.number(move)], line)
    elif drawing.reached(k) and not at_fault and evidence_of(drawing, k):
        yield from _box_label(drawing, drawing.graph.moves_in(k)[0])


def _box_label(drawing: Drawing, move: Move) -> Form:
    """Return the label of a move without an arrow. The outline of its box takes the place of that arrow."""
    space, frame = free_space(drawing, [move.step]), drawing.frame(move.end)
    top = [(frame.x, frame.y), (frame.right, frame.y)]
    bottom = [(frame.right, frame.bottom), (frame.x, frame.bottom)]
    outline = top + bottom + top[:1]
    words = _numbered_forms(drawing, move, NO_CHANGE, evidence_of(drawing, move.step))
    label = space.place_near(words, outline, beside(frame))
    if not label and _must_stay(drawing, move):
        return space.place(words, outline, beside(frame))
    return label


def arrow_label(drawing: Drawing, link: Link, space: Space) -> Form:
    """Return the label of a current arrow. Where it is crowded, that is its number: the step's heading has the rest."""
    move, line = link.move, drawing.positions.lines[link.track]
    says = NO_CHANGE if move.start == move.end else action(drawing.graph.trace, move)
    words = _numbered_forms(drawing, move, says, evidence_of(drawing, move.step))
    if label := space.place_near(words, line):
        return label
    label = _number(drawing, move, link.track, space)
    if _must_stay(drawing, move):
        label += space.place(words, line, along(line))
    return label


def _number(drawing: Drawing, move: Move, track: Track, space: Space) -> Form:
    """Return only the number of a move, beside the arrow of a track or on it."""
    spot = space.number_spot(drawing.number_room(move), drawing.positions.lines[track])
    return drawing.number_in(spot, move)


def _must_stay(drawing: Drawing, move: Move) -> bool:
    """Return whether the label of a move says what a purge needed, which the step's heading does not."""
    kind, *_ = drawing.graph.trace.schedule[move.step - 1]
    return kind == "purge" and bool(evidence_of(drawing, move.step))


def _numbered_forms(
    drawing: Drawing,
    move: Move,
    says: str,
    evidence: Sequence[str],
) -> list[Form]:
    """Return the ways to wrap the number of a move, its words and some evidence."""
    if move.step in drawing.column.blamed:
        return forms(says, evidence, "wrong", number=drawing.number(move))
    return forms(f"{move.step}:\xa0{says}", evidence, "own", drawing.colours[move.replica])


def _covered_moves(drawing: Drawing, k: int) -> dict[Link, Move]:
    """If k is the last step, return the earlier move that each of its arrows covers, unless it is at fault.

    Such a move gets its number only if the labels leave room. A move at fault always gets its number first.
    """
    if k < len(drawing.graph.trace):
        return {}
    numbered = {k, drawing.captions[k].step, *drawing.column.blamed}
    covered = {}
    for move, link in product(drawing.column.lasting, drawing.links[k]):
        if link.style == "now" and link.move.is_parallel_to(move) and move.step not in numbered:
            covered[link] = move
    return covered


def free_space(drawing: Drawing, steps: list[int]) -> Space:
    """Return the room that is free in each of some steps."""
    return Space(drawing.taken(steps), drawing.positions.bounds)


def evidence_of(drawing: Drawing, k: int) -> list[str]:
    """Return lines on what step k depended on besides the state, if there are any and the picture explains."""
    return drawing.graph.evidence(k) if drawing.column.explain else []


def forms(
    says: str,
    evidence: Sequence[str],
    ink: str,
    colour: str = "",
    *,
    number: Form | None = None,
) -> list[Form]:
    """Return the ways to wrap the words of a move. They follow its `number` if given, and its evidence is below."""
    wrapped_words: list[Form] = []
    for width in WIDTHS:
        form: Form = []
        for line in wrap(shortened(says, 45), width):
            form.append(Text(0, len(form) * LEADING, line, f"bold {ink}", colour))
        wrapped_words.append(with_badge(number, form) if number else form)
    found: list[Form] = []
    for width in EVIDENCE_WIDTHS:
        below = evidence_lines(evidence, width, ink, colour)
        for form in wrapped_words:
            whole = form + moved(below, 0, extent(form).bottom) if below else form
            if whole not in found:
                found.append(whole)
    return found


def evidence_lines(
    notes: Sequence[str],
    width: float,
    ink: str,
    colour: str = "",
) -> Form:
    """Return the evidence of a step. A note follows its heading if both fit into one line, and is below it if not."""
    form: Form = []
    y = 0
    for note in notes:
        heading, _, text = note.rpartition("\n")
        x = 0
        y += _NOTE_GAP
        if heading:
            label = Text(0, y, shortened(heading, 24), "bold quiet")
            form.append(label)
            if label.width + text_width(f" {text}") <= width:
                x = label.width + text_width(" ")
            else:
                y += LEADING
        for line in wrap(text, width):
            form.append(Text(x, y, line, ink, colour))
            y += LEADING
    return form


def with_badge(number: Form, words: Form) -> Form:
    """Return the badge of a step with words on its right."""
    dx = extent(number).width + 3
    return number + moved(words, dx, 0)


def centred_lines(text: str, width: int) -> Form:
    """Return the words at a missed state in lines, centred on x = 0."""
    form: Form = []
    for line in wrap(text, width):
        form.append(Text(0, len(form) * LEADING, line, "right").centred(0))
    return form

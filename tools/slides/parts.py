"""Find what a slide shows in a lesson: a section, question, exercise or test, and the text around it."""

import re
from itertools import takewhile
from typing import Any, NamedTuple

from crdtviz import Player
from crdtviz.base.errors import ScheduleError, pick
from crdtviz.pictures.player.quiz import questions

from ..shared.lessons import Lesson, Piece, lesson, run
from ..shared.links import LESSONS

CODE = re.compile(r"```python\n.*?```", re.DOTALL)


class Part(NamedTuple):
    """A place in a lesson: a section's pieces, and the number of one of them. -1 is the start of the section."""

    lesson: Lesson
    heading: str
    pieces: list[Piece]
    place: int

    def before(self) -> str:
        """Return the text before this piece, back to a subheading. The questions of one cell share it."""
        cell = self.pieces[self.place].code
        earlier = [piece for piece in self.pieces[: self.place] if piece.code != cell]
        text = "\n\n".join(reversed([piece.text for piece in takewhile(is_text, reversed(earlier))]))
        return re.split(r"^### .*", text, flags=re.MULTILINE)[-1]

    def after(self) -> str:
        """Return the text after this piece."""
        return "\n\n".join(piece.text for piece in takewhile(is_text, self.pieces[self.place + 1 :]))

    def program(self) -> str:
        """Return the last program before this piece, as Markdown, or ""."""
        text = "\n".join(piece.text for piece in self.pieces[: self.place] if is_text(piece))
        return "".join(CODE.findall(text)[-1:])

    def result(self) -> Piece | None:
        """Return the cell that follows the text after this piece, unless it is a question or an exercise."""
        rest = [piece for piece in self.pieces[self.place + 1 :] if not is_text(piece)]
        return rest[0] if rest and rest[0].kind == "result" else None

    def player(self) -> Player | None:
        """Return the player that follows the text after this piece, if one does."""
        result = self.result()
        shown = run(result.code) if result and result.calls("Player", "Walkthrough") else None
        return shown if isinstance(shown, Player) else None


def is_text(piece: Piece) -> bool:
    return piece.kind == "text"


def asked_in(name: str) -> Part:
    """Return the place of a question in the lessons."""
    pick(name, questions(), "question")
    for found in map(lesson, LESSONS):
        for heading, pieces in [*found.sections, found.further]:
            for place, piece in enumerate(pieces):
                if piece.text == name:
                    return Part(found, heading, pieces, place)
    raise ScheduleError(f"the question {name} is in no lesson: ask it in one, or choose another")


def named(number: str) -> Lesson:
    """Return a lesson by its number, such as "01"."""
    names = {name[:2]: name for name in LESSONS}
    return lesson(names[pick(number, names, "lesson")])


def optional_sections(found: Lesson) -> dict[str, list[Piece]]:
    """Return the pieces of the optional part of a lesson, by subheading."""
    sections: dict[str, list[Piece]] = {}
    current: list[Piece] = []
    for piece in found.further.pieces:
        if not is_text(piece):
            current.append(piece)
            continue
        for text in re.split(r"^(?=### )", piece.text, flags=re.MULTILINE):
            if text.startswith("### "):
                heading, _, text = text.removeprefix("### ").partition("\n")
                current = sections.setdefault(heading, [])
            current.append(Piece("text", text.strip()))
    return sections


def in_section(entry: dict[str, Any], kind: str) -> Part:
    """Return the start of a section, or its exercise, test or picture, as this kind of slide needs."""
    found = named(entry.get("lesson", ""))
    sections = optional_sections(found) | dict(found.sections)
    heading = pick(entry[kind], sections, f"section of lesson {entry['lesson']}")
    cell = {"turn": "exercise", "fix": "exercise", "test": "result", "picture": "picture"}.get(kind)
    places = [place for place, piece in enumerate(sections[heading]) if piece.kind == cell]
    if cell and not places:
        raise ScheduleError(f"the section {heading!r} of lesson {entry['lesson']} has no {cell}: choose another one")
    if kind == "fix":  # it follows the last cell in which learners try their own rule
        places.reverse()
    return Part(found, heading, sections[heading], places[0] if cell else -1)

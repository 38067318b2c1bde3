"""Write the slides of each class and the teacher's notes, from the lessons and the plan in classes.toml.

python -m binder.slides.build build/slides
"""

from __future__ import annotations

import re
import sys
import tomllib
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from markupsafe import Markup
from nbconvert.filters import markdown2html

from crdtviz import Player
from crdtviz.base.errors import ScheduleError, pick
from crdtviz.pictures.player import pages
from crdtviz.pictures.player.quiz import questions

from ..shared import PAGE_STYLE
from ..shared.lessons import FOLDED, Lesson, alone, cause, options, printed, run, without_clicks
from ..shared.links import on_pages, remote
from .parts import CODE, asked_in, in_section, is_text, named

HERE = Path(__file__).parent
PAGES = pages.environment(HERE, pages.HERE)
KINDS = ("vote", "after", "scene", "test", "turn", "fix", "remember", "title")


def html(text: str) -> Markup:
    """Return Markdown as HTML for a slide: without links, and with what notebooks fold below a heading of its own."""
    text = re.sub(r"\[([^]]*)\]\([^)]*\)", r"\1", text)
    return Markup(markdown2html(FOLDED.sub(r"### \1\n\2", text)))


def bare(player: Player) -> Markup:
    """Return a player without its style, which each page has once."""
    return Markup(alone(player.html()).replace(pages.css("page", "steps"), ""))


def as_on_screen(style: str) -> Markup:
    """Change a shrunk style so that paper looks like the screen: a sheet shows one step of a player, and not all."""
    return Markup(style.replace("@media print{", "@media not all{").replace("@media screen{", "@media all{"))


def told(reply: str) -> str:
    """Return a reply without the question at its end: the next thing on the slide answers it."""
    return re.sub(r"(?:^|(?<=[.!?]) )[^.!?]*\?$", "", reply)


PAGES.filters |= {"html": html, "as_on_screen": as_on_screen, "told": told}


def answers(name: str, ask: dict[str, str]) -> Iterator[dict[str, Any]]:
    """Yield the answers to a question: each with its letter, the lesson's reply, and what to ask who chose it.

    Boxes are numbers already, and need no letter.
    """
    asked = questions()[name]
    for answer in ask:
        pick(answer, [text for text, _ in asked["options"]], f"answer to {name}")
    for option in options(asked):
        if asked.get("boxes"):
            option |= {"letter": option["text"], "text": "", "box": option["box"] or "none"}
        yield option | {"ask": ask.get(option["letter"] if asked.get("boxes") else option["text"])}


def content(entry: dict[str, Any]) -> dict[str, Any]:
    """Return what a slide shows: its heading and text, and a program, player or question if it has one."""
    kinds = [kind for kind in KINDS if kind in entry]
    if len(kinds) != 1:
        raise ScheduleError(f"a slide needs exactly one of these: {', '.join(KINDS)}")
    (kind,) = kinds
    if kind == "title":
        return {"heading": entry["title"], "text": html(entry.get("text", ""))}
    if kind == "remember":
        found = named(entry["remember"])
        return {"lesson": found, "heading": "Remember", "text": html(found.remember.partition("\n\n")[0])}
    part = asked_in(entry[kind]) if kind in ("vote", "after") else in_section(entry, kind)
    shows: dict[str, Any] = {"lesson": part.lesson, "heading": part.heading or part.lesson.title}
    piece = part.pieces[part.place]
    if kind == "vote":
        asked = questions()[piece.text]
        shows |= {"text": html(f"{without_clicks(part.before())}\n\n{part.program()}"), "question": asked["question"]}
        shows |= {"name": piece.text, "answers": [*answers(piece.text, entry.get("ask", {}))]}
        shows["talk"] = piece.kind == "question" and piece.text != first_vote(part.lesson)
        if piece.kind == "question":
            player = run(piece.code)
            shows |= {"player": bare(player), "cause": cause(player)}
        return shows
    if kind == "test":
        said, code = CODE.split(part.before())[-1], re.sub(r"^(from|import) .*\n+", "", piece.code, flags=re.MULTILINE)
        return shows | {"text": html(f"{said}\n\n```python\n{code}\n```"), "printed": printed(piece.code)}
    text = without_clicks(part.before() if kind == "turn" else part.after())
    if kind == "scene":
        paragraphs = [said for said in text.split("\n\n") if not re.match(r"\*[^*].*\*$|\*\*To do:", said)]
        text = "\n\n".join(paragraphs)
        if player := part.player():
            return shows | {"text": html(text), "player": bare(player)}
    following = [piece.kind for piece in part.pieces[part.place + 1 :] if not is_text(piece)]
    if following[:1] == ["result"] and (programs := [*CODE.finditer(text)]):
        text = text[: programs[-1].end()]  # what follows belongs to the test
    folded = [asked for asked, _ in FOLDED.findall(text)]
    return shows | {"text": html(text), "folded": folded, "limit": entry["minutes"] if kind == "turn" else 0}


def first_vote(found: Lesson) -> str:
    """Return the name of a lesson's first question about a player: a guess, because nobody has seen the program yet."""
    return next(piece.text for section in found.sections for piece in section.pieces if piece.kind == "question")


def plan() -> dict[str, Any]:
    """Return the classes by name, as in classes.toml."""
    try:
        return tomllib.loads((HERE.parent / "classes.toml").read_text(encoding="utf-8"))
    except tomllib.TOMLDecodeError as error:
        raise ScheduleError(f"binder/classes.toml is not valid TOML: {error}") from None


def slides(name: str, entries: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Return the slides of the class `name`, each with its minutes and notes, and the time at which it begins."""
    made, clock = [], 0
    for number, entry in enumerate(entries, 1):
        try:
            made.append(entry | content(entry) | {"number": number, "clock": f"{clock // 60}:{clock % 60:02}"})
            clock += entry["minutes"]
        except (KeyError, ScheduleError) as error:
            missing = f"it has no {error}: add it" if isinstance(error, KeyError) else error
            raise ScheduleError(f"binder/classes.toml, {name}, slide {number}: {missing}") from None
    return made


def main(folder: Path, address: str = "") -> None:
    """Write a page of slides and a page of notes for each class into `folder`, and an index of them.

    address: where students open the lessons; by default, the web site of this project if it has a public one.
    """
    address = address or (on_pages(remote()) if remote() else "")
    folder.mkdir(parents=True, exist_ok=True)
    sheets = PAGE_STYLE, HERE / "slides.css"
    css = {file.stem: Markup(pages.read_sheet(file)) for file in sheets}
    css["player"] = pages.css("page", "steps")
    classes = plan()
    for name, about in classes.items():
        shown = about | {"name": name, "address": address, "slides": slides(name, about["slides"]), "css": css}
        for page, template in ((name, "slides.html.j2"), (f"{name}-notes", "notes.html.j2")):
            (folder / f"{page}.html").write_text(PAGES.get_template(template).render(shown), encoding="utf-8")
    index = PAGES.get_template("classes.html.j2").render(classes=classes, css=css)
    (folder / "index.html").write_text(index, encoding="utf-8")
    print(f"The slides of {len(classes)} classes are in {folder}: open index.html")
    if not address:
        print("They do not say where students open the lessons: make slides ARGS=https://… writes the address on them.")


if __name__ == "__main__":
    try:
        main(Path(sys.argv[1]), *sys.argv[2:3])
    except ScheduleError as error:
        sys.exit(f"slides: {error}")

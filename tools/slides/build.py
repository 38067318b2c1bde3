"""Write the slides of each class and the teacher's notes, from the lessons and the plan in classes.toml.

python -m tools.slides.build build/slides
"""

import re
import sys
import tomllib
from collections.abc import Iterator
from pathlib import Path
from textwrap import dedent
from typing import Any

from markupsafe import Markup
from nbconvert.filters import markdown2html

from crdtviz import Dots, Laws, Player
from crdtviz.base.errors import ScheduleError, pick
from crdtviz.pictures.player import pages
from crdtviz.pictures.player.graph import graph_view
from crdtviz.pictures.player.player import GRAPH_STYLE, STYLE
from crdtviz.pictures.player.quiz import questions

from ..shared import PAGE_STYLE
from ..shared.lessons import FOLDED, WHY, cause, options, printed, run
from ..shared.links import on_pages, remote
from ..shared.starters import stop_if_solved
from .parts import CODE, Part, asked_in, in_section, named

HERE = Path(__file__).parent
PAGES = pages.environment(HERE, *pages.FOLDERS)
KINDS = ("vote", "after", "scene", "picture", "graph", "test", "turn", "fix", "remember")
METHOD = re.compile(r"^    def (\w+).*\n(?:        .*\n)+", re.MULTILINE)
REPLY_WORDS = 32  # about two lines above a player
# What a class or a slide has if neither classes.toml nor a lesson gives it
_EMPTY_CLASS = {"title": "", "before": ""}
_EMPTY_SLIDE: dict[str, Any] = {
    "name": "",
    "lesson": None,
    "goals": [],
    "notes": "",
    "spare": False,
    "open": False,
    "watch": "",
    "question": "",
    "talk": False,
    "cause": "",
    "player": "",
    "graphs": False,
    "figure": None,
    "printed": "",
    "limit": 0,
}


def html(text: str) -> Markup:
    """Return Markdown as HTML for a slide: without links, and with what notebooks fold below a heading of its own."""
    text = re.sub(r"\[([^]]*)\]\([^)]*\)", r"\1", text)
    return Markup(markdown2html(FOLDED.sub(r"### \1\n\2", text)))


def without_style(picture: Player | Laws | Dots) -> Markup:
    """Return a picture without its style sheets, in the scope of those that each page has once."""
    style, _, page = picture.html().partition("</style>")
    (scope,) = re.findall(r"^<style>\.(\w+)", style, flags=re.MULTILINE)
    return Markup(page.replace(scope, pages.SCOPE))


def as_on_screen(style: str) -> Markup:
    """Change a shrunk style so that paper looks like the screen: a sheet shows one step of a player, and not all."""
    return Markup(style.replace("@media print{", "@media not all{").replace("@media screen{", "@media all{"))


def opening(reply: str) -> str:
    """Return the first sentence of a reply, and as many more as fit on a slide. The notes have all of it."""
    text, *rest = re.split(r"(?<=\.) ", reply)
    for sentence in rest:
        longer = f"{text} {sentence}"
        if len(longer.split()) > REPLY_WORDS:
            break
        text = longer
    return text


PAGES.globals["scope"] = pages.SCOPE
PAGES.filters |= {"html": html, "as_on_screen": as_on_screen, "opening": opening}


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
    """Return what a slide shows: its heading and text, and a program, picture or question if it has one."""
    kinds = [kind for kind in KINDS if kind in entry]
    if len(kinds) > 1 or not (kinds or "title" in entry):
        raise ScheduleError(f"a slide needs exactly one of these: {', '.join(KINDS)}; or only a title and a text")
    shows: dict[str, Any] = {"prose": ""}
    if kinds:
        shows |= from_lesson(entry, kinds[0])
    elif "lesson" in entry:
        shows["lesson"] = named(entry["lesson"])
    if "edits" in entry:
        shows["player"] = without_style(Player("text", entry["edits"], ["ana", "ben"], "fixed"))
    text = shows.pop("prose")
    if "text" in entry:  # it replaces the lesson's prose, but not its last program
        text = "\n\n".join([entry["text"], *CODE.findall(text)[-1:]])
    if "methods" in entry:
        text = CODE.sub(lambda program: excerpt(program[0], entry["methods"]), text)
    if "title" in entry:
        shows["heading"] = entry["title"]
    return shows | {"text": html(text), "folded": [asked for asked, _ in FOLDED.findall(text)]}


def excerpt(program: str, names: list[str]) -> str:
    """Return some methods of the class in a program, as Markdown."""
    methods = {found[1]: dedent(found[0]) for found in METHOD.finditer(program)}
    chosen = [methods[pick(name, methods, "method")] for name in names]
    return "```python\n" + "\n".join(chosen) + "```"


def from_lesson(entry: dict[str, Any], kind: str) -> dict[str, Any]:
    """Return what a slide takes from a lesson. Its `prose` is the lesson's own text, with the programs in it."""
    if kind == "remember":
        part = in_section({"lesson": entry[kind], kind: WHY}, kind)
    elif kind in ("vote", "after"):
        part = asked_in(entry[kind])
    else:
        part = in_section(entry, kind)
    shows = {"lesson": part.lesson, "heading": part.heading or part.lesson.title}
    if kind == "vote":
        return shows | vote(part, entry.get("ask", {}))
    if kind == "test":
        cell = part.pieces[part.place].code
        said, code = CODE.split(part.before())[-1], re.sub(r"^(from|import) .*\n+", "", cell, flags=re.MULTILINE)
        return shows | {"prose": f"{said}\n\n```python\n{code}\n```", "printed": printed(cell)}
    if kind == "turn":
        return shows | {"prose": part.before(), "limit": entry["minutes"]}
    if kind == "scene":
        return shows | scene(part)
    if kind == "picture":
        picture = run(part.pieces[part.place].code)
        return shows | {"prose": part.before(), "player": without_style(picture)}
    if kind == "graph":
        return shows | {"figure": graph(part, entry["version"])}
    if kind == "after":
        return shows | {"prose": f"{explanation(entry[kind])}\n\n{part.after()}"}
    return shows | {"prose": part.after()}


def explanation(name: str) -> str:
    """Return a question with its right answer and the reply to it, as Markdown."""
    asked = questions()[name]
    right = [option for option in options(asked) if option["right"]]
    replies = [f"**{option['text']}.** {option['reply']}" for option in right]
    return " ".join([asked["question"], *replies])


def vote(part: Part, ask: dict[str, str]) -> dict[str, Any]:
    """Return a question with its answers, the program that it is about, and its player if it has one."""
    piece, program = part.pieces[part.place], part.program()
    prose = part.before()
    shows = {
        "name": piece.text,
        "prose": prose if program in prose else f"{prose}\n\n{program}",
        "question": questions()[piece.text]["question"],
        "answers": [*answers(piece.text, ask)],
    }
    if piece.kind == "question":
        player = run(piece.code)
        shows |= {"player": without_style(player), "cause": cause(player), "talk": bool(program)}
    return shows


def scene(part: Part) -> dict[str, Any]:
    """Return the text that a section begins with, and the player that follows it, if one does."""
    paragraphs = part.after().replace("Press *Next*", "Go on").split("\n\n")
    prose = "\n\n".join(said for said in paragraphs if not re.match(r"\*[^*].*\*$|\*\*To do:", said))
    if player := part.player():
        return {"prose": prose, "player": without_style(player), "graphs": player.graph}
    if part.result() and (programs := [*CODE.finditer(prose)]):
        prose = prose[: programs[-1].end()]  # what follows belongs to the test
    return {"prose": prose}


def graph(part: Part, version: str) -> dict[str, Any]:
    """Return the finished merge graph of one version in the player of a section."""
    player = part.player()
    if not player:
        raise ScheduleError(f"the section {part.heading!r} does not begin with a player: choose another one")
    traces = {trace.name: trace for trace in player.traces}
    view = graph_view([traces[pick(version, traces, "version")]], explain=True)
    if "message" in view:
        raise ScheduleError(view["message"])
    (drawn,) = view["versions"]
    return {"size": view["size"], "picture": drawn["pictures"][-1]}


def plan() -> dict[str, Any]:
    """Return the classes by name, as in classes.toml."""
    try:
        return tomllib.loads((HERE / "classes.toml").read_text(encoding="utf-8"))
    except tomllib.TOMLDecodeError as error:
        raise ScheduleError(f"tools/slides/classes.toml is not valid TOML: {error}") from None


def slides(name: str, entries: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Return the slides of the class `name`, each with its minutes and notes, and the time at which it begins."""
    made, clock = [], 0
    for number, entry in enumerate(entries, 1):
        try:
            made.append(entry | content(entry) | {"number": number, "clock": f"{clock // 60}:{clock % 60:02}"})
            clock += entry["minutes"]
        except (KeyError, ScheduleError) as error:
            missing = f"it has no {error}: add it" if isinstance(error, KeyError) else error
            raise ScheduleError(f"tools/slides/classes.toml, {name}, slide {number}: {missing}") from None
    return made


def main(folder: Path, address: str = "") -> None:
    """Write a page of slides and a page of notes for each class into `folder`, and an index of them.

    address: where students open the lessons; by default, the web site of this project if it has a public one.
    """
    address = address or (on_pages(remote()) if remote() else "")
    folder.mkdir(parents=True, exist_ok=True)
    sheets = PAGE_STYLE, HERE / "slides.css"
    css = {file.stem: Markup(pages.read_sheet(file)) for file in sheets}
    css["player"] = pages.css(*STYLE, *GRAPH_STYLE, "choices", "laws", "dots")
    classes = {name: _EMPTY_CLASS | about for name, about in plan().items()}
    for name, about in classes.items():
        complete = [_EMPTY_SLIDE | slide for slide in slides(name, about["slides"])]
        shown = about | {"name": name, "address": address, "slides": complete, "css": css}
        for page, template in ((name, "slides.html.j2"), (f"{name}-notes", "notes.html.j2")):
            (folder / f"{page}.html").write_text(PAGES.get_template(template).render(shown), encoding="utf-8")
    index = PAGES.get_template("classes.html.j2").render(classes=classes, css=css)
    (folder / "index.html").write_text(index, encoding="utf-8")
    print(f"The slides of {len(classes)} classes are in {folder}: open index.html")
    if not address:
        print("They do not say where students open the lessons. To add that: make slides ARGS='https://…'")


if __name__ == "__main__":
    stop_if_solved("slides")
    try:
        main(Path(sys.argv[1]), *sys.argv[2:3])
    except ScheduleError as error:
        sys.exit(f"slides: {error}")

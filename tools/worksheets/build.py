"""Write a worksheet for each lesson, to print and write on, and a page with all answers for the teacher.

python -m tools.worksheets.build build/worksheets         # with PDFs for A4, if there is a Chromium
python -m tools.worksheets.build build/worksheets letter  # with PDFs for US Letter
"""

import ast
import re
import sys
from pathlib import Path
from typing import Any

from markupsafe import Markup
from nbconvert.filters import markdown2html

from crdtviz import Player
from crdtviz.base.words import short, shown
from crdtviz.pictures.player.pages import environment, read_sheet
from crdtviz.pictures.player.quiz import questions
from crdtviz.runs.trace import Trace
from crdtviz.widgets.exercises.exercise import EXERCISES

from ..shared import PAGE_STYLE
from ..shared.lessons import FOLDED, WHY, Lesson, Piece, Section, cause, lesson, options, printed, read_code, run
from ..shared.links import LESSONS
from ..shared.starters import stop_if_solved
from .pdfs import write_pdfs

HERE = Path(__file__).parent
PAGES = environment(HERE)
PAGES.filters["markdown"] = lambda text: Markup(markdown2html(text))
TAUGHT = [name for name in LESSONS if name[:2] in ("01", "02", "03", "04", "05", "07", "08")]  # those with a sheet
PAPERS = {"a4": "A4", "letter": "Letter"}
ASKED = ("vote", "quiz", "why", "vector", "deliveries", "rule", "scene")  # the kinds of parts that have a number
ARRIVALS = (2, 4, 1, 3)  # the order in which the deltas arrive on paper

# Words by which a sentence speaks to somebody at a screen
ON_SCREEN = re.compile(
    r"▶|^Deliver |\b(?:click|press|tap|watch|step through|cells?|squares?|the picture|the player|(?:a|each) box)\b"
    r"|^Under the phones|^Predict (?:the|each) answer below",
    re.IGNORECASE,
)
_NOT_ON_A_SHEET = re.compile(r"\*(?:Going further|More questions)\*")  # sections to which a text may refer
# What a sheet asks in place of the editors with a version, and the answer
INSTEAD_OF_EDITORS = {
    "broken": (
        "Both see <em>hot tea</em>. Ana types <em>a big</em> and a space at the start, while Ben concurrently types "
        "<em>pot</em> at the end. A broken program inserts his letters into her text at the positions 7, 8 and 9, "
        "counted from 0. What does she see?",
        "She sees *a big hpotot tea*.",
    ),
    "fixed": (
        "Ana has typed <em>tea</em>, and Ben has received it. At the start, she types <em>hot</em> and he concurrently "
        "types <em>mint</em>, each followed by a space. Draw the tree of all letters, and read the text depth-first.",
        "The start has the children *m* (4, ben), *h* (4, ana) and *t* (1, ana). Each begins a row with the rest of "
        "its word, so the text is *mint hot tea*.",
    ),
}
Part = dict[str, Any]  # a part of a worksheet: its kind, and what the templates show of it
_OPTIONAL: Part = {"boxes": [], "steps": [], "cause": "", "code": ""}  # what only some parts of a kind have


def on_paper(text: str) -> str:
    """Return a text of a lesson without what makes sense only on a screen: links, the list of exercises, and how to run
    a cell.
    """
    text = re.sub(r"\[[^]]*\]\((\d\d)_\w+\.ipynb\)", r"lesson \1", text)
    text = _NOT_ON_A_SHEET.sub(r"\g<0> in the lesson", text)
    code_or_prose = re.split(r"(```.*?```)", text, flags=re.DOTALL)
    for place in range(0, len(code_or_prose), 2):
        code_or_prose[place] = "\n\n".join(map(paragraph, code_or_prose[place].split("\n\n")))
    return "".join(code_or_prose).strip()


def paragraph(text: str) -> str:
    """Return a paragraph up to where it tells what to press."""
    if text.startswith(("**To do:**", "Next: ", "### Try other steps")):
        return ""
    if text.startswith("### "):  # Markdown would add a link to it
        return f"<h3>{text.removeprefix('### ')}</h3>"
    text = re.sub(r"^\*Lesson \d+, [^.]*\. It", "*This sheet", text)
    sentences = re.split(r"(?<=[.?!)]) +", text)
    end = next((place for place, one in enumerate(sentences) if ON_SCREEN.search(one)), len(sentences))
    return " ".join(sentences[:end])


def steps(player: Player, trace: Trace, covered: int) -> list[Part]:
    """Return the steps of a run: what happens, and what each screen shows; from step `covered` on, as an answer."""
    return [
        {
            "event": player.timeline.title(k),
            "covered": k >= covered,
            "screens": [screen(trace, k, name) for name in trace.replicas],
        }
        for k in range(1, len(trace) + 1)
    ]


def screen(trace: Trace, k: int, name: str) -> Part:
    """Return what a replica shows after k events, what it should show if that differs, and whether event k was here."""
    right = trace.screens[k][name][1]
    _, at = trace.parties(k)
    return {
        "shows": shown(trace.drawn(k, name)),
        "should": shown(right) if name in trace.wrong(k) else "",
        "here": at == name,
    }


def vote(piece: Piece, earlier: list[Any]) -> Part:
    """Return a question about a run. Its steps are covered from the first one that shows a mistake, or that answers one
    of the `earlier` questions, which are given by their schedules.

    A question on what should happen has only the events: the screens of a wrong version would be a second question.
    """
    player = run(piece.code)
    trace = player.traces[0]
    answers = [k for k in range(1, len(trace)) if trace.wrong(k) or trace.schedule[:k] in earlier]
    earlier.append(trace.schedule)
    return {
        "kind": "vote",
        "question": player.ask["question"],
        "options": options(player.ask),
        "should": "should" in player.ask["question"].lower(),
        "version": player.versions[0],
        "names": trace.replicas,
        "steps": steps(player, trace, min([*answers, len(trace)])),
        "cause": cause(player),
    }


def scene(piece: Piece) -> Part:
    """Return a run of several versions: its steps, and what each version shows at the end."""
    player = run(piece.code)
    ends = [steps(player, trace, 0)[-1]["screens"] for trace in player.traces]
    events = player.timeline.titles()
    names = player.traces[0].replicas
    return {
        "kind": "scene",
        "names": names,
        "events": events,
        "ends": [*zip(player.versions, ends)],
        "tombstones": bool(player.family.purging),
    }


def worked_example(piece: Piece) -> Part:
    """Return a cell that the text explains: what it prints, and all steps of its player or, without one, its code."""
    part: Part = {"kind": "printed", "text": printed(piece.code)}
    if not piece.html:
        return part | {"code": piece.code}
    player = run(piece.code)
    (trace,) = player.traces
    part |= {"version": player.versions[0], "names": trace.replicas}
    part["steps"] = steps(player, trace, covered=len(trace) + 1)
    return part


def deliveries(piece: Piece) -> Part:
    """Return the picture of the dots as a table of Ben's vector and cloud after each delta.

    That of the fixed version introduces the cloud, so it is a worked example. Any other is to be filled in.
    """
    dots = run(piece.code)
    moment, rows = dots.start, []
    for number in ARRIVALS:
        moment = moment.later[number]
        rows.append(moment.context | {"delta": number, "caption": moment.caption})
    kind = "example" if dots.version == "fixed" else "deliveries"
    return {"kind": kind, "version": dots.version, "rows": rows}


def exercise(piece: Piece) -> Part:
    """Return an exercise: a rule or a class to write, with the starter code, or the numbers of a vector."""
    if piece.calls("Exercise"):
        name, *_ = read_code(piece.code).mentions(EXERCISES)
        right = {check.given[0]: check.right for check in EXERCISES[name]}
        return {"kind": "vector", "names": [*right], "answer": shown(right)}
    definitions = (ast.FunctionDef, ast.ClassDef)
    tried = next(node for node in ast.parse(piece.code).body if isinstance(node, definitions))
    code = ast.get_source_segment(piece.code, tried) or ""
    return {
        "kind": "rule",
        "whole_class": isinstance(tried, ast.ClassDef),
        "first": code.partition("\n")[0],
        "tried": code,
        "lines": max(2, len([line for line in code.splitlines() if line])),
        "counterexample": [re.sub(f"(yours|{tried.name}): ", "", step) for step in run(piece.code).report.steps],
    }


def text_parts(text: str, before: str) -> list[Part]:
    """Return a text of a lesson, and each folded answer in it as a question to answer in writing.

    before: the kind of part that comes before it, not counting hints. After a rule to write or a scene, what is folded
    is its solution. Hints and "what if" questions are for the teacher to give.
    """
    shut = FOLDED.findall(text)
    text = on_paper(FOLDED.sub("", text))
    parts: list[Part] = []
    if text:
        parts.append({"kind": "text", "text": text})
    kind = "solution" if before in ("rule", "scene") else "why"
    for asked, said in shut:
        for_teacher = asked.startswith(("Hint", "What if"))
        parts.append({"kind": "hint" if for_teacher else kind, "question": asked, "answer": said})
    return parts


def without_editors(section: Section) -> list[Piece]:
    """Return the pieces of a section without its editors, and without the paragraph that says what to type there."""
    pieces: list[Piece] = []
    for piece in section.pieces:
        if not piece.calls("Editors"):
            pieces.append(piece)
            continue
        text, _, _ = pieces.pop().text.rpartition("\n\n")
        if versions := read_code(piece.code).mentions(INSTEAD_OF_EDITORS):
            asked, answer = INSTEAD_OF_EDITORS[versions[0]]
            text += f"\n\n<details><summary>{asked}</summary>{answer}</details>"
        pieces.append(Piece("text", text))
    return pieces


def worksheet(lesson: Lesson) -> list[Part]:
    """Return the parts of a lesson's worksheet, in order. What is asked has a number."""
    parts: list[Part] = []
    earlier: list[Any] = []
    for section in lesson.sections:
        if any(piece.calls("BreakIt") for piece in section.pieces):  # it is played, not written
            continue
        if any(piece.calls("Cases") for piece in section.pieces):  # the rows of its table have to unfold
            continue
        if section.heading == WHY:  # it answers the questions before it
            parts.append({"kind": "new page"})
        if section.heading:
            parts.append({"kind": "heading", "text": section.heading})
        for piece in without_editors(section):
            if piece.kind == "text":
                before = next((part["kind"] for part in reversed(parts) if part["kind"] != "hint"), "")
                parts += text_parts(piece.text, before)
            elif piece.kind == "question":
                parts.append(vote(piece, earlier))
            elif piece.kind == "quiz":
                asked = questions()[piece.text]
                parts.append(asked | {"kind": "quiz", "options": options(asked)})
            elif piece.calls("Vectors"):  # it is played too, but the text around it is needed
                continue
            elif piece.kind == "exercise":
                parts.append(exercise(piece))
            elif piece.kind == "picture":
                parts.append(deliveries(piece))
            elif piece.calls("Acknowledgements"):
                table = run(piece.code).html()
                parts.append({"kind": "figure", "image": Markup(table)})
            elif piece.calls("Recording"):  # code and output only: the timeline would answer the first question
                parts.append(worked_example(piece._replace(html="")))
            elif piece.html.startswith("<img"):
                parts.append({"kind": "figure", "image": Markup(piece.html)})
            elif piece.calls("print") or len(run(piece.code).traces) == 1:
                parts.append(worked_example(piece))
            else:
                parts.append(scene(piece))
    numbered = [part for part in parts if part["kind"] in ASKED]
    for number, part in enumerate(numbered, 1):
        part["number"] = number
    return [_OPTIONAL | part for part in parts]


def main(folder: Path, paper: str = "a4") -> None:
    """Write all worksheets into `folder`, and answers.html; as PDFs too, if there is a Chromium.

    paper: "a4" or "letter", for the PDFs.
    """
    if paper.lower() not in PAPERS:
        sys.exit(f"worksheets: {short(paper)} is not a known paper size; write ARGS=letter, or nothing for A4")
    folder.mkdir(parents=True, exist_ok=True)
    css = Markup("".join(read_sheet(file) for file in (PAGE_STYLE, HERE / "worksheet.css")))
    lessons = [{"name": name, "lesson": lesson(name), "parts": worksheet(lesson(name))} for name in TAUGHT]
    pages = {one["name"]: PAGES.get_template("worksheet.html.j2").render(one, css=css) for one in lessons}
    pages["answers"] = PAGES.get_template("answers.html.j2").render(lessons=lessons, css=css)
    for name, page in pages.items():
        (folder / f"{name}.html").write_text(page, encoding="utf-8")
        (folder / f"{name}.pdf").unlink(missing_ok=True)  # an old one would not match
    print(f"{len(lessons)} worksheets, and answers.html for you, are in {folder}")
    print(write_pdfs([folder / f"{name}.html" for name in pages], PAPERS[paper.lower()]))


if __name__ == "__main__":
    stop_if_solved("worksheets")
    main(Path(sys.argv[1]), *sys.argv[2:3])

"""The worksheets ask all that a lesson asks, and answer nothing. The answers are on a page of their own."""

import re
import shutil
from html import unescape

import nbformat
import pytest
from markupsafe import Markup

from crdtviz import Player, Trace
from crdtviz.pictures.player.quiz import questions
from tests.notebooks.cells import code_cell_with
from tests.notebooks.execute import EVERY, NOTEBOOKS
from tests.tools import run_tool
from tests.tools.worksheets import LESSONS, TOOL, write_pages
from tools.worksheets.pdfs import find_browser, usual_places


@pytest.fixture(scope="module")
def built(tmp_path_factory):
    folder = tmp_path_factory.mktemp("worksheets")
    return folder, write_pages(folder)


@pytest.fixture(scope="module")
def pages(built):
    folder, _ = built
    bodies = {path.stem: path.read_text(encoding="utf-8").partition("</head>")[2] for path in folder.glob("*.html")}
    return {name: re.sub('src="data:[^"]*"', "", body) for name, body in bodies.items()}  # a figure's data is no text


def words(text):
    """The words of a page or of Markdown, without what formats them."""
    return " ".join(re.sub("[*`]", "", Markup(text).striptags()).split())


def main_path(name):
    """The text and the code of a lesson up to "Going further"."""
    cells = nbformat.read(NOTEBOOKS / f"{name}.ipynb", as_version=4).cells
    text = "\n\n".join(cell.source for cell in cells if cell.cell_type == "markdown").partition("## Going further")[0]
    end = next((place for place, cell in enumerate(cells) if "## Going further" in cell.source), None)
    assert end, f"{name} has to have a section Going further, at which its worksheet ends"
    return text, "\n".join(cell.source for cell in cells[:end] if cell.cell_type == "code")


def asked(name):
    """The questions of a lesson, by name."""
    _, code = main_path(name)
    code = "\n".join(re.findall(r"(?:ask=|Quiz\().*", code))
    return {key: value for key, value in questions().items() if f'"{key}"' in code}


def asks_what_should_happen(question):
    return "should" in question["question"]


def lines_of_code(page):
    code = "\n".join(re.findall("<(?:pre|code).*?</(?:pre|code)>", page, re.DOTALL))
    return {line.strip() for line in unescape(re.sub("<[^>]+>", "", code)).splitlines()}


@pytest.mark.everyday
def test_every_lesson_has_a_sheet_and_one_page_has_the_answers(pages):
    assert {*pages} == {*LESSONS, "answers"}


@pytest.mark.everyday
@pytest.mark.parametrize("name", LESSONS)
def test_a_sheet_asks_every_question_and_replies_to_none(pages, name):
    sheet, answers = words(pages[name]), words(pages["answers"])
    assert len(asked(name)) >= (2 if name == "07_counter" else 3)
    for question in asked(name).values():
        assert words(question["question"]) in sheet and words(question["question"]) in answers
        for option, reply in question["options"]:
            assert words(option) in sheet and words(option) in answers
            for sentence in re.split(r"(?<=[.?!]) ", reply):
                assert len(sentence.split()) < 3 or words(sentence) not in sheet


@pytest.mark.everyday
@pytest.mark.parametrize("name", LESSONS)
def test_no_screen_shows_what_a_question_is_about(pages, name):
    rows = [words(re.sub("<", " <", row)) for row in re.findall("<tr>.*?</tr>", pages[name], re.DOTALL)]
    for key, question in asked(name).items():
        if "schedule" in question and not asks_what_should_happen(question):
            player = Player(ask=key)
            (trace,) = player.traces[:1]
            for k in {len(trace), *(k for k in range(len(trace)) if trace.wrong(k))}:
                assert words(f"{k} {player.timeline.title(k)}") in rows


@pytest.mark.everyday
@pytest.mark.parametrize("name", LESSONS)
def test_a_question_on_what_should_happen_has_its_steps_but_no_screens(pages, name):
    sections = re.findall("<section.*?</section>", pages[name], re.DOTALL)
    runs = [question for question in asked(name).values() if "schedule" in question]
    first = [question for question in runs if asks_what_should_happen(question)]
    assert first
    for question in first:
        (section,) = [section for section in sections if words(question["question"]) in words(section)]
        assert section.count("<li>") == len(question["schedule"].splitlines())
        assert "screen" not in section and "broken" not in section


@pytest.mark.everyday
def test_the_pictures_of_the_dots_become_an_example_and_a_table_to_fill_in(pages):
    table = re.compile('deliveries">.*?</table>', re.DOTALL)
    example, task = table.findall(pages["04_causal_context"])
    (answer,) = table.findall(pages["answers"])
    assert "{ana: 2}" in example and "(ana, 4)" in example and "screen empty" not in example
    assert task.count("screen empty") == 8 and "ana" not in task
    assert "{ana: 4}" in answer and "screen empty" not in answer


@pytest.mark.everyday
@pytest.mark.parametrize("name", LESSONS)
def test_what_a_lesson_folds_is_only_in_the_answers(pages, name):
    text, _ = main_path(name)
    text = re.sub("## The published cases.*?</details>", "", text, flags=re.DOTALL)  # sheets leave this section out
    folded = re.findall("</summary>(.*?)</details>", text, re.DOTALL)
    told = [part for answer in folded for part in re.sub("```.*?```", "", answer, flags=re.DOTALL).split("\n\n")]
    told = [part for part in told if part.strip()]
    assert told
    for part in told:
        assert words(part) in words(pages["answers"]) and words(part) not in words(pages[name])


@pytest.mark.parametrize("name", [path.stem for path in EVERY])
def test_no_lesson_relies_on_a_class_to_hide_an_answer(name):
    """JupyterLab would show it. An answer belongs in the reply to its question, or in a fold."""
    cells = nbformat.read(NOTEBOOKS / f"{name}.ipynb", as_version=4).cells
    assert [cell.id for cell in cells if 'class="spoiler"' in cell.source] == []


@pytest.mark.everyday
@pytest.mark.parametrize("name", LESSONS)
def test_the_fix_is_only_in_the_answers(pages, name):
    """Some of its lines are in other versions too."""
    text, _ = main_path(name)
    fixes = re.findall("<summary>The fix</summary>.*?```python\n(.*?)```", text, re.DOTALL)
    assert fixes
    for fix in fixes:
        code = {line.strip() for line in fix.splitlines()}
        assert code <= lines_of_code(pages["answers"]) and not code <= lines_of_code(pages[name])


@pytest.mark.everyday
def test_each_question_about_starter_code_has_a_counterexample_in_the_answers(pages):
    asked = sum(pages[name].count("go wrong with the starter code") for name in LESSONS)
    assert len(re.findall(r"starter code fails[^<]*</p>\s*<ol><li>", pages["answers"])) == asked > 0


@pytest.mark.everyday
@pytest.mark.parametrize("name", LESSONS)
def test_a_sheet_says_where_to_find_a_section_that_it_lacks(pages, name):
    cells = nbformat.read(NOTEBOOKS / f"{name}.ipynb", as_version=4).cells
    text = "\n".join(cell.source for cell in cells if cell.cell_type == "markdown")
    for heading in re.findall("^##+ (.*)", text, re.MULTILINE):
        if f">{heading}</h" not in pages[name]:
            assert not re.search(f"<em>{re.escape(heading)}</em>(?! in the lesson)", pages[name])


@pytest.mark.everyday
def test_nothing_on_a_sheet_needs_a_screen(pages):
    for name in LESSONS:
        found = re.findall(r"▶|Ctrl|\b(?:click|tap|press|cell|player|editors)\b|<a ", pages[name], re.IGNORECASE)
        assert found == [], f"the worksheet of {name} is on paper, so its text may need no link, key or click"
    assert not re.search(r"▶|Ctrl|\bclick\b|<a ", pages["answers"], re.IGNORECASE)


@pytest.mark.everyday
@pytest.mark.parametrize("name", LESSONS[:5])
def test_a_recorded_story_keeps_its_code_and_what_it_prints_but_not_its_figure(pages, name):
    assert "story.replicas" in words(pages[name]) and "A timeline of" not in pages[name]
    output, _ = code_cell_with(NOTEBOOKS / f"{name}.ipynb", "timeline(story").outputs
    assert words(output.text) in words(pages[name])


@pytest.mark.everyday
def test_a_run_that_the_next_paragraph_explains_is_shown_and_not_asked(pages):
    section = pages["07_counter"].partition("<h2>A repeated message</h2>")[2].partition("<h2>")[0]
    assert "<table" in section and "asked" not in section and "screen empty" not in section


def typed(name, text, start):
    return [("insert", name, index, letter) for index, letter in enumerate(text, start)]


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("version", "start", "edits"),
    [
        ("broken", "hot tea", typed("ana", "a big ", 0) + typed("ben", "pot", 7)),
        ("fixed", "tea", typed("ana", "hot ", 0) + typed("ben", "mint ", 0)),
    ],
)
def test_the_editors_become_questions_with_right_answers(pages, version, start, edits):
    schedule = [*typed("ana", start, 0), ("merge", "ana", "ben"), *edits, ("merge", "ben", "ana")]
    (text,) = Trace("text", version, schedule, ["ana", "ben"]).view(len(schedule), "ana")
    assert f'Editors("{version}", "{start}")' in main_path("08_text")[1]
    assert text in words(pages["answers"]) and text not in words(pages["08_text"])


@pytest.mark.everyday
def test_without_a_browser_it_says_how_to_get_pdfs(built):
    folder, printed = built
    assert "CHROMIUM" in printed and not [*folder.glob("*.pdf")]


@pytest.mark.parametrize(
    "place",
    [
        "bin/chromium-headless-shell",
        "Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
        "Program Files/Google/Chrome/Application/chrome.exe",
        "Program Files (x86)/Microsoft/Edge/Application/msedge.exe",
    ],
)
def test_a_browser_is_found_where_each_system_keeps_it(place, tmp_path, monkeypatch):
    monkeypatch.delenv("CHROMIUM", raising=False)
    folders = {"PATH": "bin", "HOME": "", "PROGRAMFILES": "Program Files", "PROGRAMFILES(X86)": "Program Files (x86)"}
    for variable, folder in folders.items():
        monkeypatch.setenv(variable, str(tmp_path / folder))
    program = tmp_path / place
    program.parent.mkdir(parents=True)
    program.touch(0o755)
    assert str(program) in [shutil.which(str(usual)) for usual in usual_places()]
    assert find_browser()


@pytest.mark.everyday
def test_an_unknown_paper_size_gets_a_sentence(tmp_path):
    with pytest.raises(SystemExit, match="a5.*letter") as caught:
        run_tool(TOOL, tmp_path / "new", "a5")
    assert len(caught.value.code.splitlines()) == 1 and not (tmp_path / "new").exists()

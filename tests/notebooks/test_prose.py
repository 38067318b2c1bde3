"""The prose of the notebooks: short sentences, links that lead somewhere, and terms that are introduced."""

import re
from urllib.parse import urlsplit

import nbformat
import pytest

from binder.shared.lessons import lesson
from crdtviz.pictures.player.quiz import questions
from tests.notebooks.cells import Sources
from tests.notebooks.execute import CORE, EVERY, NOTEBOOKS
from tests.notebooks.wording import LONGEST, TERMS, sentences

LIMIT = 625_000  # bytes of a notebook; lesson 04 stores two pictures of the dots besides its players and its figures
PLAYERS = 5  # the failure, the engineer's test, a prediction, the comparison, and a limit of the fix


def cells(path, kind):
    return [cell for cell in nbformat.read(path, as_version=4).cells if cell.cell_type == kind]


@pytest.mark.parametrize("path", CORE, ids=lambda path: path.stem)
def test_no_sentence_is_longer_than_a_breath(path):
    text = "\n\n".join(cell.source for cell in cells(path, "markdown"))
    long = [sentence for sentence in sentences(text) if len(sentence.split()) > LONGEST]
    assert long == [], f"a sentence may have at most {LONGEST} words"


@pytest.mark.parametrize("path", EVERY, ids=lambda path: path.stem)
def test_links_lead_somewhere(path):
    text = "\n".join(cell.source for cell in cells(path, "markdown"))
    for target in re.findall(r"\]\(([^)]*)\)", text):
        if target.startswith("http"):
            assert re.fullmatch(r"https://[\w.-]+(/[\w.~%#?=&-]+)*/?", target), f"not a plain https link: {target}"
        elif not urlsplit(target).scheme:  # as in mailto:
            file, _, heading = target.partition("#")
            assert (path.parent / file).exists(), f"the link to {target} leads to no file"
            if heading and file.endswith(".ipynb"):
                theirs = "\n".join(cell.source for cell in cells(path.parent / file, "markdown"))
                headings = re.findall(r"^#+ (.*)$", theirs, flags=re.M)
                assert heading.replace("-", " ") in headings, f"the link to {target} leads to no heading"


@pytest.mark.parametrize("path", CORE, ids=lambda path: path.stem)
def test_a_notebook_loads_over_a_slow_network(path):
    assert path.stat().st_size < LIMIT


def main_path(path):
    return [piece for section in lesson(path.stem).sections for piece in section.pieces]


def reading(path):
    """What a learner reads on a main path: its prose, folded or not, and each question with its right reply."""
    texts = []
    for piece in main_path(path):
        if piece.kind == "text":
            texts.append(re.sub(r"```.*?```|<[^>]+>", " ", piece.text, flags=re.S))
        elif piece.kind in ("question", "quiz"):
            asked = questions()[piece.text]
            texts += [asked["question"], *(option for option, _ in asked["options"])]
            texts += [reply for _, reply in asked["options"] if reply.startswith("Correct")]
    return "\n".join(texts)


@pytest.mark.parametrize("path", CORE, ids=lambda path: path.stem)
def test_the_main_path_has_few_players(path):
    players = sum("Player(" in piece.code or "Walkthrough(" in piece.code for piece in main_path(path))
    assert players <= PLAYERS, f"the part before Going further may have at most {PLAYERS} players"


@pytest.mark.parametrize("term", TERMS)
def test_a_term_is_introduced_in_bold_before_it_is_used_and_is_in_the_glossary(term):
    course = re.sub(r"\[[^]]*\]\([^)]*\)", "", "\n".join(map(reading, CORE)))  # links name later lessons
    first = re.search(rf"\b{term}", course, flags=re.I)
    assert course[: first.start()].count("**") % 2 == 1, course[first.start() - 60 : first.end() + 60]
    glossary = Sources(NOTEBOOKS / "07_counter.ipynb")["glossary"]
    assert re.search(rf"^\| [^|]*{term}", glossary, flags=re.I | re.M)

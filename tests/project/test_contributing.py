"""Add a data type and a lesson as the manual describes, in a copy of the project."""

import re
import subprocess
import sys
from inspect import getsource
from shutil import copyfile

import nbformat
import pytest
from nbformat.v4 import new_code_cell, new_markdown_cell, new_notebook

from tests import REPOSITORY, says
from tests.notebooks.execute import EVERY
from tests.project.manual import own_lesson, read
from tests.project.repository import files
from tests.types.flag import Flag, FlagAttempt, FlagBroken, FlagFixed, flag, own_tag

USED = """
from crdtviz import BreakIt, Playground, Trace, Workshop, draw_merge_graph, save, timeline, verify

story = "north votes jazz\\nnorth -> south\\nnorth -> south"
traces = [Trace("votes", version, story, ["north", "south"]) for version in FAMILY.versions]
for number, picture in enumerate([timeline(traces), *map(draw_merge_graph, traces)]):
    save(picture, f"{number}.svg")
assert "jazz: 2" in Player("votes", story, ["north", "south"], graph=True, code=True).html()
verify("votes", type("Mine", (FAMILY.fixed,), {}))
game = BreakIt("votes", "broken", ["north", "south"], ["jazz"])
for event in (("vote", "north", "jazz"), ("merge", "north", "south"), ("merge", "north", "south")):
    game.phones.taps[event, 0].click()
assert "You broke it" in game.says.value
playground = Playground("votes")
playground.phones.taps[("vote", "ben", "eggs"), 0].click()
assert playground.good and playground.story.value == "vote ana milk\\nana -> ben\\nana -> ben\\nvote ben eggs"
assert Workshop("votes", lambda self, mine, theirs: max(mine, theirs)).solved
assert not Workshop("votes", lambda self, mine, theirs: mine or theirs).solved
"""
TEXT = read("docs/add-a-data-type.md")
MODEL, DESCRIPTION, PROGRAM, EVENTS, VIEW = re.findall("```python\n(.*?)```", TEXT, flags=re.S)
FLAG_FILE = "\n".join(
    [
        "from crdtviz.schedules import grammar",
        "from crdtviz.types.family import Family",
        *map(getsource, [Flag, FlagBroken, FlagAttempt, FlagFixed, own_tag, flag]),
        "FAMILY = flag()",
    ]
)
CLASSES = ["Votes", "VotesAttempt", "VotesBroken", "VotesFixed"]
FLAG_EVENTS = '    "wins_flag": {"enable": "r", "disable": "r", "merge": "rr"},\n'
FLAG_VIEW = """\
        if self.family == "wins_flag":
            enables = {i for i in self.known[name] if self.events[i][0] == "enable"}
            cancelled = [self.seen[i] for i in self.known[name] - enables]
            return [bool(enables.difference(*cancelled))]
"""


def run(folder, *arguments):
    done = subprocess.run([sys.executable, *arguments], cwd=folder, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


@pytest.mark.slow
def test_a_model_and_its_description_work_outside_the_package(tmp_path, monkeypatch):
    monkeypatch.setenv("PYTHONPATH", str(REPOSITORY))
    (tmp_path / "votes.py").write_text(MODEL, encoding="utf-8")
    (tmp_path / "votes_family.py").write_text(DESCRIPTION, encoding="utf-8")
    (printed,) = re.findall("```\n(1\\. .*?)```", TEXT, flags=re.S)
    assert run(tmp_path, "-c", PROGRAM + USED) == printed


@pytest.fixture
def copy(tmp_path, monkeypatch):
    """A copy of the project, which kernels import too. What is signed in it stays there."""
    project = tmp_path / "project"
    for name in files():
        (project / name).parent.mkdir(parents=True, exist_ok=True)
        copyfile(REPOSITORY / name, project / name)
    monkeypatch.setenv("PYTHONPATH", str(project))
    monkeypatch.setenv("JUPYTER_DATA_DIR", str(tmp_path / "jupyter"))
    return project


def insert(file, after, new):
    """Add text to a file, after the one line that begins with `after`."""
    old = file.read_text(encoding="utf-8")
    (line,) = re.findall(f"^{re.escape(after)}.*\n", old, flags=re.M)
    file.write_text(old.replace(line, line + new), encoding="utf-8")


def run_tests(folder, *arguments):
    return run(folder, "-m", "pytest", "-p", "no:cacheprovider", "--assert=plain", *arguments)


@pytest.mark.slow
def test_data_types_become_a_part_of_the_package_in_the_order_of_the_page(copy):
    """The example of the page, and a flag in one file: its view is a bool, and its events have no arguments."""
    models = copy / "crdtviz/models"
    types = copy / "crdtviz/types"
    meaning = copy / "tests/meaning.py"
    model = MODEL.replace("from crdtviz.models import", "from .common import")
    (models / "votes.py").write_text(model, encoding="utf-8")
    insert(models / "__init__.py", "from .tombstone_gc import", f"from .votes import {', '.join(CLASSES)}\n")
    insert(models / "__init__.py", '    "TombstoneGc",', "".join(f'    "{name}",\n' for name in CLASSES))
    description = DESCRIPTION.replace("from votes import", "from ..models.votes import")
    (types / "votes.py").write_text(description, encoding="utf-8")
    (types / "wins_flag.py").write_text(FLAG_FILE, encoding="utf-8")
    insert(types / "__init__.py", '    "text",', '    "votes",\n    "wins_flag",\n')
    insert(meaning, "EVENTS = {", EVENTS + FLAG_EVENTS)
    insert(meaning, "        elements = {event[2] ", VIEW + FLAG_VIEW)
    run_tests(copy, "-k", "votes or wins_flag or a_copy_of_the_folder")
    assert "after 3 steps" in run(copy, "-m", "crdtviz", "hunt", "votes", "broken")

    (copy / "submissions").mkdir()
    common, _, _ = MODEL.replace("(Printable)", "").partition("# A repeated merge")
    for student, rule in {"ana": "max(mine, theirs)", "ben": "theirs"}.items():
        answer = f"class Answer(Votes):\n    def entry(self, mine, theirs):\n        return {rule}\n"
        (copy / f"submissions/{student}.py").write_text(common + answer, encoding="utf-8")
    run(copy, "-m", "crdtviz", "marks", "votes", "submissions", "--class", "Answer", "--no-sandbox")
    assert says((copy / "marks/marks.csv").read_text(encoding="utf-8"), "ana.py,100, … ben.py,0,")


@pytest.mark.slow
def test_a_new_lesson_needs_only_the_steps_of_the_page(copy):
    """One lesson is the bare minimum, and the other has the cells to which the page links, except the figure."""
    (*recipe, _figure), _ = own_lesson()
    lessons = {"97_short": ["print(1 + 1)"], "98_tags": recipe}
    for name, sources in lessons.items():
        cells = [new_markdown_cell(f"# {name}\n\n## Try it"), *map(new_code_cell, sources)]
        nbformat.write(new_notebook(cells=cells), copy / f"notebooks/{name}.ipynb")
    insert(copy / "crdtviz/cli/lab.py", f'    "{EVERY[-1].stem}",', '    "97_short",\n    "98_tags",\n')
    run(copy, "-m", "tests.notebooks.execute", *lessons)
    about_all = "tables_of_lessons or every_lesson or subtitle or target_of_a_link or asked_once"
    report = run_tests(copy, "-v", "-m", "not slow", "-k", f"97_short or 98_tags or {about_all}")
    assert all(f"[{name}] PASSED" in report for name in lessons), report

"""A student's work in a clone stays out of the course, and survives an update. Untouched lessons are renewed."""

import re
import subprocess
import sys
from contextlib import closing, contextmanager
from textwrap import dedent

import nbformat
import pytest
from playwright.sync_api import expect

from tests import REPOSITORY, says
from tests.browser.lab import Lab, LabPage, play
from tests.notebooks.learner import Learner
from tests.notebooks.replay import nbval
from tests.project.manual import read
from tests.project.repository import committed, git, make

pytestmark = pytest.mark.everyday
WORKED, OPENED, UNTOUCHED, ADDED = "02_or_set", "01_lww_element_set", "03_mv_register", "09_added"
ANSWER, NEWS = "my own answer", "A sentence from the teacher."


def output_of(clone, *command):
    return subprocess.run(command, cwd=clone, capture_output=True, text=True, check=True).stdout


@contextmanager
def make_lab(context, clone, tmp_path):
    """Start what `make lab` starts, with the packages of the tests, and yield a tab."""
    arguments = make("-n", "lab", folder=clone).splitlines()[-1].partition("python ")[2].split()
    with Lab(tmp_path, [sys.executable, *arguments], clone / "crdtviz-lessons") as server:
        with closing(LabPage(context, server)) as page:
            yield page
    (tmp_path / "config").rename(tmp_path / f"config-{server.port}")  # the next start keeps only the signatures


def change_the_course(course):
    """Change three lessons, add one, and commit that without `make notebooks`."""
    for name in (WORKED, OPENED, UNTOUCHED):
        notebook = nbformat.read(course / f"notebooks/{name}.ipynb", as_version=4)
        notebook.cells[0].source += f"\n\n{NEWS}"
        nbformat.write(notebook, course / f"notebooks/{name}.ipynb")
    nbformat.write(notebook, course / f"notebooks/{ADDED}.ipynb")
    lab = course / "crdtviz/cli/lab.py"
    lab.write_text(lab.read_text().replace("COURSE = (", f'COURSE = (\n    "{ADDED}",'))
    git(course, "add", ".")
    git(course, "commit", "--message", "Change the course")


@pytest.mark.slow
def test_answers_stay_out_of_the_course_and_survive_a_pull(context, tmp_path):
    course, clone = committed(tmp_path / "course"), tmp_path / "clone"
    git(tmp_path, "clone", course, clone)
    with make_lab(context, clone, tmp_path) as page:
        page.open(OPENED)
        page.wait_idle()
        page.command("docmanager:save")  # as Jupyter does by itself
        page.open(WORKED)
        solution = Learner(WORKED).solved_code("cell-12")
        page.cell("Workshop(").locator(".cm-content").fill(f"# {ANSWER}\n{solution}")
        page.run_all()
        expect(page.notebook.get_by_text("✓ Solved").first).to_be_visible()
        page.command("docmanager:save")
    assert output_of(clone, "git", "status", "--porcelain") == ""
    output_of(clone, sys.executable, "-m", "tools.site.handouts", "build")
    assert not any(ANSWER in path.read_text() for path in (clone / "build").iterdir())
    replayed = nbval(f"crdtviz-lessons/{WORKED}.ipynb", folder=clone)
    assert replayed.returncode == 0, replayed.stdout[-2000:]

    change_the_course(course)
    git(clone, "pull")
    with make_lab(context, clone, tmp_path) as page:
        lines = re.findall("^crdtviz: .*", page.lab.log.read_text(), re.MULTILINE)
        assert [re.findall(r"(\w+)\.ipynb", line) for line in lines] == [[OPENED, UNTOUCHED], [WORKED]]
        page.raw.route("**/api/sessions*", lambda route: route.request.method == "POST" or route.continue_())
        for name, text in [(WORKED, ANSWER), (OPENED, NEWS), (UNTOUCHED, NEWS), (ADDED, NEWS)]:
            page.open(name)
            expect(page.notebook.get_by_text(text).first).to_be_attached()
            play(page.notebook.locator(".crdtviz").first)


def test_the_step_in_the_changelog_moves_the_answers_of_release_0_15(tmp_path, monkeypatch):
    if subprocess.run(["git", "cat-file", "-e", "bab5819"], cwd=REPOSITORY).returncode:
        pytest.skip("this clone does not have that release")
    monkeypatch.setenv("JUPYTER_DATA_DIR", str(tmp_path / "signatures"))
    clone, head = tmp_path / "clone", output_of(REPOSITORY, "git", "rev-parse", "HEAD").strip()
    git(tmp_path, "clone", REPOSITORY, clone)
    git(clone, "checkout", "-B", "course", head)
    git(clone, "checkout", "-b", "student", "bab5819")
    git(clone, "branch", "--set-upstream-to", "course")
    notebook = nbformat.read(clone / f"notebooks/{WORKED}.ipynb", as_version=4)
    notebook.cells[0].source = ANSWER
    work = dict.fromkeys([f"{WORKED}.ipynb", "mine.ipynb", ".hidden.txt"], nbformat.writes(notebook))
    for name, text in work.items():
        (clone / "notebooks" / name).write_text(text)

    (step,) = re.findall(r"```sh\n( *mv notebooks.*?)```", read("CHANGELOG.md"), re.DOTALL)
    output_of(clone, "sh", "-c", dedent(step))
    start = [sys.executable, "-m", "crdtviz", "lab", "--version"]
    said = subprocess.run(start, cwd=clone, capture_output=True, text=True).stderr
    assert says(said, f"newer … {WORKED}")
    assert output_of(clone, "git", "status", "--porcelain") == ""
    assert {name: (clone / "crdtviz-lessons" / name).read_text() for name in work} == work

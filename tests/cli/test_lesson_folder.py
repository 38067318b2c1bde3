"""`crdtviz lab` signs only the unchanged lessons of the course, and a damaged file does not stop it."""

import re
import shutil
import subprocess

import nbformat
import pytest
from nbformat.sign import NotebookNotary
from nbformat.v4 import new_code_cell, new_notebook, new_output

from crdtviz.cli import checksums
from crdtviz.cli.lab import COURSE, lay_out, trust
from tests import says
from tools.shared.course import lesson_files

FIRST, SECOND = "00_start_here.ipynb", "01_lww_element_set.ipynb"
SCRIPT = "<script>alert(1)</script>"
DAMAGED = [b"", b'{"cells": [', b"[]", b"{}", b'{"nbformat": 4}', b"\xff\xfe{"]


def write(path, page):
    """Write a notebook with one stored output."""
    output = new_output("display_data", {"text/html": page})
    nbformat.write(new_notebook(cells=[new_code_cell(id="cell", outputs=[output])]), path)


def is_trusted(path, **settings):
    with NotebookNotary(**settings) as notary:
        return notary.check_signature(nbformat.read(path, as_version=4))


def git(lessons, command, check=True):
    author = ["-c", "user.name=test", "-c", "user.email=test@example.org"]
    subprocess.run(["git", *author, *command.split()], cwd=lessons.parent, check=check, capture_output=True)


@pytest.fixture
def download(tmp_path, monkeypatch):
    """The folder `notebooks` of a project without git, with two lessons."""
    lessons = tmp_path / "project" / "notebooks"
    lessons.mkdir(parents=True)
    monkeypatch.setattr(checksums, "CHECKSUMS", tmp_path / "lessons.sha256")
    checksums.CHECKSUMS.touch()
    for name in (FIRST, SECOND):
        write(lessons / name, name)
        checksums.record(lessons / name)
    monkeypatch.setenv("JUPYTER_DATA_DIR", str(tmp_path / "signatures"))
    monkeypatch.setenv("JUPYTER_CONFIG_DIR", str(tmp_path))
    monkeypatch.setattr("crdtviz.cli.lab.LESSONS", lessons)
    return lessons


@pytest.fixture
def clone(download):
    """The same folder, with its lessons committed."""
    for command in ("init", "add .", "commit -m lessons"):
        git(download, command)
    return download


def test_every_lesson_of_the_course_exists():
    assert sorted(COURSE) == [path.stem for path in lesson_files()]


def test_the_checksums_are_those_of_the_lessons():
    assert [path.name for path in lesson_files() if not checksums.is_unchanged(path)] == [], "run `make notebooks`"


def test_lessons_are_copied_once_and_never_over_what_somebody_wrote(download, tmp_path):
    mine = tmp_path / "mine"
    lay_out(mine)
    write(mine / FIRST, SCRIPT)
    (mine / SECOND).unlink()
    lay_out(mine)
    assert SCRIPT in (mine / FIRST).read_text()
    assert is_trusted(mine / SECOND) and not is_trusted(mine / FIRST)


@pytest.mark.parametrize("project", ["download", "clone"])
@pytest.mark.parametrize("name", ["ana.ipynb", "01_lww_element_set_ana.ipynb", "09_homework.ipynb"])
def test_a_submission_next_to_the_lessons_is_neither_signed_nor_copied(request, tmp_path, project, name):
    lessons = request.getfixturevalue(project)
    write(lessons / name, SCRIPT)
    lay_out(lessons)
    lay_out(tmp_path / "mine")
    assert is_trusted(lessons / FIRST) and not is_trusted(lessons / name)
    assert not (tmp_path / "mine" / name).exists()


@pytest.mark.parametrize("project", ["download", "clone"])
@pytest.mark.parametrize("name", [FIRST, "02_or_set.ipynb"])
def test_a_submission_under_a_lessons_name_is_not_signed_and_neither_is_its_copy(request, tmp_path, project, name):
    lessons = request.getfixturevalue(project)
    write(lessons / name, SCRIPT)
    lay_out(lessons)
    lay_out(tmp_path / "mine")
    assert is_trusted(lessons / SECOND) and not is_trusted(lessons / name)


def test_a_submission_is_not_signed_just_because_it_was_committed(clone):
    write(clone / FIRST, SCRIPT)
    git(clone, "commit -a -m everything")
    lay_out(clone)
    assert not is_trusted(clone / FIRST)


def test_line_endings_are_no_change(download):
    for file in (download / FIRST, checksums.CHECKSUMS):
        file.write_bytes(file.read_bytes().replace(b"\n", b"\r\n"))
    lay_out(download)
    assert is_trusted(download / FIRST)


def test_the_new_version_of_a_lesson_takes_the_place_of_the_old_one(download, tmp_path):
    old = shutil.copytree(download, tmp_path / "old")
    write(download / FIRST, "a new picture")
    checksums.record(download / FIRST)
    lay_out(old)
    lay_out(download)
    assert is_trusted(download / FIRST) and is_trusted(download / SECOND) and not is_trusted(old / FIRST)


def test_a_changed_lesson_that_was_signed_stays_trusted(clone, capsys):
    write(clone / FIRST, "a new picture")
    trust(clone / FIRST)  # as `make notebooks` does
    lay_out(clone)
    assert capsys.readouterr().err == "" and is_trusted(clone / FIRST)


@pytest.mark.parametrize("place", ["project/notebooks", "mine"])
def test_one_line_names_the_lessons_that_are_not_trusted_and_the_remedy(clone, tmp_path, capsys, place):
    folder = tmp_path / place
    folder.mkdir(exist_ok=True)
    for name in (FIRST, SECOND, "notes.ipynb"):
        write(folder / name, SCRIPT)
    lay_out(folder)
    (line,) = capsys.readouterr().err.splitlines()
    assert says(line, f"{FIRST} … {SECOND} … Trust Notebook") and "notes" not in line


@pytest.mark.parametrize("file", ["jupyter_config.py", "jupyter_server_config.py", "jupyter_lab_config.py"])
def test_lessons_are_signed_where_jupyters_configuration_says(download, tmp_path, capsys, file):
    database = str(tmp_path / "elsewhere.db")
    (tmp_path / file).write_text(f"c.NotebookNotary.db_file = {database!r}")
    lay_out(download)
    assert is_trusted(download / FIRST, db_file=database) and not is_trusted(download / FIRST)
    assert capsys.readouterr().err == ""


def test_lessons_are_named_if_jupyter_keeps_no_signatures(download, tmp_path, capsys):
    (tmp_path / "jupyter_config.json").write_text('{"NotebookNotary": {"db_file": ":memory:"}}')
    lay_out(download)
    (line,) = capsys.readouterr().err.splitlines()
    assert says(line, f"{FIRST} … {SECOND} … db_file")


def test_a_lesson_that_cannot_be_signed_does_not_stop_the_others(clone, capsys):
    half_an_emoji = (clone / FIRST).read_text().replace(FIRST, r"\ud83d")
    (clone / FIRST).write_text(half_an_emoji)
    lay_out(clone)
    assert FIRST in capsys.readouterr().err and is_trusted(clone / SECOND)


@pytest.mark.parametrize("content", DAMAGED)
@pytest.mark.parametrize(("place", "remedy"), [("project/notebooks", "download"), ("mine", "this command again")])
def test_a_damaged_lesson_gets_one_line_and_stays_as_it_is(download, tmp_path, capsys, content, place, remedy):
    folder = tmp_path / place
    folder.mkdir(exist_ok=True)
    (folder / FIRST).write_bytes(content)
    lay_out(folder)
    (line,) = capsys.readouterr().err.splitlines()
    assert says(line, f"{FIRST} … rename … {remedy}")
    assert (folder / FIRST).read_bytes() == content and is_trusted(folder / SECOND)


def test_other_damaged_files_are_ignored(clone, capsys):
    (clone / "notes.ipynb").touch()
    (clone / "folder.ipynb").mkdir()
    (clone / "link.ipynb").symlink_to("nowhere")
    lay_out(clone)
    assert capsys.readouterr().err == "" and is_trusted(clone / FIRST)


def test_the_remedy_restores_a_lesson_with_conflict_markers(clone, capsys):
    write(clone / FIRST, "my answer")
    git(clone, "stash")
    write(clone / FIRST, "an update")
    checksums.record(clone / FIRST)
    git(clone, "commit -a -m update")
    git(clone, "stash pop", check=False)
    lay_out(clone)
    (command,) = re.findall("`git (.*)`", capsys.readouterr().err)
    shutil.move(clone / FIRST, clone / "mine.ipynb")
    git(clone, command)
    lay_out(clone)
    assert capsys.readouterr().err == "" and is_trusted(clone / FIRST)

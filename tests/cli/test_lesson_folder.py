"""`crdtviz lab` signs only the unchanged lessons of the course, and a damaged file does not stop it."""

import os
import re
import shutil
import subprocess

import nbformat
import pytest
from nbformat.sign import NotebookNotary
from nbformat.v4 import new_code_cell, new_notebook, new_output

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
    for name in (FIRST, SECOND):
        write(lessons / name, name)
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


@pytest.mark.parametrize("staged", [False, True])
def test_a_submission_in_place_of_a_lesson_is_not_signed_and_neither_is_its_copy(clone, tmp_path, staged):
    write(clone / FIRST, SCRIPT)
    if staged:
        git(clone, "add .")
    lay_out(clone)
    lay_out(tmp_path / "mine")
    assert is_trusted(clone / SECOND) and not is_trusted(clone / FIRST)


def install_filter(lessons, command):
    """Let git pass every notebook through a command before it compares or stores it, as nbstripout does."""
    (lessons.parent / ".gitattributes").write_text("*.ipynb filter=strip\n")
    subprocess.run(["git", "config", "filter.strip.clean", command], cwd=lessons, check=True)


def test_an_unchanged_lesson_is_signed_without_running_a_filter(clone, capsys):
    install_filter(clone, "touch filter-has-run; grep -v text/html")
    os.utime(clone / FIRST, (0, 0))  # git reads a file again only if its time has changed
    lay_out(clone)
    assert capsys.readouterr().err == "" and is_trusted(clone / FIRST)
    assert not (clone.parent / "filter-has-run").exists()


def test_a_filter_does_not_hide_a_script(clone):
    install_filter(clone, "sed s/alert.1.//")
    write(clone / FIRST, "<script></script>")
    git(clone, "commit -a -m empty")
    write(clone / FIRST, SCRIPT)
    lay_out(clone)
    assert is_trusted(clone / SECOND) and not is_trusted(clone / FIRST)


@pytest.mark.parametrize("option", ["--assume-unchanged", "--skip-worktree"])
def test_a_change_that_git_is_told_to_ignore_is_not_signed(clone, option):
    git(clone, f"update-index {option} notebooks/{FIRST}")
    write(clone / FIRST, SCRIPT)
    lay_out(clone)
    assert is_trusted(clone / SECOND) and not is_trusted(clone / FIRST)


def test_a_lesson_that_the_commit_does_not_have_is_not_signed(clone):
    write(clone / "02_or_set.ipynb", SCRIPT)
    lay_out(clone)
    assert not is_trusted(clone / "02_or_set.ipynb")


def test_nothing_is_signed_if_git_cannot_read_the_commit(clone, capsys):
    write(clone / FIRST, SCRIPT)
    (clone.parent / ".git" / "config").write_text("[broken")
    lay_out(clone)
    assert not is_trusted(clone / FIRST) and "Trust Notebook" in capsys.readouterr().err


def test_a_clone_that_belongs_to_another_user_is_compared_too(clone, monkeypatch):
    monkeypatch.setenv("GIT_TEST_ASSUME_DIFFERENT_OWNER", "1")
    write(clone / FIRST, SCRIPT)
    lay_out(clone)
    assert is_trusted(clone / SECOND) and not is_trusted(clone / FIRST)


@pytest.mark.parametrize("committed", [False, True])
def test_line_endings_are_no_change(clone, committed):
    with_lf = (clone / FIRST).read_bytes()
    (clone / FIRST).write_bytes(with_lf.replace(b"\n", b"\r\n"))
    if committed:
        git(clone, "-c core.autocrlf=false commit -a -m crlf")
        (clone / FIRST).write_bytes(with_lf)
    lay_out(clone)
    assert is_trusted(clone / FIRST)


def test_a_changed_lesson_that_was_signed_stays_trusted(clone, capsys):
    write(clone / FIRST, "a new picture")
    trust(clone / FIRST)  # as `make notebooks` does
    lay_out(clone)
    assert capsys.readouterr().err == "" and is_trusted(clone / FIRST)


@pytest.mark.parametrize("staged", [False, True])
def test_only_the_content_of_a_lesson_counts_and_not_its_mode(clone, capsys, staged):
    write(clone / SECOND, SCRIPT)
    for name in (FIRST, SECOND):
        (clone / name).chmod(0o755)
    if staged:
        git(clone, "add .")
    lay_out(clone)
    assert is_trusted(clone / FIRST) and not is_trusted(clone / SECOND)
    assert FIRST not in capsys.readouterr().err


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


def test_a_clone_shows_its_pictures_where_git_is_not_installed(clone, monkeypatch):
    monkeypatch.setenv("PATH", "")
    lay_out(clone)
    assert is_trusted(clone / FIRST)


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
    git(clone, "commit -a -m update")
    git(clone, "stash pop", check=False)
    lay_out(clone)
    (command,) = re.findall("`git (.*)`", capsys.readouterr().err)
    shutil.move(clone / FIRST, clone / "mine.ipynb")
    git(clone, command)
    lay_out(clone)
    assert capsys.readouterr().err == "" and is_trusted(clone / FIRST)

"""`crdtviz lab` keeps the copies of the lessons up to date, never loses a file, and signs only what it has copied."""

import errno
import os
import random
import shutil
import sqlite3
import subprocess
from contextlib import contextmanager, nullcontext
from itertools import count

import nbformat
import pytest
from jupyter_server.services.contents.filemanager import FileContentsManager
from nbformat.sign import NotebookNotary
from nbformat.v4 import new_code_cell, new_markdown_cell, new_notebook, new_output

from crdtviz.cli.copies import lay_out
from crdtviz.cli.lab import COURSE
from crdtviz.cli.trust import trust
from tests import REPOSITORY, says
from tests.cases import slow
from tests.notebooks.replay import nbval
from tools.shared.course import lesson_files

FIRST, SECOND = "00_start_here.ipynb", "01_lww_element_set.ipynb"
SCRIPT = "<script>alert(1)</script>"
HALF_AN_EMOJI = rb'{"nbformat": 4, "nbformat_minor": 5, "cells": [], "metadata": {"title": "\ud83d"}}'
DAMAGED = [b"", b'{"cells": [', b"[]", b"{}", b'{"nbformat": 4}', b"\xff\xfe{", b"<<<<<<< HEAD\n{}", HALF_AN_EMOJI]
CHANGES = {
    "code": lambda notebook: notebook.cells[0].update(source="answer = 42"),
    "a result": lambda notebook: notebook.cells[0].outputs.append(new_output("stream", text="won")),
    "a new cell": lambda notebook: notebook.cells.append(new_markdown_cell("My answer")),
    "a tag": lambda notebook: notebook.cells[0].metadata.update(tags=["ask"]),
    "the author": lambda notebook: notebook.metadata.update(authors=[{"name": "Ana"}]),
}


def read(path):
    return nbformat.read(path, as_version=4)


def write(path, page):
    """Write a notebook with one stored output."""
    output = new_output("display_data", {"text/html": page})
    nbformat.write(new_notebook(cells=[new_code_cell(id="cell", outputs=[output])]), path)


def work_in(path, change=CHANGES["code"]):
    """Change a trusted notebook, and save it as Jupyter does."""
    notebook = read(path)
    change(notebook)
    nbformat.write(notebook, path)
    trust(notebook)


def is_trusted(path, **settings):
    with NotebookNotary(**settings) as notary:
        return notary.check_signature(read(path))


def is_copy(path, source):
    return read(path).cells == read(source / path.name).cells and is_trusted(path)


def contents(folder):
    return [path.read_bytes() for path in folder.rglob("*") if path.is_file()]


@contextmanager
def failing_write(number, error):
    """Let one call fail, of those that complete or rename a file. They are numbered from 0."""
    calls = count()

    def failing(function):
        def call(*arguments, **options):
            if next(calls) == number:
                raise error
            return function(*arguments, **options)

        return call

    with pytest.MonkeyPatch.context() as patch:
        for name in ("fsync", "replace"):
            patch.setattr(os, name, failing(getattr(os, name)))
        yield


@pytest.fixture
def source(tmp_path, monkeypatch):
    """The folder of a course with two lessons."""
    folder = tmp_path / "notebooks"
    folder.mkdir()
    for name in (FIRST, SECOND):
        write(folder / name, name)
    monkeypatch.setenv("JUPYTER_DATA_DIR", str(tmp_path / "signatures"))
    monkeypatch.setenv("JUPYTER_CONFIG_DIR", str(tmp_path))
    return folder


@pytest.fixture
def mine(tmp_path):
    """A student's folder."""
    (tmp_path / "mine").mkdir()
    return tmp_path / "mine"


@pytest.fixture
def start(source, mine, capsys):
    """Lays out the course, by default in the student's folder, and returns the lines that were printed."""

    def call(folder=mine):
        lay_out([source / FIRST, source / SECOND], folder)
        return capsys.readouterr().err.splitlines()

    return call


def test_every_lesson_of_the_course_exists():
    assert sorted(COURSE) == [path.stem for path in lesson_files()]


def test_only_the_lessons_are_copied_and_signed(start, source, mine):
    write(source / "ana.ipynb", SCRIPT)
    assert start() == []
    assert sorted(path.name for path in mine.iterdir()) == [FIRST, SECOND]
    assert is_copy(mine / FIRST, source) and is_copy(mine / SECOND, source)
    assert not is_trusted(source / "ana.ipynb")


def test_starting_again_writes_no_file(start, mine):
    start()
    work_in(mine / FIRST)
    before = {path: path.stat().st_mtime_ns for path in mine.iterdir()}
    assert start() == []
    assert {path: path.stat().st_mtime_ns for path in mine.iterdir()} == before


@pytest.mark.parametrize("change", CHANGES.values(), ids=CHANGES)
def test_an_update_replaces_only_the_untouched_copy_and_names_the_other(start, source, mine, change):
    start()
    work_in(mine / FIRST, change)
    work = (mine / FIRST).read_bytes()
    for name in (FIRST, SECOND):
        write(source / name, "a new picture")
    line, kept = start()
    assert says(line, f"newer … {FIRST} … rename") and SECOND not in line
    assert SECOND in kept and FIRST not in kept
    assert (mine / FIRST).read_bytes() == work and is_copy(mine / SECOND, source)

    (mine / FIRST).rename(mine / "my_answers.ipynb")
    assert start() == []
    assert is_copy(mine / FIRST, source) and (mine / "my_answers.ipynb").read_bytes() == work


def test_work_survives_several_updates(start, source, mine):
    start()
    for picture in ("second", "third"):
        write(source / FIRST, picture)
        start()
    assert is_copy(mine / FIRST, source)
    work_in(mine / FIRST)
    for picture in ("fourth", "third", "fifth"):
        write(source / FIRST, picture)
        assert bool(start()) == (picture != "third")
        assert read(mine / FIRST).cells[0].source == "answer = 42"


def test_another_kernel_and_other_line_endings_are_no_work(start, source, mine):
    start()
    kernel = {"kernelspec": {"name": "conda", "display_name": "Conda"}, "language_info": {"name": "python"}}
    work_in(mine / FIRST, lambda notebook: notebook.metadata.update(kernel))
    (mine / FIRST).write_bytes((mine / FIRST).read_bytes().replace(b"\n", b"\r\n"))
    write(source / FIRST, "a new picture")
    start()
    assert is_copy(mine / FIRST, source)


def test_untouched_copies_are_trusted_on_another_computer(start, source, mine, tmp_path):
    start()
    shutil.rmtree(tmp_path / "signatures")
    assert start() == [] and is_copy(mine / FIRST, source)


def test_a_copy_that_a_teacher_has_made_the_lesson_gets_later_updates(start, source, mine):
    start()
    work_in(mine / FIRST)
    shutil.copy(mine / FIRST, source / FIRST)
    start()
    write(source / FIRST, "a new picture")
    start()
    assert is_copy(mine / FIRST, source)


def test_answers_that_were_once_in_the_course_are_kept_and_one_line_says_where(start, source, mine):
    original = (source / FIRST).read_bytes()
    work_in(source / FIRST)  # git stash pop
    start()
    answers = (mine / FIRST).read_bytes()
    (source / FIRST).write_bytes(original)  # git checkout
    (line,) = start()
    (kept,) = [path for path in mine.rglob("*.ipynb") if path.read_bytes() == answers]
    assert says(line, f"{FIRST} … {kept.parent}") and kept.parent != mine
    assert is_copy(mine / FIRST, source) and is_trusted(kept)
    assert start() == []


def test_the_same_content_is_kept_once_and_work_in_a_kept_copy_stays(start, source, mine):
    def publish(*pictures):
        for picture in pictures:
            write(source / FIRST, picture)
            start()

    publish("one", "two", "one", "two", "one")
    kept = sorted(mine.glob("*/*.ipynb"))
    assert len(kept) == 2
    work_in(kept[0])
    before = contents(mine)
    publish("two")
    assert set(before) <= set(contents(mine))


@pytest.mark.everyday
def test_nbval_leaves_out_the_kept_copies(start, source, mine):
    for text in ("raise ValueError", "pass"):
        for name in (FIRST, SECOND):
            nbformat.write(new_notebook(cells=[new_code_cell(text)]), source / name)
        start()
    replayed = nbval("--nbval-current-env", mine, folder=mine.parent)
    assert replayed.returncode == 0 and "2 passed" in replayed.stdout, replayed.stdout


def test_a_link_stays_a_link_and_is_named_if_it_is_outdated(start, source, mine, tmp_path):
    start()
    (mine / FIRST).rename(tmp_path / "synced.ipynb")
    (mine / FIRST).symlink_to(tmp_path / "synced.ipynb")
    (mine / SECOND).unlink()
    (mine / SECOND).symlink_to(source / SECOND)
    trust(read(source / SECOND))
    assert start() == []
    write(source / FIRST, "a new picture")
    (line,) = start()
    assert says(line, f"newer … {FIRST}")
    (tmp_path / "synced.ipynb").unlink()
    (line,) = start()
    assert says(line, f"cannot read … {FIRST}")
    assert (mine / FIRST).is_symlink() and (mine / SECOND).is_symlink()


@pytest.mark.everyday
@pytest.mark.parametrize("number", range(6))
@pytest.mark.parametrize("code", [errno.ENOSPC, errno.EROFS, errno.EACCES])
def test_a_failed_write_gets_one_line_and_the_next_start_makes_up_for_it(start, source, mine, code, number):
    start()
    before = (mine / FIRST).read_bytes()
    write(source / FIRST, "a new picture")
    (mine / SECOND).unlink()
    with failing_write(number, OSError(code, os.strerror(code))):
        (line,) = start()
    assert says(line, f"{FIRST} … {os.strerror(code)}")
    assert (mine / FIRST).read_bytes() == before and is_copy(mine / SECOND, source)
    assert not list(mine.rglob(".*")), "no part of a file is left"
    start()
    assert is_copy(mine / FIRST, source) and contents(mine).count(before) == 1


def test_lessons_are_copied_although_their_signatures_cannot_be_written(start, source, mine, monkeypatch):
    def fail(*_):
        raise sqlite3.OperationalError("database is locked")

    monkeypatch.setattr("nbformat.sign.SQLiteSignatureStore.store_signature", fail)
    (line,) = start()
    assert says(line, f"{FIRST} … {SECOND} … locked")
    assert read(mine / SECOND).cells == read(source / SECOND).cells


@pytest.mark.parametrize("number", range(3))
def test_a_second_command_can_run_while_the_first_one_writes(start, source, mine, monkeypatch, number):
    start()
    before = (mine / FIRST).read_bytes()
    write(source / FIRST, "a new picture")
    calls, replace = count(), os.replace

    def replace_later(*paths):
        if next(calls) == number:
            lay_out([source / FIRST], mine)
        replace(*paths)

    monkeypatch.setattr(os, "replace", replace_later)
    assert not any("cannot" in line for line in start())
    assert is_copy(mine / FIRST, source) and contents(mine).count(before) == 1


def interrupt_a_save(path):
    """Leave the files as Jupyter's server does if it dies while it saves."""
    shutil.copy(path, path.with_name(f".~{path.name}"))
    path.write_bytes(path.read_bytes()[:50])


def test_after_an_interrupted_save_jupyter_restores_the_answers(start, mine):
    start()
    work_in(mine / FIRST)
    interrupt_a_save(mine / FIRST)
    (line,) = start()
    assert says(line, f"{FIRST} … open … JupyterLab")
    opened = FileContentsManager(root_dir=str(mine)).get(FIRST)
    assert opened["content"].cells[0].source == "answer = 42"


def test_the_answers_of_an_interrupted_save_are_kept_if_the_lesson_was_renamed(start, mine):
    start()
    work_in(mine / FIRST)
    answers = (mine / FIRST).read_bytes()
    interrupt_a_save(mine / FIRST)
    (mine / FIRST).rename(mine / "damaged.ipynb")
    start()
    jupyter = FileContentsManager(root_dir=str(mine))
    jupyter.save(jupyter.get(FIRST), FIRST)
    assert answers in contents(mine)


@pytest.mark.parametrize("seed", [0, *map(slow, range(1, 20))])
def test_every_text_that_was_ever_in_the_folder_is_still_in_it(start, source, mine, seed):
    chance = random.Random(seed)
    ever = set()
    for step in range(40):
        name = chance.choice([FIRST, SECOND])
        action = chance.choice(["edit", "change the source", "restore the source", "start", "start", "fail"])
        if action == "edit" and (copies := sorted(mine.rglob("*.ipynb"))):
            cell = new_markdown_cell(f"answer {step}")
            work_in(chance.choice(copies), lambda notebook, cell=cell: notebook.cells.append(cell))
        elif action == "change the source":
            work_in(source / name, lambda notebook, step=step: notebook.cells[0].update(source=f"text {step}"))
        elif action == "restore the source":
            write(source / name, name)
        else:
            before = contents(mine)
            error = OSError(errno.ENOSPC, "No space")
            with failing_write(chance.randrange(8), error) if action == "fail" else nullcontext():
                start()
            assert set(before) <= set(contents(mine))
        present = {cell.source for path in mine.rglob("*.ipynb") for cell in read(path).cells}
        ever |= present
        assert ever == present


@pytest.mark.everyday
def test_the_copies_of_release_0_15_stay_and_are_named(source, mine, capsys):
    for name in COURSE[:9]:
        shown = subprocess.run(["git", "show", f"bab5819:notebooks/{name}.ipynb"], cwd=REPOSITORY, capture_output=True)
        if shown.returncode:
            pytest.skip("this clone does not have that release")
        (mine / f"{name}.ipynb").write_bytes(shown.stdout)
        write(source / f"{name}.ipynb", "a new picture")
    work_in(mine / FIRST)
    before = contents(mine)
    lay_out(lesson_files(source), mine)
    line, *_ = capsys.readouterr().err.splitlines()
    assert says(line, f"newer … {' … '.join(COURSE[:9])} … rename") and contents(mine) == before


@pytest.mark.parametrize("name", [FIRST, "ana.ipynb"])
def test_a_file_that_someone_put_into_the_folder_is_never_signed(start, mine, name):
    write(mine / name, SCRIPT)
    start()
    assert SCRIPT in (mine / name).read_text() and not is_trusted(mine / name)


def test_one_line_names_the_copies_that_were_changed_elsewhere_and_the_remedy(start, mine):
    start()
    write(mine / "notes.ipynb", SCRIPT)
    for name in (FIRST, SECOND):
        (mine / name).write_text((mine / name).read_text().replace(name, SCRIPT))
    (line,) = start()
    assert says(line, f"{FIRST} … {SECOND} … Trust Notebook") and "notes" not in line
    assert not is_trusted(mine / FIRST)


def test_the_lessons_themselves_are_signed_and_stay_as_they_are(start, source):
    write(source / "ana.ipynb", SCRIPT)
    before = {path: path.read_bytes() for path in source.iterdir()}
    assert start(source / ".." / source.name) == []
    assert {path: path.read_bytes() for path in source.iterdir()} == before
    assert is_trusted(source / FIRST) and not is_trusted(source / "ana.ipynb")


@pytest.mark.parametrize("file", ["jupyter_config.py", "jupyter_server_config.py", "jupyter_lab_config.py"])
def test_lessons_are_signed_where_jupyters_configuration_says(start, mine, tmp_path, file):
    database = str(tmp_path / "elsewhere.db")
    (tmp_path / file).write_text(f"c.NotebookNotary.db_file = {database!r}")
    assert start() == []
    assert is_trusted(mine / FIRST, db_file=database) and not is_trusted(mine / FIRST)


def test_lessons_are_named_if_jupyter_keeps_no_signatures(start, tmp_path):
    (tmp_path / "jupyter_config.json").write_text('{"NotebookNotary": {"db_file": ":memory:"}}')
    (line,) = start()
    assert says(line, f"{FIRST} … {SECOND} … db_file")


@pytest.mark.everyday
@pytest.mark.parametrize("content", DAMAGED)
@pytest.mark.parametrize(("place", "remedy"), [("notebooks", "rename … restore"), ("mine", "open … rename")])
def test_a_damaged_file_gets_one_line_and_stays_as_it_is(start, mine, tmp_path, content, place, remedy):
    (tmp_path / place / FIRST).write_bytes(content)
    (line,) = start()
    assert says(line, f"{FIRST} … {remedy}")
    assert (tmp_path / place / FIRST).read_bytes() == content and is_trusted(mine / SECOND)


def test_a_missing_lesson_gets_one_line_and_its_copy_stays(start, source, mine):
    start()
    (source / FIRST).unlink()
    (line,) = start()
    assert says(line, f"{FIRST} … missing") and is_trusted(mine / FIRST)


def test_other_damaged_files_are_ignored(start, mine):
    (mine / "notes.ipynb").touch()
    (mine / "folder.ipynb").mkdir()
    (mine / "link.ipynb").symlink_to("nowhere")
    assert start() == [] and is_trusted(mine / FIRST)

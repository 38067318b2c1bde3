"""Former paths work in every way of importing. tests/earlier checks that none is missing."""

import compileall
import os
import pickle
import subprocess
import sys
from importlib import import_module
from shutil import copytree, ignore_patterns, make_archive

import pytest

import crdtviz
from crdtviz.compat.table import FORMER
from tests import REPOSITORY


def test_every_row_of_the_table_can_be_imported():
    for former, entries in FORMER.items():
        module = import_module(f"crdtviz.{former}")
        assert all(hasattr(module, entry.split("=")[0]) for entry in entries.split() if "=" in entry)


@pytest.mark.parametrize(
    "code",
    [
        "import crdtviz; crdtviz.words.plot, crdtviz.runs.play, crdtviz.player.quiz.questions",
        "from crdtviz.widgets.walkthrough import WIDGET_VIEW; from crdtviz.workshop import KINDS",
        "from crdtviz import freezer, stage; freezer.Freezer, stage.Stage",
        "import crdtviz.player.timeline; crdtviz.player.timeline.Timeline, crdtviz.player.Player",
        "from crdtviz.runs import *; from crdtviz.words import *; Trace, following, sentence",
        "player = trace = 1; from crdtviz.player import *; from crdtviz.runs import *; assert player == trace == 1",
        "import crdtviz, importlib; importlib.reload(crdtviz); import crdtviz.hunt; assert callable(crdtviz.hunt)",
    ],
)
def test_a_former_path_works_as_the_first_import(code):
    subprocess.run([sys.executable, "-c", code], check=True, timeout=60)


def test_a_stored_pickle_finds_its_class():
    assert pickle.loads(b"ccrdtviz.found\nFound\n.") is pickle.loads(b"ccrdtviz.hunt\nFound\n.") is crdtviz.Found


def test_a_folder_that_git_left_behind_does_not_hide_a_former_path(tmp_path):
    copytree(REPOSITORY / "crdtviz", tmp_path / "crdtviz")
    (tmp_path / "crdtviz/player/__pycache__").mkdir(parents=True, exist_ok=True)
    subprocess.run([sys.executable, "-c", "from crdtviz.player import Player"], cwd=tmp_path, check=True, timeout=60)


WITHOUT_SOURCE_FILES = """
import os
import crdtviz
from crdtviz.pictures.timeline import one_schedule
from crdtviz.records import solve
from crdtviz.runs import play
from crdtviz.types.family import shown

assert crdtviz.__file__.startswith(os.environ["PYTHONPATH"])
assert crdtviz.Trace("or_set", "fixed", "add ana milk; ana -> ben").view(-1, "ben") == ["milk"]
"""


@pytest.mark.parametrize("form", ["zip", "bytecode"])
def test_the_package_can_be_imported_without_source_files_on_disk(tmp_path, form):
    path = tmp_path / "library"
    copytree(REPOSITORY / "crdtviz", path / "crdtviz", ignore=ignore_patterns("__pycache__"))
    if form == "zip":
        path = make_archive(str(path), "zip", path)
    else:
        compileall.compile_dir(path, legacy=True, quiet=1)
        for source in path.rglob("*.py"):
            source.unlink()
    environment = {**os.environ, "PYTHONPATH": str(path)}
    subprocess.run([sys.executable, "-c", WITHOUT_SOURCE_FILES], cwd=tmp_path, env=environment, check=True, timeout=60)


MOVED = {
    "figures": "one_schedule",
    "graphs.drawing": "too_large",
    "pictures.graphs.drawing": "too_large",
    "pictures.timeline": "check_picture figure_traces one_schedule LabelledTraces",
    "playground": "Panel choices touchable",
    "widgets.break_it": "run_versions what_stopped",
    "widgets.counterexamples": "keep_counterexample kept_counterexample",
    "widgets.playground.edits": "own_or_typed shifted",
}


@pytest.mark.parametrize("path", MOVED)
def test_a_helper_that_has_moved_can_be_imported_from_its_former_place(path):
    module = import_module(f"crdtviz.{path}")
    for name in MOVED[path].split():
        assert callable(getattr(module, name))

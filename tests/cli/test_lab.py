"""`crdtviz lab`: which word is the folder, and what JupyterLab is started with."""

import errno
import shutil
from pathlib import Path

import pytest

from crdtviz.cli.entry import main
from tests import says


@pytest.fixture
def lab(tmp_path, monkeypatch):
    """Runs the command in the empty folder `here`; gives the arguments for JupyterLab, which does not start."""
    monkeypatch.setenv("JUPYTER_DATA_DIR", str(tmp_path / "signatures"))
    monkeypatch.setenv("JUPYTER_CONFIG_PATH", "")  # the command changes it
    (tmp_path / "here").mkdir()
    monkeypatch.chdir(tmp_path / "here")

    def call(*words):
        given = []
        monkeypatch.setattr("jupyterlab.labapp.main", given.extend)
        assert main(["lab", *words]) == 0
        return given

    return call


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("words", "folder", "passed"),
    [
        ("--port 8899", "crdtviz-lessons", "--port=8899"),
        ("--ServerApp.port 8899 --ip 127.0.0.1", "crdtviz-lessons", "--ServerApp.port=8899 --ip=127.0.0.1"),
        ("--port 8899 mine", "mine", "--port=8899"),
        ("--port=8899 mine", "mine", "--port=8899"),
        ("--no-browser mine", "mine", "--no-browser"),
        ("port --port 8899 --no-browser", "port", "--port=8899 --no-browser"),
    ],
)
def test_the_value_of_an_option_is_not_the_folder(lab, tmp_path, words, folder, passed):
    assert " ".join(lab(*words.split())).endswith(f" {passed}")
    assert [path.name for path in (tmp_path / "here").iterdir()] == [folder]


@pytest.mark.everyday
@pytest.mark.parametrize("curve", [True, False])
def test_messages_to_kernels_are_encrypted_only_where_that_is_possible(lab, monkeypatch, curve):
    monkeypatch.setattr("zmq.has", lambda feature: curve)
    assert ("--KernelManager.transport_encryption=auto" in lab()) == curve


def root_of(arguments):
    (root,) = [word.partition("=")[2] for word in arguments if word.startswith("--ServerApp.root_dir=")]
    return Path(root).resolve()


@pytest.mark.everyday
@pytest.mark.parametrize(("folder", "inside"), [("crdtviz-lessons", "."), ("crdtviz-lessons", "notes"), ("mine", ".")])
def test_inside_a_students_folder_its_lessons_open(lab, monkeypatch, folder, inside):
    mine = root_of(lab(folder))
    (mine / "02_or_set.ipynb").rename(mine / "my_answers.ipynb")
    (mine / inside).mkdir(exist_ok=True)
    monkeypatch.chdir(mine / inside)
    assert root_of(lab()) == mine
    assert not list(mine.rglob("crdtviz-lessons"))


@pytest.mark.everyday
@pytest.mark.parametrize("name", ["Downloads", "crdtviz-lessons"])
def test_a_folder_with_one_download_or_just_the_usual_name_is_not_taken_for_the_students(lab, monkeypatch, name):
    mine = root_of(lab("mine"))
    other = mine.with_name(name)
    other.mkdir()
    if name == "Downloads":
        shutil.copy(mine / "02_or_set.ipynb", other)
    monkeypatch.chdir(other)
    assert root_of(lab()) == other / "crdtviz-lessons"


def test_jupyterlab_starts_although_nothing_can_be_written(lab, monkeypatch, capsys):
    def fail(_):
        raise OSError(errno.ENOSPC, "No space left on device")

    monkeypatch.setattr("os.fsync", fail)
    assert lab()
    (line,) = capsys.readouterr().err.splitlines()
    assert says(line, "00_start_here.ipynb … No space")

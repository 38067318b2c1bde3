"""`crdtviz lab`: which word is the folder, and what JupyterLab is started with."""

import pytest

from crdtviz.cli.entry import main
from tests.cases import everyday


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


@pytest.mark.parametrize(
    ("words", "folder", "passed"),
    [
        ("--port 8899", "crdtviz-lessons", "--port=8899"),
        everyday("--ServerApp.port 8899 --ip 127.0.0.1", "crdtviz-lessons", "--ServerApp.port=8899 --ip=127.0.0.1"),
        ("--port 8899 mine", "mine", "--port=8899"),
        everyday("--port=8899 mine", "mine", "--port=8899"),
        ("--no-browser mine", "mine", "--no-browser"),
        everyday("port --port 8899 --no-browser", "port", "--port=8899 --no-browser"),
    ],
)
def test_the_value_of_an_option_is_not_the_folder(lab, tmp_path, words, folder, passed):
    assert " ".join(lab(*words.split())).endswith(f" {passed}")
    assert [path.name for path in (tmp_path / "here").iterdir()] == [folder]


@pytest.mark.parametrize("curve", [True, False])
def test_messages_to_kernels_are_encrypted_only_where_that_is_possible(lab, monkeypatch, curve):
    monkeypatch.setattr("zmq.has", lambda feature: curve)
    assert ("--KernelManager.transport_encryption=auto" in lab()) == curve

"""If the package index fails, an installation names it, and does not blame a pinned version."""

import os
import socket
import subprocess
import sys
from contextlib import contextmanager

import pytest

from tests import says
from tests.browser.servers import Quiet, python_server
from tests.cases import slow
from tests.project.repository import committed, outside_make
from tests.project.requirements import pinned_versions
from tests.tools.wheels import write_wheel
from tools import install

CAUSES = {401: "index … login", 403: "index … 403", 503: "index … 503", None: "cannot reach … index"}


@contextmanager
def failing_index(folder, status):
    """Give the address of an index that always answers with a status. With None, it refuses connections."""

    class Failing(Quiet):
        def do_GET(self):
            self.send_error(status)

    if status:
        with python_server(folder, Failing) as address:
            yield address
    else:
        with socket.socket() as closed:
            closed.bind(("127.0.0.1", 0))  # the port is ours, and nothing listens on it
            yield f"http://127.0.0.1:{closed.getsockname()[1]}/"


@pytest.fixture(autouse=True)
def only_that_index(status, tmp_path, monkeypatch):
    for name in list(os.environ):
        if name.startswith("PIP_"):
            monkeypatch.delenv(name)
    monkeypatch.setenv("PIP_CONFIG_FILE", os.devnull)
    monkeypatch.setenv("PIP_RETRIES", "1")
    monkeypatch.setenv("no_proxy", "127.0.0.1")
    with failing_index(tmp_path, status) as address:
        monkeypatch.setenv("PIP_INDEX_URL", address)
        yield


@pytest.fixture
def constraints(tmp_path):
    file = tmp_path / "constraints.txt"
    file.write_text("plum-jam==1\n")
    return file


@pytest.mark.parametrize("status", [slow(401), 403, slow(503), slow(None)])
@pytest.mark.parametrize("is_build_tool", [False, slow(True)])
def test_the_last_line_has_the_cause_and_the_pins_stay(status, is_build_tool, constraints, tmp_path, capsys):
    (tmp_path / "pyproject.toml").write_text('[build-system]\nrequires = ["plum-jam"]\nbuild-backend = "plum_jam"')
    assert install.main(constraints, [str(tmp_path) if is_build_tool else "plum-jam"]) != 0
    messages = capsys.readouterr().err
    assert says(messages.splitlines()[-1], f"{CAUSES[status]} … make again")
    assert "plum-jam==1" not in messages and "Traceback" not in messages
    assert pinned_versions(constraints) == {"plum-jam": "1"}


@pytest.mark.slow
@pytest.mark.parametrize("status", [403, None])
def test_another_version_is_taken_from_a_source_that_works(status, constraints, tmp_path, capsys):
    write_wheel(tmp_path, "plum_jam", 2)
    target = tmp_path / "installed"
    assert install.main(constraints, ["--find-links", str(tmp_path), "--target", str(target), "plum-jam"]) == 0
    assert "plum-jam==1" in capsys.readouterr().err
    assert (target / "plum_jam-2.dist-info").exists()


@pytest.mark.slow
@pytest.mark.parametrize("status", [404])
def test_an_index_that_only_lacks_a_package_is_not_said_to_fail(status, constraints, capsys):
    assert install.main(constraints, ["plum-jam"]) != 0
    assert "No matching distribution" in capsys.readouterr().err.splitlines()[-1]


@pytest.mark.slow
@pytest.mark.parametrize("status", [401, 403, 503])
def test_make_lab_ends_with_the_cause_and_does_not_wait_for_input(status, tmp_path):
    clone = committed(tmp_path / "clone")
    command = ["make", "lab", f"PYTHON={sys.executable}"]
    pipes = {"stdin": subprocess.PIPE, "stderr": subprocess.PIPE}
    with subprocess.Popen(command, cwd=clone, env=outside_make(), text=True, **pipes) as make:
        assert make.wait(timeout=300) != 0  # its input stays open, like that of a terminal
        *_, message, _line_of_make = make.stderr.read().splitlines()
    assert says(message, f"{CAUSES[status]} … make again")

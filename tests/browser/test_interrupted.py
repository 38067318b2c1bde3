"""After Ctrl+C during the first `make lab`, the next run opens a lesson whose widgets work."""

import os
import signal
import subprocess
import time
from contextlib import closing

import pytest
from playwright.sync_api import expect

from tests import says
from tests.browser.lab import Lab, LabPage
from tests.project.repository import committed, make, outside_make

# Each moment is the one at which a file appears in the environment.
MOMENTS = {
    "pip is added": "lib/*/site-packages/pip/__main__.py",
    "a library is unpacked": "lib/*/site-packages/numpy",
    "JupyterLab has metadata but lacks assets": "share/jupyter/lab/static",
}


def as_in_a_terminal():
    """Give a process its own group, and let it notice Ctrl+C, which a job in the background ignores."""
    os.setpgid(0, 0)
    signal.signal(signal.SIGINT, signal.SIG_DFL)


def interrupt(clone, pattern):
    """Run `make lab`, and press Ctrl+C as soon as a file appears. Return what it printed."""
    command = ["make", "lab", "ARGS=--version"]
    output = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT, "text": True}
    with subprocess.Popen(command, cwd=clone, env=outside_make(), preexec_fn=as_in_a_terminal, **output) as process:
        while not any((clone / ".venv").glob(pattern)):
            assert process.poll() is None, process.stdout.read()
            time.sleep(0.005)
        os.killpg(process.pid, signal.SIGINT)
        return process.stdout.read()


def opens_a_lesson_with_widgets(context, clone, folder):
    make("lab", "ARGS=--version", folder=clone)
    command = [clone / ".venv/bin/python", "-m", "crdtviz", "lab"]
    with Lab(folder, command, clone / "crdtviz-lessons") as server, closing(LabPage(context, server)) as page:
        page.open("00_start_here.ipynb")
        page.run_all()
        page.notebook.get_by_role("button", name="Add milk").first.click()
        expect(page.notebook.get_by_title("ana removes milk").first).to_be_visible()


@pytest.mark.slow
def test_make_lab_works_after_it_was_interrupted_again_and_again(context, tmp_path):
    clone = committed(tmp_path / "clone")
    for moment, pattern in MOMENTS.items():
        printed = interrupt(clone, pattern)
        assert says(printed, "interrupted … make again"), moment
    opens_a_lesson_with_widgets(context, clone, tmp_path)

"""Build the web site, and find the parts of a live notebook."""

import subprocess
import sys
from pathlib import Path

from tests import REPOSITORY

READY = "window.jupyterapp?.shell.currentWidget?.sessionContext?.kernelDisplayStatus == 'idle'"
# Text cells are rendered after the outputs, and then move them down.
RENDERED = "document.querySelector('.jp-MarkdownCell h1') != null"
EXERCISE = ".jp-Cell:has([data-jupyter-id='Your-turn']) ~ .jp-CodeCell"


def build(folder: Path) -> Path:
    command = [sys.executable, "-m", "tools.site.build", str(folder)]
    done = subprocess.run(command, cwd=REPOSITORY, capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
    return folder

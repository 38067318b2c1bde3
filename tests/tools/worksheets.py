"""Write the worksheets for a test."""

import os
from unittest.mock import patch

from tests.notebooks.execute import EVERY
from tests.tools import run_tool

LESSONS = [path.stem for path in EVERY if path.match("0[1-578]_*")]
TOOL = "tools.worksheets.build"


def write_pages(folder):
    """Write the pages, without PDFs: no browser has this name. Return what is printed."""
    with patch.dict(os.environ, CHROMIUM="no-browser"):
        return run_tool(TOOL, folder)

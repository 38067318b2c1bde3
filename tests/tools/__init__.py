"""Tests of tools/. This folder also has three scripts for maintainers: `mutants`, `notebook_text` and `pictures`."""

import runpy
import warnings
from contextlib import redirect_stdout
from io import StringIO
from unittest.mock import patch


def run_tool(module: str, *arguments: object) -> str:
    """Do what `python -m module` does, and return what it prints. A new Python would take seconds to load nbconvert."""
    with patch("sys.argv", [module, *map(str, arguments)]), redirect_stdout(StringIO()) as printed:
        with warnings.catch_warnings():
            warnings.filterwarnings("ignore", category=RuntimeWarning, module="runpy")  # a test has imported it
            runpy.run_module(module, run_name="__main__")
    return printed.getvalue()

"""Set up nbval: it replays the course, compares figures too, and reports in a few lines.

It ignores styles and scripts, and notices stripped outputs, unknown magic commands and a kernel that dies.
pyproject.toml loads this plugin. A conftest.py would have to be in the learners' folder.
"""

import re
from collections.abc import Generator
from contextlib import suppress
from difflib import unified_diff
from importlib.util import find_spec
from pathlib import Path
from queue import Empty
from time import monotonic
from typing import Any
from unittest.mock import patch

import pytest

from tests.notebooks.nbval_figures import changed_figures, report_skipped_pixels
from tests.notebooks.warm_up import warm_up
from tools.shared import course

REPLACEMENTS = Path(__file__).with_name("nbval.cfg")
NOTEBOOKS = ("tests/notebooks/exercises.ipynb", "notebooks")  # the exercises take longest, so they come first
OPTIONAL_IMPORT = "try:\n    from pycrdt import"
MOST_LINES = 16  # of the difference in one cell
REMEDY = "If this change is intended, {} to store it."
REMEDY_IF_STRIPPED = "To store it, {}, and do not let a tool such as nbstripout remove it."
FORMS = ("text/markdown", "text/plain", "text/html")  # a report shows the first one that has changed
_CHANGED_FIGURES = pytest.StashKey[list[str]]()
_IS_WARM = pytest.StashKey[bool]()


def pytest_configure(config: pytest.Config) -> None:
    """Choose the notebooks and the kernel if none are named, and name the file of replacements."""
    uses_nbval = config.getoption("nbval", False) or config.getoption("nbval_lax", False)
    if uses_nbval and config.args_source is pytest.Config.ArgsSource.TESTPATHS:
        config.args = list(NOTEBOOKS)
    # JupyterLab saves the name of its kernel in a notebook, and that kernel may not exist here.
    if uses_nbval and not config.option.nbval_kernel_name and not config.option.current_env:
        config.option.nbval_current_env = True
    # As an option in pyproject.toml, this path would depend on the current folder.
    if not config.getoption("nbval_sanitize_with", None) and not config.getoption("sanitize_with", None):
        config.option.nbval_sanitize_with = str(REPLACEMENTS)


def _named_paths(config: pytest.Config) -> list[Path]:
    folder = config.invocation_params.dir
    return [(folder / argument).resolve() for argument in config.args]


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """In the folder of the lessons, ignore whatever is neither a lesson nor named on the command line."""
    if collection_path.parent.resolve() != course.NOTEBOOKS:
        return None
    if collection_path.stem in course.COURSE or collection_path.resolve() in _named_paths(config):
        return None
    return True


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter, config: pytest.Config) -> None:
    """Say what was not checked."""
    if course.NOTEBOOKS in _named_paths(config):
        course.report_others()
    report_skipped_pixels(terminalreporter)


def pytest_itemcollected(item: Any) -> None:
    """Give every cell an execution count. nbval compares nothing in a cell without one, and nbstripout removes it."""
    if hasattr(item, "cell") and item.cell.execution_count is None:
        item.cell.execution_count = 0


@pytest.hookimpl(trylast=True)  # after nbval has started the kernel
def pytest_runtest_setup(item: Any) -> None:
    """Prepare a new kernel, and skip an optional cell if its library is missing, because it would print advice."""
    if not hasattr(item, "cell"):
        return
    if item.parent.timed_out:  # nbval would wait for each further cell as well
        pytest.skip("An earlier cell of this notebook has not finished.")
    if _IS_WARM not in item.parent.stash:
        item.parent.stash[_IS_WARM] = True
        warm_up(item.parent.kernel.kc)
    if OPTIONAL_IMPORT in item.cell.source and not find_spec("pycrdt"):
        pytest.skip("Some optional cells need pycrdt. To replay them too, run: pip install pycrdt")


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call(item: Any) -> Generator[None]:
    """Fail a cell if the kernel replies with an error. nbval sees only outputs, and a UsageError is just printed."""
    if not hasattr(item, "cell") or item.options["check_exception"]:
        return (yield)
    kernel = item.parent.kernel
    get_message = kernel.get_message
    reply: dict[str, Any] = {}

    def keep_reply(stream: str, timeout: float | None = None) -> dict[str, Any]:
        message = get_message(stream, timeout=timeout)
        if message["msg_type"] == "execute_reply":
            reply.update(message["content"])
        return message

    with patch.object(kernel, "get_message", keep_reply):
        yield
    if reply.get("status") == "error":
        item.raise_cell_error(f"The cell stopped with {reply['ename']}: {reply['evalue']}")


@pytest.hookimpl(wrapper=True, specname="pytest_runtest_call")
def pytest_runtest_call_watching_the_kernel(item: Any) -> Generator[None]:
    """Fail a cell as soon as its kernel dies, and also if it catches the interrupt at the time limit."""
    if not hasattr(item, "cell"):
        return (yield)
    kernel = item.parent.kernel
    get_message = kernel.get_message

    def get_while_alive(stream: str, timeout: float) -> dict[str, Any]:
        end = monotonic() + timeout
        while monotonic() < end:
            with suppress(Empty):
                return get_message(stream, timeout=1)
            if not kernel.is_alive():
                item.parent.timed_out = True  # so that the later cells are skipped
                item.raise_cell_error("The kernel died while it ran this cell.")
        raise Empty

    with patch.object(kernel, "get_message", get_while_alive):
        yield
    if item.parent.timed_out:
        item.raise_cell_error(f"Timeout of {item.config.option.nbval_cell_timeout:g} seconds exceeded executing cell")


@pytest.hookimpl(wrapper=True, specname="pytest_runtest_call")
def pytest_runtest_call_with_figures(item: Any) -> Generator[None]:
    """Compare the figures of a cell whenever nbval compares its other outputs."""
    if not hasattr(item, "cell"):
        return (yield)
    compare_texts = item.compare_outputs

    def compare_all(new: list[dict], stored: list[dict]) -> bool:
        changes = changed_figures(item)
        item.stash[_CHANGED_FIGURES] = changes
        same_texts = compare_texts(new, stored)
        item.comparison_traceback += changes
        return same_texts and not changes

    with patch.object(item, "compare_outputs", compare_all):
        yield


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item: Any, call: pytest.CallInfo) -> Generator[None, Any, Any]:
    """Replace nbval's report on a changed output, which can contain whole pages of HTML."""
    report = yield
    if call.excinfo and getattr(item, "comparison_traceback", None):
        report.longrepr = _short_report(item) or report.longrepr
    return report


def _short_report(item: Any) -> str:
    """Return how the output of a cell differs from the stored one, or "" if FORMS and figures are the same."""
    _, _, last_line = item.cell.source.strip().rpartition("\n")
    action = _how_to_store(item.path)
    if not item.cell.outputs:
        return f"No output is stored for: {last_line}\n{REMEDY_IF_STRIPPED.format(action)}"
    for form in FORMS:
        if lines := _difference(item, form):
            break
    lines += item.stash[_CHANGED_FIGURES]
    if not lines:
        return ""
    return "\n".join([f"The output has changed: {last_line}", *lines, REMEDY.format(action)])


def _how_to_store(notebook: Path) -> str:
    if notebook.is_relative_to(course.ROOT / "crdtviz-lessons"):
        return "run the cell in JupyterLab and save the notebook"
    if notebook in course.other_notebooks():
        return f"run `make notebooks ARGS={notebook.name}`"
    return "run `make notebooks`"


def _difference(item: Any, form: str) -> list[str]:
    """Return the first differences between the stored and the new outputs of a cell, in one of their forms."""
    stored = _lines(item, item.cell.outputs, form)
    new = _lines(item, item.test_outputs, form)
    lines = list(unified_diff(stored, new, "stored", "new", lineterm="", n=1))
    if len(lines) > MOST_LINES:
        return [*lines[:MOST_LINES], f"... and {len(lines) - MOST_LINES} more lines"]
    return lines


def _lines(item: Any, outputs: list[dict], form: str) -> list[str]:
    """Return what nbval compares in some outputs, with a line for each HTML element. Prints count as text."""
    texts = []
    for output in outputs:
        data = output.get("data", {"text/plain": output.get("text", "")})
        texts.append(item.sanitize(data.get(form, "")))
    lines = re.split(r"\n|\\n|(?=<\w)", "\n".join(texts))  # the text form of a string has \n for each line break
    return [line for line in lines if line]

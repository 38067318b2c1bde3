"""The part of our plugin for nbval that checks the figures of a cell, and says where it could not."""

import shutil
from pathlib import Path
from typing import Any

import pytest

from tests.notebooks.figures import figures_in, look_the_same, save_comparison
from tests.notebooks.renderer import DRAWN_WITH, renderer_in

RESULTS = Path("test-results", "nbval")  # the workflows upload this folder
_SKIPPED = "pixels not compared"  # a property of a report, because only reports reach pytest's main process


def changed_figures(item: Any) -> list[str]:
    """Return a sentence for each figure of a cell that has changed, and save its pictures."""
    root = item.config.rootpath
    cell_folder = RESULTS / item.path.stem / f"cell-{item.cell_num}"
    shutil.rmtree(root / cell_folder, ignore_errors=True)  # of an earlier run
    stored = figures_in(item.cell.outputs)
    new = figures_in(item.test_outputs)
    if len(stored) != len(new):
        return [f"The number of figures has changed from {len(stored)} to {len(new)}."]
    if not stored:
        return []
    if reason := _why_not_comparable(item):
        item.user_properties.append((_SKIPPED, reason))
        return []
    changes = []
    for number, (before, after) in enumerate(zip(stored, new), start=1):
        if not look_the_same(before, after):
            folder = cell_folder / f"figure-{number}"
            save_comparison(before, after, root / folder)
            changes.append(f"A figure looks different: see stored.png, new.png and difference.png in {folder}")
    return changes


def _why_not_comparable(item: Any) -> str:
    """Return why the pixels of a cell's figures cannot be compared, or "" if they can."""
    stored = item.parent.nb.metadata.get(DRAWN_WITH)
    if not stored:
        return f"{item.path.name} does not say which matplotlib drew its figures. Only `make notebooks` records that."
    current = renderer_in(item.path.parent, item.parent.kernel.km.kernel_name)
    if current != stored:
        return f"They were stored with {stored}, but this run has {current}."
    return ""


def report_skipped_pixels(terminal: pytest.TerminalReporter) -> None:
    """Say once for the whole run that pixels were not compared, if that happened, and why."""
    reasons = []
    for report in terminal.getreports("passed") + terminal.getreports("failed"):
        reasons += [value for name, value in report.user_properties if name == _SKIPPED]
    if not reasons:
        return
    terminal.write_line(f"Pixels were not compared in {len(reasons)} of the cells, only the texts of their figures.")
    for reason in sorted(set(reasons)):
        terminal.write_line(reason)

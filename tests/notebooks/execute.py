"""Execute the notebooks and save them so that doing it again changes no byte.

python -m tests.notebooks.execute             # all of them, in place
python -m tests.notebooks.execute 01 02       # those whose names begin so
"""

from __future__ import annotations

import argparse
import os
import re
import sys
from collections.abc import Iterable
from pathlib import Path

import nbformat
from nbclient import NotebookClient
from nbclient.exceptions import CellExecutionError

from crdtviz.cli.lab import trust
from crdtviz.widgets.panel import WIDGET_VIEW
from tests import REPOSITORY

NOTEBOOKS = REPOSITORY / "notebooks"
EVERY = sorted(NOTEBOOKS.glob("*.ipynb"))
CORE = sorted(NOTEBOOKS.glob("0[0-8]_*.ipynb"))  # these share one form; any other lesson only has to work
RESULTS = Path(__file__).with_name("exercises.ipynb")  # stores what the lessons leave out
KERNELSPEC = {"display_name": "Python 3 (ipykernel)", "language": "python", "name": "python3"}
# No `version`: a patch release of Python is no change to a notebook.
LANGUAGE = {
    "codemirror_mode": {"name": "ipython", "version": 3},
    "file_extension": ".py",
    "mimetype": "text/x-python",
    "name": "python",
    "nbconvert_exporter": "python",
    "pygments_lexer": "ipython3",
}
EXERCISE = "nbval-ignore-output"


def client(notebook: nbformat.NotebookNode, folder: Path, timeout: int = 600) -> NotebookClient:
    """What runs a notebook in a fresh kernel that starts in `folder`, as JupyterLab would."""
    made = NotebookClient(
        notebook,
        timeout=timeout,
        kernel_name="python3",
        resources={"metadata": {"path": str(folder)}},
        store_widget_state=False,
        record_timing=False,
        # How a long print is cut into messages depends on the machine's load.
        coalesce_streams=True,
    )
    # Unencrypted, every kernel would print a warning here.
    made.config.KernelManager.transport_encryption = "auto"
    return made


def normalise(notebook: nbformat.NotebookNode) -> str:
    """The text to save: nothing random, nothing timed, and keys in order."""
    notebook.metadata.pop("widgets", None)  # no widget is stored: what needs a kernel is run first
    notebook.metadata["kernelspec"] = KERNELSPEC
    notebook.metadata["language_info"] = LANGUAGE
    for number, cell in enumerate(notebook.cells, start=1):
        cell.metadata.pop("execution", None)
        # An exercise comes without a result: the first one has to be the learner's own.
        if EXERCISE in cell.metadata.get("tags", []):
            cell.outputs, cell.execution_count = [], None
        elif cell.cell_type == "code":  # the controls of a walkthrough are not stored
            cell.outputs = [output for output in cell.outputs if set(output.get("data", {})) != {WIDGET_VIEW}]
        # Where a cell has no id, nbformat would draw one at random each time.
        if not re.fullmatch(r"[a-zA-Z0-9_-]{1,64}", cell.get("id", "")):
            cell["id"] = f"cell-{number:02}"
    notebook.nbformat, notebook.nbformat_minor = 4, 5
    return nbformat.writes(notebook, version=nbformat.NO_CONVERT).rstrip("\n") + "\n"


def run(path: Path) -> str:
    """Execute one notebook file in memory and return what should be saved."""
    return normalise(client(nbformat.read(path, as_version=4), path.parent).execute())


def chosen(names: Iterable[str], folder: Path) -> list[Path]:
    """The notebooks whose names begin with one of `names`; all of them where none is given."""
    every = sorted(folder.glob("*.ipynb"))
    if folder == NOTEBOOKS:
        every.append(RESULTS)
    names = [Path(name).stem for name in names]
    for name in names:
        if not any(path.stem.startswith(name) for path in every):
            known = ", ".join(path.stem for path in every) or "none"
            raise SystemExit(f"no notebook is named {name}…; there are: {known}")
    return [path for path in every if not names or any(path.stem.startswith(name) for name in names)]


def main(arguments: list[str] | None = None, folder: Path = NOTEBOOKS) -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.notebooks.execute", description=__doc__.splitlines()[0])
    parser.add_argument("names", nargs="*", help="notebooks, by the beginning of their names (default: all)")
    paths = chosen(parser.parse_args(arguments).names, folder)
    if not paths:
        print("there is no notebook to execute", file=sys.stderr)
        return 1
    for path in paths:
        before = path.read_text(encoding="utf-8")
        try:
            after = run(path)
        except CellExecutionError as error:
            print(f"{path.name}: a cell failed\n{error}", file=sys.stderr)
            return 1
        if after != before:
            # Written beside and moved into place: an interrupted run leaves the old notebook whole.
            beside = path.with_suffix(".ipynb.new")
            beside.write_text(after, encoding="utf-8")
            os.replace(beside, path)
        print(f"{path.name}: {'saved' if after != before else 'unchanged'}", flush=True)
        trust(path)
    return 0


if __name__ == "__main__":
    sys.exit(main())

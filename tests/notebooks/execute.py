"""Execute the notebooks and save them so that doing it again changes no byte.

python -m tests.notebooks.execute             # all lessons and exercises, in place
python -m tests.notebooks.execute 01 02       # two lessons, by the beginning of their names, and the exercises
python -m tests.notebooks.execute my_02       # a notebook that is not a lesson
"""

import argparse
import os
import re
import sys
from collections.abc import Sequence
from pathlib import Path

import nbformat
from nbclient import NotebookClient
from nbclient.exceptions import CellExecutionError

from crdtviz.cli.trust import trust
from crdtviz.widgets.shared.panel import WIDGET_VIEW
from tests.notebooks.figures import figures_in
from tests.notebooks.renderer import DRAWN_WITH, renderer_in
from tests.notebooks.warm_up import warm_up
from tools.shared.course import COURSE, NOTEBOOKS, lesson_files, other_notebooks, report_others

EVERY = lesson_files()
CORE = [path for path in EVERY if path.match("0[0-8]_*")]  # these share one form; any other lesson only has to work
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
    made.on_notebook_start = lambda **_: warm_up(made.kc)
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
    notebook = client(nbformat.read(path, as_version=4), path.parent).execute()
    compared = [cell for cell in notebook.cells if EXERCISE not in cell.metadata.get("tags", [])]
    if any(figures_in(cell.get("outputs", [])) for cell in compared):
        notebook.metadata[DRAWN_WITH] = renderer_in(path.parent)
    else:
        notebook.metadata.pop(DRAWN_WITH, None)
    return normalise(notebook)


def chosen(names: Sequence[str], folder: Path) -> list[Path]:
    """Return the notebooks that some names stand for. Without names, return those of the course."""
    course = lesson_files(folder)
    if folder == NOTEBOOKS:
        course.append(RESULTS)
    if not names:
        return course
    paths = set()
    files = course + other_notebooks(folder)
    for name in names:
        found = _matching(Path(name), files, folder.parent)
        if not found:
            known = ", ".join(path.stem for path in files) or "none"
            raise SystemExit(f"no lesson is named {name}…; give one of these names in full: {known}")
        if len(found) > 1:
            listed = ", ".join(str(path.relative_to(folder.parent)) for path in found)
            raise SystemExit(f"{name} matches several notebooks; give one of these in full: {listed}")
        paths.update(found)
    if paths & set(EVERY):
        paths.add(RESULTS)  # it runs the exercises of the lessons
    return sorted(paths)


def _matching(name: Path, files: list[Path], root: Path) -> list[Path]:
    """Return the files that match a name, which may be incomplete. A folder in it is relative to `root`."""
    if len(name.parts) > 1:
        files = [path for path in files if path.parent.resolve() == (root / name.parent).resolve()]
    exact = [path for path in files if name.name in (path.name, path.stem)]
    if name.suffix == ".ipynb" or name.name in COURSE:
        return exact
    found = [path for path in files if path.stem.startswith(name.name)]
    could_be_lesson = any(lesson.startswith(name.name) for lesson in COURSE)
    if could_be_lesson:  # `01` never means a student's `01_mine`
        return [path for path in found if path.stem in COURSE or path in exact]
    return exact or found


def main(arguments: list[str] | None = None, folder: Path = NOTEBOOKS) -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.notebooks.execute", description=__doc__.splitlines()[0])
    parser.add_argument("names", nargs="*", help="notebooks, by the beginning of their names (default: the course)")
    names = parser.parse_args(arguments).names
    if not names:
        report_others(folder)
    paths = chosen(names, folder)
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
        trust(nbformat.reads(after, as_version=4))
    return 0


if __name__ == "__main__":
    sys.exit(main())

"""Open the lessons in JupyterLab, from a clone or from an installed package."""

from __future__ import annotations

import os
import shutil
from importlib.metadata import distributions
from pathlib import Path

from .terminal import complain

HERE = Path(__file__).parents[1]  # the package
# A wheel has the lessons and the settings for JupyterLab inside the package; in a clone they are next to it.
INSIDE = (HERE / "notebooks").exists()
LESSONS, SETTINGS = (HERE / "notebooks", HERE) if INSIDE else (HERE.parent / "notebooks", HERE.parent / "binder")
# For Colab's sake, installing crdtviz does not upgrade ipywidgets 7. Whether JupyterLab 4 can display those widgets
# depends on the version of jupyterlab_widgets.
OLD_WIDGETS = "with ipywidgets 7, JupyterLab may not show games and playgrounds: run `pip install --upgrade ipywidgets`"


def trust(path: Path) -> None:
    """Sign a notebook, so that JupyterLab shows its saved players before any cell has run."""
    from nbformat import NO_CONVERT, read
    from nbformat.sign import NotebookNotary

    NotebookNotary().sign(read(path, as_version=NO_CONVERT))


def lay_out(folder: Path) -> None:
    """Copy the lessons that are missing in `folder`, and leave all other files there unchanged."""
    folder.mkdir(parents=True, exist_ok=True)
    for lesson in sorted(LESSONS.glob("*.ipynb")):
        copy = folder / lesson.name
        if not copy.exists():
            shutil.copyfile(lesson, copy)
        if copy.read_bytes() == lesson.read_bytes():  # a changed copy may contain anything: do not trust it
            trust(copy)


def join_values(words: list[str]) -> list[str]:
    """Join JupyterLab's options with their values, as in `--port=8899`, so that no value is taken for the folder."""

    def takes_value(word: str) -> bool:
        name = word.removeprefix("--")
        if name == word or "=" in name:
            return False
        from jupyterlab.labapp import LabApp  # only here, so that `lab --help` works without it

        if name in LabApp.flags:
            return False
        return name in LabApp.aliases or "." in name  # the long form is --ServerApp.port

    joined: list[str] = []
    for word in words:
        if joined and takes_value(joined[-1]) and not word.startswith("--"):
            joined[-1] += f"={word}"
        else:
            joined.append(word)
    return joined


def open_lab(folder: str, more: list[str]) -> None:
    """Run JupyterLab with the first lesson of `folder` open, until the user stops it.

    `more` are further arguments for JupyterLab.
    """
    from jupyterlab.labapp import main  # first, so that it is the one that is reported as missing
    from zmq import has as zmq_has

    lay_out(Path(folder))
    if any(found.version.startswith("7.") for found in distributions(name="ipywidgets")):
        complain(OLD_WIDGETS)
    root = ["--allow-root"] if getattr(os, "geteuid", lambda: 1)() == 0 else []
    # Some builds of ZeroMQ cannot encrypt what is sent to a kernel. If asked to, they start no kernel.
    encrypt = ["--KernelManager.transport_encryption=auto"] if zmq_has("curve") else []
    # JupyterLab opens this address, and with --no-browser prints it: both lead to the first lesson.
    first = "--LabApp.default_url=/lab/tree/00_start_here.ipynb"
    # JupyterLab merges labconfig/default_setting_overrides.json of each folder on this path with the site's settings.
    path = os.environ.get("JUPYTER_CONFIG_PATH")
    os.environ["JUPYTER_CONFIG_PATH"] = f"{path}{os.pathsep}{SETTINGS}" if path else str(SETTINGS)
    main([f"--ServerApp.root_dir={folder}", first, *encrypt, *root, *more])

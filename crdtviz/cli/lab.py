"""Open the lessons in JupyterLab, from a clone or from an installed package."""

import os
import shutil
from pathlib import Path
from typing import Any

from ..base.words import series
from .checksums import is_unchanged
from .terminal import complain

HERE = Path(__file__).resolve().parents[1]  # the package, which `make` reaches through a link
# A wheel has the lessons and the settings for JupyterLab inside the package; in a clone they are next to it.
INSIDE = (HERE / "notebooks").exists()
LESSONS, SETTINGS = (HERE / "notebooks", HERE) if INSIDE else (HERE.parent / "notebooks", HERE.parent / "binder")
# Only these are copied, signed, tested and published. In a clone, their folder can also contain students' notebooks.
# tools/shared/course.py reads this list without running it, so write out each name.
COURSE = (
    "00_start_here",
    "01_lww_element_set",
    "02_or_set",
    "03_mv_register",
    "04_causal_context",
    "05_tombstone_gc",
    "06_playground",
    "07_counter",
    "08_text",
)
UNTRUSTED = (
    "Jupyter will show text in place of the pictures in {names}, because only lessons that are known to be unchanged "
    "are trusted: if their content is your own, choose View > Activate Command Palette > Trust Notebook there"
)
NOT_KEPT = (
    "Jupyter will show text in place of the pictures in {names}, because it does not keep their signatures: "
    "set NotebookNotary.db_file in its configuration to a file that you can write"
)
CONFIG_FILES = ("jupyter_config", "jupyter_server_config", "jupyter_lab_config")  # what JupyterLab reads, in this order


def _configuration() -> Any:
    """Read JupyterLab's configuration, which can say where signatures are kept and how they are made."""
    from jupyter_core.paths import jupyter_config_path
    from traitlets.config import Application

    reader = Application()
    for name in CONFIG_FILES:
        reader.load_config_file(name, path=jupyter_config_path())
    return reader.config


def trust(path: Path) -> None:
    """Sign a notebook, so that JupyterLab shows its saved players before any cell has run."""
    _sign(path, _configuration())


def _sign(path: Path, config: Any) -> None:
    from nbformat import NO_CONVERT, read
    from nbformat.sign import NotebookNotary

    with NotebookNotary(config=config) as notary:
        notary.sign(read(path, as_version=NO_CONVERT))


def _is_trusted(path: Path, config: Any) -> bool:
    """Return whether a notebook is signed as it is now."""
    from nbformat.reader import reads
    from nbformat.sign import NotebookNotary

    notebook = reads(path.read_text(encoding="utf-8"))
    with NotebookNotary(config=config) as notary:
        try:
            return bool(notary.check_signature(notebook))
        except UnicodeError:  # JSON can contain half of a character, and then has no signature
            return False


def lay_out(folder: Path) -> None:
    """Copy the lessons that are missing in `folder`, sign the unchanged ones, and report damaged or untrusted ones.

    No existing file is changed. A changed lesson may contain any script, so Jupyter decides whether to trust it.
    """
    folder.mkdir(parents=True, exist_ok=True)
    config = _configuration()
    untrusted = []
    not_kept = []
    for original in sorted(LESSONS.glob("*.ipynb")):
        if original.stem not in COURSE:
            continue
        if not _is_notebook(original):
            _report_damage(original, _how_to_restore(original))
            continue
        copy = folder / original.name  # with `make lab`, this is the original itself
        if not copy.exists():
            shutil.copyfile(original, copy)
        if not _is_notebook(copy):
            _report_damage(copy, "run this command again")
        elif is_unchanged(copy):
            _sign(copy, config)
            if not _is_trusted(copy, config):
                not_kept.append(copy.name)
        elif not _is_trusted(copy, config):
            untrusted.append(copy.name)
    if untrusted:
        complain(UNTRUSTED.format(names=series(untrusted)))
    if not_kept:
        complain(NOT_KEPT.format(names=series(not_kept)))


def _is_notebook(path: Path) -> bool:
    """Return whether a file can be read as a notebook."""
    from nbformat.reader import reads

    try:
        notebook = reads(path.read_text(encoding="utf-8"))
    except Exception:  # nbformat raises many kinds of error for JSON of the wrong shape
        return False
    return "cells" in notebook


def _how_to_restore(original: Path) -> str:
    """Return how to get back one of the files from which lessons are copied."""
    if (LESSONS.parent / ".git").exists():
        return f"run `git checkout HEAD -- notebooks/{original.name}` in the clone"
    return "install crdtviz again" if INSIDE else "download that file again"


def _report_damage(path: Path, remedy: str) -> None:
    complain(f"{path} cannot be read as a notebook: rename it to keep its content, and then {remedy}")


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
    root = ["--allow-root"] if getattr(os, "geteuid", lambda: 1)() == 0 else []
    # Some builds of ZeroMQ cannot encrypt what is sent to a kernel. If asked to, they start no kernel.
    encrypt = ["--KernelManager.transport_encryption=auto"] if zmq_has("curve") else []
    # JupyterLab opens this address, and with --no-browser prints it: both lead to the first lesson.
    first = "--LabApp.default_url=/lab/tree/00_start_here.ipynb"
    # JupyterLab merges labconfig/default_setting_overrides.json of each folder on this path with the site's settings.
    path = os.environ.get("JUPYTER_CONFIG_PATH")
    os.environ["JUPYTER_CONFIG_PATH"] = f"{path}{os.pathsep}{SETTINGS}" if path else str(SETTINGS)
    main([f"--ServerApp.root_dir={folder}", first, *encrypt, *root, *more])  # type: ignore[no-untyped-call]

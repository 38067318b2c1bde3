"""Open the lessons in JupyterLab, from a clone or from an installed package."""

import os
from pathlib import Path

from .copies import lay_out, usual_folder
from .terminal import complain

HERE = Path(__file__).resolve().parents[1]  # the package, which `make` reaches through a link
# A wheel has the lessons and the settings for JupyterLab inside the package; in a clone they are next to it.
INSIDE = (HERE / "notebooks").exists()
LESSONS, SETTINGS = (HERE / "notebooks", HERE) if INSIDE else (HERE.parent / "notebooks", HERE.parent / "binder")
# Only these are copied, signed, tested and published. Their folder can contain other notebooks, such as drafts.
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


def open_lab(named: str | None, more: list[str]) -> None:
    """Run JupyterLab with the first lesson open, until the user stops it.

    `named` is the folder of the copies, unless it is the usual one. `more` are further arguments for JupyterLab.
    """
    from jupyterlab.labapp import main  # first, so that it is the one that is reported as missing
    from zmq import has as zmq_has

    lessons = [LESSONS / f"{name}.ipynb" for name in COURSE]
    folder = usual_folder(lessons) if named is None else Path(named)
    lay_out(lessons, folder)
    if LESSONS.samefile(folder):
        complain(f"the folder {folder} has the course itself; to work in copies, use `make lab` or `crdtviz lab`")
    root = ["--allow-root"] if getattr(os, "geteuid", lambda: 1)() == 0 else []
    # Some builds of ZeroMQ cannot encrypt what is sent to a kernel. If asked to, they start no kernel.
    encrypt = ["--KernelManager.transport_encryption=auto"] if zmq_has("curve") else []
    # JupyterLab opens this address, and with --no-browser prints it: both lead to the first lesson.
    first = "--LabApp.default_url=/lab/tree/00_start_here.ipynb"
    # JupyterLab merges labconfig/default_setting_overrides.json of each folder on this path with the site's settings.
    path = os.environ.get("JUPYTER_CONFIG_PATH")
    os.environ["JUPYTER_CONFIG_PATH"] = f"{path}{os.pathsep}{SETTINGS}" if path else str(SETTINGS)
    main([f"--ServerApp.root_dir={folder}", first, *encrypt, *root, *more])  # type: ignore[no-untyped-call]

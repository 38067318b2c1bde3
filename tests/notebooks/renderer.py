"""Describe what the pixels of a figure depend on besides our code: matplotlib, FreeType and their settings.

`make notebooks` stores this description in a notebook. nbval compares pixels only where it is the same, because another
matplotlib can change a figure as much as a bug does.
"""

from ast import literal_eval
from functools import cache
from hashlib import sha256
from pathlib import Path

DRAWN_WITH = "figures_drawn_with"  # the key in the metadata of a notebook
_WITHOUT_EFFECT = ("backend", "backend_fallback", "interactive")


@cache
def renderer_in(folder: Path, kernel_name: str = "python3") -> str:
    """Return the description for the notebooks in a folder.

    This asks a new kernel, because settings can come from that folder and from IPython's start-up files.
    """
    from nbval.kernel import RunningKernel

    call = f"runpy.run_path({__file__!r})['_describe']()"
    kernel = RunningKernel(kernel_name, cwd=str(folder))
    try:
        reply = kernel.kc.execute("import runpy", user_expressions={"call": call}, reply=True, timeout=600)
    finally:
        kernel.stop()
    result = reply["content"]["user_expressions"]["call"]
    if result["status"] == "error":
        raise RuntimeError(f"The kernel could not read matplotlib's settings: {result['evalue']}")
    return literal_eval(result["data"]["text/plain"])


def _describe() -> str:
    """Return the description for this process."""
    from matplotlib import __version__, ft2font, rcParams, rcParamsDefault

    changed = {}
    for name in sorted(rcParamsDefault):
        if name not in _WITHOUT_EFFECT and rcParams[name] != rcParamsDefault[name]:
            changed[name] = rcParams[name]
    settings = "default settings"
    if changed:
        checksum = sha256(repr(changed).encode()).hexdigest()
        settings = f"changed settings (checksum {checksum[:8]})"
    return f"matplotlib {__version__}, FreeType {ft2font.__freetype_version__} and {settings}"

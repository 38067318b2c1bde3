"""Sign notebooks, so that JupyterLab shows their saved players before any cell has run."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

CONFIG_FILES = ("jupyter_config", "jupyter_server_config", "jupyter_lab_config")  # what JupyterLab reads, in this order


@contextmanager
def _notary() -> Iterator[Any]:
    """Open a notary with JupyterLab's configuration. Raises OSError if its database is full or locked."""
    import sqlite3

    from jupyter_core.paths import jupyter_config_path
    from nbformat.sign import NotebookNotary
    from traitlets.config import Application

    reader = Application()
    for name in CONFIG_FILES:
        reader.load_config_file(name, path=jupyter_config_path())
    try:
        with NotebookNotary(config=reader.config) as notary:
            yield notary
    except sqlite3.Error as error:
        raise OSError(f"Jupyter's signatures: {error}") from error


def trust(notebook: Any) -> None:
    """Sign the content of a notebook. The signature holds for every file with exactly that content."""
    with _notary() as notary:
        notary.sign(notebook)


def is_trusted(notebook: Any) -> bool:
    """Return whether a notebook is signed as it is now."""
    with _notary() as notary:
        return bool(notary.check_signature(notebook))

"""Sign notebooks, so that JupyterLab shows their saved players before any cell has run."""

from typing import Any

CONFIG_FILES = ("jupyter_config", "jupyter_server_config", "jupyter_lab_config")  # what JupyterLab reads, in this order


def _notary() -> Any:
    """Return a notary with JupyterLab's configuration, which says how signatures are made and where they are kept."""
    from jupyter_core.paths import jupyter_config_path
    from nbformat.sign import NotebookNotary
    from traitlets.config import Application

    reader = Application()
    for name in CONFIG_FILES:
        reader.load_config_file(name, path=jupyter_config_path())
    return NotebookNotary(config=reader.config)


def trust(notebook: Any) -> None:
    """Sign the content of a notebook. The signature holds for every file with exactly that content."""
    with _notary() as notary:
        notary.sign(notebook)


def is_trusted(notebook: Any) -> bool:
    """Return whether a notebook is signed as it is now."""
    with _notary() as notary:
        return bool(notary.check_signature(notebook))

"""After an installation with pip, the manual's commands for nbval add all that the lessons need."""

import re
import sys

import pytest

from tests import PROJECT, REPOSITORY
from tests.notebooks.test_nbval import EVERY, code_cells


def added_for_nbval() -> list[str]:
    """The packages that the manual tells users of pip to install before they run nbval."""
    page = (REPOSITORY / "binder" / "README.md").read_text(encoding="utf-8")
    (packages,) = re.findall(r"pip install .*?(nbval.*)", page)
    return packages.split()


@pytest.mark.parametrize("path", EVERY, ids=lambda path: path.stem)
def test_a_lesson_imports_only_what_is_installed_for_nbval(path):
    code = "\n".join(cell.source for cell in code_cells(path))
    imported = set(re.findall(r"^ *(?:from|import) (\w+)", code, re.MULTILINE))
    dependencies = [requirement.partition(">=")[0].lower() for requirement in PROJECT["dependencies"]]
    assert imported <= {"crdtviz", "IPython", *sys.stdlib_module_names, *dependencies, *added_for_nbval()}

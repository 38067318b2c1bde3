"""After an installation with pip, the manual's commands for nbval add all that the lessons need."""

import re
import sys

import pytest

from tests.notebooks.execute import EVERY
from tests.notebooks.lessons import code_cells
from tests.notebooks.replay import added_for_nbval
from tests.project.requirements import DEPENDENCIES, distribution


@pytest.mark.parametrize("path", EVERY, ids=lambda path: path.stem)
def test_a_lesson_imports_only_what_is_installed_for_nbval(path):
    code = "\n".join(cell.source for cell in code_cells(path))
    imported = set(re.findall(r"^ *(?:from|import) (\w+)", code, re.MULTILINE))
    dependencies = map(distribution, DEPENDENCIES)
    assert imported <= {"crdtviz", "IPython", *sys.stdlib_module_names, *dependencies, *added_for_nbval()}

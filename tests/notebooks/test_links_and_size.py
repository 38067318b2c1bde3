"""The links of the notebooks lead somewhere, and their outputs stay small."""

import json
import re
from urllib.parse import urlsplit

import pytest

from tests.notebooks.execute import CORE, EVERY
from tests.notebooks.lessons import code_cells, prose

LIMIT = 570_000  # bytes of a notebook's outputs; lesson 04 has two pictures of the dots besides its players and figures


@pytest.mark.parametrize("path", EVERY, ids=lambda path: path.stem)
def test_links_lead_somewhere(path):
    for target in re.findall(r"\]\(([^)]*)\)", prose(path)):
        if target.startswith("http"):
            assert re.fullmatch(r"https://[\w.-]+(/[\w.~%#?=&-]+)*/?", target), f"not a plain https link: {target}"
        elif not urlsplit(target).scheme:  # as in mailto:
            file, _, heading = target.partition("#")
            assert (path.parent / file).exists(), f"the link to {target} leads to no file"
            if heading and file.endswith(".ipynb"):
                headings = re.findall(r"^#+ (.*)$", prose(path.parent / file), flags=re.M)
                assert heading.replace("-", " ") in headings, f"the link to {target} leads to no heading"


@pytest.mark.parametrize("path", CORE, ids=lambda path: path.stem)
def test_a_notebook_loads_over_a_slow_network(path):
    """Its text is not counted, because that is a small part of the file."""
    outputs = [cell.outputs for cell in code_cells(path)]
    assert len(json.dumps(outputs, ensure_ascii=False).encode()) < LIMIT

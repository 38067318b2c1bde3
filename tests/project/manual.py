"""Read the pages of the manual and their examples."""

import re

from tests import REPOSITORY

BLOCK = re.compile(r"^```(python|console)\n(.*?)^```$", re.DOTALL | re.MULTILINE)


def read(page: str) -> str:
    return (REPOSITORY / page).read_text(encoding="utf-8")


def own_lesson() -> tuple[list[str], str]:
    """Return the cells of the lesson that the manual has teachers write, and the conftest.py that goes with it."""
    *cells, conftest = [code.strip() for _, code in BLOCK.findall(read("docs/write-a-lesson.md"))]
    return cells, conftest

"""Read the pages of the manual and their examples."""

import re

from tests import REPOSITORY

BLOCK = re.compile(r"^```(python|console)\n(.*?)^```$", re.DOTALL | re.MULTILINE)


def read(page: str) -> str:
    return (REPOSITORY / page).read_text(encoding="utf-8")

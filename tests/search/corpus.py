"""Right and wrong classes such as users write. Language models wrote and labelled them; see classes/index.json."""

import json
from pathlib import Path
from typing import NamedTuple

from crdtviz import load

FOLDER = Path(__file__).parent / "classes"


class Example(NamedTuple):
    name: str  # file.py:Class
    family: str  # with the semantics that its author meant
    right: bool

    def load(self) -> type:
        """Load it again, because some classes keep data from earlier runs."""
        return load(f"{FOLDER / self.name}")


EXAMPLES = {row[0]: Example(*row) for row in json.loads((FOLDER / "index.json").read_text(encoding="utf-8"))}
RIGHT = [example for example in EXAMPLES.values() if example.right]
WRONG = [example for example in EXAMPLES.values() if not example.right]


def example(name: str) -> tuple[str, type]:
    """The data type and the class for `wrong_or_alias`, or `more_sets:Good`."""
    file, _, called = name.partition(":")
    found = EXAMPLES[f"{file}.py:{called or 'Subject'}"]
    return found.family, found.load()

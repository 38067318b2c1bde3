"""The change that each lesson asks its reader to make in the by-hand cell."""

from typing import NamedTuple

from tests.notebooks.cells import Sources
from tests.notebooks.execute import NOTEBOOKS


class Change(NamedTuple):
    """A replacement in the code, and a step that the picture has only afterwards."""

    old: str
    new: str
    step: int
    sentence: str


INVITED = {
    "01_lww_element_set": Change("ana.merge(ben)", "ana.merge(ben)\nben.merge(ana)", 5, "ben merges"),
    "02_or_set": Change('nora.add("park")', 'nora.add("school")\nnora.add("park")', 2, "nora adds school"),
    "03_mv_register": Change("mia.merge(noah)", 'noah.write("Garden")\nmia.merge(noah)', 5, "noah writes Garden"),
    "04_causal_context": Change("timeline(", 'print(ana.rem("food"))\ntimeline(', 6, "ana removes food"),
    "05_tombstone_gc": Change(
        "phone.merge(door)\ndoor.ack(phone)", "door.ack(phone)\nphone.merge(door)", 4, "phone acknowledges to door"
    ),
}


def changed_cell(lesson: str) -> str:
    """Return the code of a lesson's by-hand cell after the invited change."""
    source = Sources(NOTEBOOKS / f"{lesson}.ipynb")["by-hand"]
    change = INVITED[lesson]
    assert source.count(change.old) == 1
    return source.replace(change.old, change.new)

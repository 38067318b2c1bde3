"""Mark submissions, and read the results."""

import csv

from crdtviz import ScheduleError
from crdtviz.homework.growth import storage_fault
from crdtviz.homework.marking import mark_folder
from crdtviz.homework.requirements import requirements
from crdtviz.homework.sandbox import prepare
from crdtviz.types import find
from tests.homework.mocks import lay_out

try:
    SANDBOX = prepare()
except ScheduleError:
    SANDBOX = None


def marks_of(place, files, family="or_set", **limit):
    """The folder with the marks of some submissions, and the rows of its table by submission."""
    folder, out = lay_out(place / "submissions", files), place / "marks"
    mark_folder(family, folder, out, "MySet", 2, lambda *_: None, **limit)
    with (out / "marks.csv").open(encoding="utf-8-sig", newline="") as file:
        return out, {row["submission"]: row for row in csv.DictReader(file)}


def growth_of(playlist, version):
    """What the marks say about the storage of a playlist, or ""."""
    (storage,) = [requirement for requirement in requirements(playlist) if requirement.storage]
    return storage_fault(find(playlist), version, *storage.schedules)

"""Mark submissions, and read the results."""

import csv
from unittest.mock import patch

from crdtviz import ScheduleError
from crdtviz.homework.marking import mark_folder
from crdtviz.homework.sandbox import prepare
from tests.homework.mocks import lay_out

try:
    SANDBOX = prepare()
except ScheduleError:
    SANDBOX = None


def marks_of(place, files, exam, family="or_set", **limit):
    """The folder with the marks of some submissions, and the rows of its table by submission."""
    folder, out = lay_out(place / "submissions", files), place / "marks"
    with patch("crdtviz.homework.marking.exam", exam):
        mark_folder(family, folder, out, "MySet", 2, lambda *_: None, **limit)
    with (out / "marks.csv").open(encoding="utf-8-sig", newline="") as file:
        return out, {row["submission"]: row for row in csv.DictReader(file)}

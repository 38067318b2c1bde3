"""Marking chooses a student, a file and a class. If another choice would give other points, it says so."""

import csv
import json
from typing import NamedTuple

import pytest

from crdtviz.homework.marking import mark_folder
from tests import says
from tests.cases import slow_except
from tests.homework.mocks import HELPER, PDF, RIGHT, STARTER, WRONG, lay_out, notebook, with_password, zipped

NO_COLON = RIGHT.replace(b"source):", b"source)")
RENAMED, RENAMED_WRONG = RIGHT.replace(b"MySet", b"ORSet"), WRONG.replace(b"MySet", b"ORSet")
RAISES = STARTER.replace(b"pass", b"raise NotImplementedError")
BEGUN = STARTER.replace(b"return []", b"return list(vars(self))")
CHECKS_TYPE = RIGHT.replace(b"source):\n", b"source):\n        assert isinstance(source, MySet)\n")
NEEDS_JOIN = RIGHT.replace(b"self.added | source.added", b"join(self.added, source.added)")
COUNTER = b"class Counter:\n    def merge(self, source):\n        self.n = source.n\n"
TESTS = b'"""Usage:\n\nclass MySet:\n    ...\n"""\n# tests for the class MySet\nfrom solution import ORSet\n'
INDENTED = b"if __name__ == '__main__':\n" + b"".join(b"    " + line for line in RIGHT.splitlines(keepends=True))


class Case(NamedTuple):
    """What Ana hands in, her points, and what the table asks the teacher to check or gives as the reason."""

    files: dict[str, bytes]
    points: str
    said: str = ""


def cells(*code):
    return {"ana.ipynb": notebook(*code)}


def with_text(code, text):
    """A notebook with a code cell and a text cell."""
    content = json.loads(notebook(code, text))
    content["cells"][1]["cell_type"] = "markdown"
    return json.dumps(content).encode()


def canvas(files):
    """Ana's uploads in the order in which she made them, next to those of another student."""
    uploads = {f"ana_101_{number}_{name}": files[name] for number, name in enumerate(files, 9001)}
    return uploads | {"ben_102_text.html": b""}


CLASSES = {
    "the outline, then a missing colon": Case(cells(STARTER, NO_COLON), "none", "SyntaxError … cell 2"),
    "a missing colon, then the outline": Case(cells(NO_COLON, STARTER), "none", "SyntaxError … cell 1"),
    "the outline, then a missing decorator": Case(cells(STARTER, RIGHT.replace(b"class", b"@x\nclass")), "none", "'x'"),
    "a first try, then a missing colon": Case(cells(WRONG, NO_COLON), "none", "SyntaxError … cell 2"),
    "a missing colon, then a second try": Case(cells(NO_COLON, WRONG), "some"),
    "a solution, then a missing colon": Case(cells(RIGHT, NO_COLON), "all", "SyntaxError … cell 2"),
    "a first try, and another class that fails": Case(
        cells(WRONG, NO_COLON.replace(b"MySet", b"ORSet")), "some", "ORSet … SyntaxError"
    ),
    "the outline, and a class in a block": Case(cells(STARTER, INDENTED), "none", "MySet … empty"),
    "the outline, then another name": Case(cells(STARTER, RENAMED), "all"),
    "an outline that raises, then another name": Case({"ana.py": RAISES + RENAMED}, "all"),
    "a solution, then the outline": Case(cells(CHECKS_TYPE, STARTER), "all"),
    "the outline, then a wrong class": Case(cells(STARTER, WRONG), "some"),
    "the outline, and two other names": Case(
        cells(STARTER, RENAMED, WRONG.replace(b"MySet", b"Two")), "none", "ORSet … Two"
    ),
    "a beginning, then another name": Case(cells(BEGUN, RENAMED), "none", "MySet … ORSet … 100"),
    "a wrong class, and a right one with another name": Case({"ana.py": WRONG + RENAMED}, "some", "ORSet … 100"),
    "a right class, and a wrong one with another name": Case({"ana.py": RIGHT + RENAMED_WRONG}, "all"),
    "a right class, then a wrong one": Case(cells(CHECKS_TYPE, WRONG), "some", "MySet … cell 1 … 100"),
    "a wrong class, then a right one": Case(cells(WRONG, RIGHT), "all"),
    "a function that cannot be defined": Case(cells(b"def join(a, b)\n  return a | b", NEEDS_JOIN), "some", "join"),
    "a name from the main block": Case(
        {"ana.py": NEEDS_JOIN + b"if __name__ == '__main__':\n    join = set.union\n"}, "none", "join … not run"
    ),
    "a name from a block of a notebook": Case(cells(b"if 1:\n  join = set.union", NEEDS_JOIN), "none", "join … cell 1"),
    "a name from a block that runs": Case({"ana.py": b"if 1:\n  join = set.union\n" + NEEDS_JOIN}, "all"),
    "an assignment that fails": Case(cells(b"join = sets.union", NEEDS_JOIN), "none", "'sets'"),
    "a draft, then a class in a block": Case({"ana.py": WRONG + INDENTED}, "some", "block"),
    "a method that is replaced later": Case(cells(RIGHT, b"MySet.merge = lambda *_: None"), "some", "outside"),
    "a method that is not indented": Case(
        {"ana.py": WRONG + b"def rem(self, x):\n    self.x = x\n"}, "some", "outside"
    ),
    "a draft, and the answer in a text cell": Case({"ana.ipynb": with_text(WRONG, RIGHT)}, "some", "text"),
    "the outline in a text cell": Case({"ana.ipynb": with_text(WRONG, STARTER)}, "some"),
    "another name for a method": Case({"ana.py": RIGHT.replace(b"def rem(", b"def remove(")}, "some", "rem(element)"),
    "another argument": Case({"ana.py": RIGHT.replace(b"source):", b"source, time):")}, "some", "merge(source)"),
    "a class that is deleted": Case({"ana.py": WRONG + b"del MySet\n" + RENAMED}, "all"),
    "other names for all updates, and another class": Case(
        {"ana.py": RIGHT.replace(b"def add", b"def put").replace(b"def rem", b"def cut") + RENAMED_WRONG},
        "some",
        "MySet … add(element)",
    ),
    "only the outline": Case({"ana.py": STARTER}, "0", "empty"),
    "the outline, and a typo elsewhere": Case(cells(STARTER, b"1 +"), "0", "empty"),
}
FILES = {
    "handed in again with another name": Case(canvas({"set.py": WRONG, "set-1.py": RENAMED}), "all"),
    "an archive, handed in again": Case(
        canvas({"a.zip": zipped({"a.py": WRONG}), "a-1.zip": zipped({"b.py": RENAMED})}), "all"
    ),
    "handed in again, but worse": Case(canvas({"set.py": RIGHT, "set-1.py": RENAMED_WRONG}), "some", "_set.py … 100"),
    "the outline, handed in later": Case(canvas({"set.py": RIGHT, "set-1.py": STARTER}), "all", "_set.py … later"),
    "a damaged archive, handed in again": Case(canvas({"a.zip": b"PK", "a-1.zip": zipped({"a.py": RIGHT})}), "all"),
    "two tasks": Case(canvas({"task-1.py": RIGHT, "task-2.py": WRONG}), "all", "task-1.py … task-2.py"),
    "two tasks of different kinds": Case(canvas({"task-1.py": RENAMED, "task-2.py": COUNTER}), "all"),
    "two right files": Case(canvas({"a.py": RIGHT, "b.py": CHECKS_TYPE}), "all"),
    "a test file": Case(canvas({"solution.py": RENAMED, "test.py": TESTS}), "all"),
    "an old file with the wanted name": Case(canvas({"old.py": RIGHT, "new.py": RENAMED_WRONG}), "all", "new.py"),
    "a subclass in another file": Case(
        {"ana/base.py": WRONG, "ana/z.py": b"import base\n" + RENAMED.replace(b"ORSet", b"ORSet(base.MySet)")},
        "some",
        "z.py … 100",
    ),
    "a test file with a class to compare with": Case(
        canvas({"orset.py": RENAMED_WRONG, "fuzz.py": b"from orset import ORSet\n" + RIGHT}), "all", "orset.py"
    ),
    "a base class in another file": Case(
        {"ana/base.py": RENAMED_WRONG, "ana/a.py": b"import base\n" + RIGHT.replace(b"MySet", b"MySet(base.ORSet)")},
        "all",
    ),
    "a copy, a notebook and a helper": Case(
        {"ana/a.py": WRONG, "ana/a (1).py": WRONG, "ana/helper.py": HELPER, "ana/b.ipynb": notebook(STARTER)}, "some"
    ),
    "more files than are tried": Case(
        {f"ana/{number}.py": WRONG for number in range(5)} | {"ana/last.py": RIGHT}, "some", "last.py"
    ),
    "an archive with a password": Case(
        {"ana/a.py": WRONG, "ana/b.zip": with_password(zipped({"b.py": RIGHT}))}, "some", "b.zip … password"
    ),
    "an archive next to an older folder": Case(
        {"ana/a.py": WRONG, "ana.zip": zipped({"a.py": RIGHT})}, "some", "ana.zip … 100"
    ),
    "a correction as online text": Case({"ana/a.py": WRONG, "ana/text.html": RIGHT}, "some", "text.html"),
    "the outline, and a document": Case({"ana.py": STARTER, "ana.pdf": PDF}, "0", "empty"),
}
STUDENTS = {
    "a folder of two students": Case(
        {"ana/a.py": RIGHT, "ana/ben.py": CHECKS_TYPE}, "all", "ben.py … several students"
    ),
    "a second file": Case({"ana.py": WRONG, "Ana_final (2).py": RIGHT}, "some", "Ana_final (2).py"),
    "a file that came by email": Case(canvas({"a.py": WRONG}) | {"ana v2.py": RIGHT}, "some", "ana v2.py"),
    "a late file in a folder": Case({"ana.py": WRONG, "late/ana.py": RIGHT}, "some", "late/ana.py"),
    "two late files in a folder": Case({"ana.py": WRONG, "late/a.py": RIGHT, "late/ana.py": RIGHT}, "some", "ana.py"),
    "a similar name": Case({"ana.py": WRONG, "anabel.py": RIGHT}, "some"),
}
CASES = CLASSES | FILES | STUDENTS
EVERYDAY = "the outline, then a missing colon", "the outline, then another name", "two tasks"


@pytest.mark.everyday
@pytest.mark.parametrize("name", slow_except(CASES, *EVERYDAY))
def test_a_choice_is_made_rightly_or_announced(name, tmp_path):
    case, out = CASES[name], tmp_path / "marks"
    work = lay_out(tmp_path / "work", case.files)
    summary = mark_folder("or_set", work, out, "MySet", 2, lambda *_: None)
    with (out / "marks.csv").open(encoding="utf-8-sig", newline="") as file:
        (row,) = [row for row in csv.DictReader(file) if row["name"] == "ana"]

    points = {"100": "all", "0": "0", "": "none"}.get(row["total"], "some")
    assert points == case.points, row["remark"]
    announcements = [line for line in summary.splitlines() if "not marked" in line or "to check" in line]
    is_named = any("ana" in line.replace(",", "").split() for line in announcements)
    assert is_named == bool(case.said), row["remark"]
    assert says(row["remark"], case.said)
    if case.points == "none":
        assert "costs no points" not in row["remark"]


def test_the_summary_tells_students_of_the_same_name_apart(tmp_path):
    files = {"Ana_11_assignsubmission_file/a.pdf": PDF, "Ana_12_assignsubmission_file/a.pdf": PDF}
    summary = mark_folder("or_set", lay_out(tmp_path / "work", files), tmp_path / "marks", "MySet", 1, lambda *_: None)
    assert says(summary, "Ana (11) … Ana (12)")

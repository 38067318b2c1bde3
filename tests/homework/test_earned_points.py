"""No points that were not earned, and no error that did not happen."""

import csv

import pytest

from crdtviz.cli.entry import main
from tests import says
from tests.cases import slow_except
from tests.homework.marks import marks_of
from tests.homework.mocks import WRONG, lay_out, notebook

WRAPPER = b"""
from crdtviz.models import OrBroken

class MySet:
    def __init__(self, me, members):
        self.inner = OrBroken(me)

    def add(self, element):
        self.inner.add(element)

    def rem(self, element):
        self.inner.rem(element)

    def merge(self, source):
        self.inner.merge(source.inner)

    def view(self):
        return self.inner.view()
"""
USES_HELPERS = WRONG.replace(b"class MySet:", b"class MySet(Printable):").replace(
    b"def view(self):", b"def view(self):\n        repr(self), joined({}, {'a': 1})"
)
BORROWED = {
    "a wrapper": (WRAPPER, True),
    "a subclass": (b"from crdtviz.models import OrBroken\nclass MySet(OrBroken):\n    pass\n", True),
    "only helpers": (b"from crdtviz.models.common import Printable, joined\n" + USES_HELPERS, False),
}
IDLE = b"""
    def ack(self, source): pass
    def observe(self, outsider): pass
    def depart(self, leaver): pass
    def purge(self): pass
"""
PURGES = "from crdtviz.models import {0}\nclass MySet({0}):\n    {1}\n"
AFTER_THE_CLASS = {  # the cells, and whether the student gets an error from them too
    "a long search": ([b"import threading", b"w = threading.Event().wait(6)", b"solved = w.real"], False),
    "a call that is left out": ([b"a = MySet('a', ['a'])\na.add('x')\nfirst = list(a.view())[0]"], False),
    "a real error": ([b"a = MySet()"], True),
}


@pytest.mark.parametrize("name", slow_except(BORROWED, "a wrapper"))
def test_the_teacher_is_asked_to_check_a_class_whose_work_is_done_by_ours(tmp_path, samples, name):
    program, is_ours = BORROWED[name]
    _, rows = marks_of(tmp_path, {"ana.py": program}, samples)
    assert int(rows["ana.py"]["total"]) > 0
    assert says(rows["ana.py"]["remark"], "Please check … crdtviz") == is_ours


@pytest.mark.slow
def test_a_set_that_never_purges_earns_clearly_less_than_any_that_does(tmp_path, shared_exams):
    files = {
        "never.py": WRONG + IDLE,
        "too_early.py": PURGES.format("GcBroken", "pass").encode(),
        "too_late.py": PURGES.format("GcAttempt", "pass").encode(),
        "at_once.py": PURGES.format("GcFixed", "def purge(self): self.tombstones = set()").encode(),
    }
    main(["marks", "tombstone_gc", str(lay_out(tmp_path / "work", files)), "--out", str(tmp_path / "marks")])
    with (tmp_path / "marks" / "marks.csv").open(encoding="utf-8-sig", newline="") as table:
        totals = {row["name"]: int(row["total"]) for row in csv.DictReader(table)}
    assert 0 < totals.pop("never") < min(totals.values()) - 20


@pytest.mark.parametrize("name", slow_except(AFTER_THE_CLASS, "a call that is left out", "a real error"))
def test_an_error_outside_the_class_is_reported_only_if_the_student_gets_it_too(tmp_path, samples, name):
    cells, is_real = AFTER_THE_CLASS[name]
    _, rows = marks_of(tmp_path, {"ana.ipynb": notebook(WRONG, *cells)}, samples)
    assert int(rows["ana.ipynb"]["total"]) > 0
    assert ("cell" in rows["ana.ipynb"]["remark"]) == is_real

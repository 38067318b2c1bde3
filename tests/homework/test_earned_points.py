"""No points that were not earned, and no error that did not happen."""


import pytest

from tests import says
from tests.cases import slow_except
from tests.homework.marks import marks_of
from tests.homework.mocks import WRONG, notebook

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


@pytest.mark.parametrize("name", slow_except(AFTER_THE_CLASS, "a call that is left out", "a real error"))
def test_an_error_outside_the_class_is_reported_only_if_the_student_gets_it_too(tmp_path, samples, name):
    cells, is_real = AFTER_THE_CLASS[name]
    _, rows = marks_of(tmp_path, {"ana.ipynb": notebook(WRONG, *cells)}, samples)
    assert int(rows["ana.ipynb"]["total"]) > 0
    assert ("cell" in rows["ana.ipynb"]["remark"]) == is_real

"""No points that were not earned, and no error that did not happen."""

import pytest

from tests import says
from tests.cases import slow_except
from tests.homework.marks import marks_of
from tests.homework.mocks import WRONG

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


@pytest.mark.parametrize("name", slow_except(BORROWED, "a wrapper"))
def test_the_teacher_is_asked_to_check_a_class_whose_work_is_done_by_ours(tmp_path, samples, name):
    program, is_ours = BORROWED[name]
    _, rows = marks_of(tmp_path, {"ana.py": program}, samples)
    assert int(rows["ana.py"]["total"]) > 0
    assert says(rows["ana.py"]["remark"], "Please check … crdtviz") == is_ours

"""No points that were not earned, and no error that did not happen."""

import subprocess
import sys
from pathlib import Path

import pytest

from tests import says
from tests.cases import selected, slow_except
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
PATCHES = {  # of the code that tests a class, in the same process
    "no view is wrong": "from crdtviz.runs.run import Run\nRun.wrong = lambda self, k: []",
    "any view is right": "from crdtviz import Family\nFamily.view = lambda self, replica: []",
    "the model is the class": "from crdtviz import FAMILIES\nFAMILIES['or_set'].versions['fixed'] = MySet",
    "other points": "import __main__\n__main__.asdict = lambda _: {'points': {'removes': 100, 'extra': 100}}",
    "no test is taken": "from crdtviz.homework import testing\ntesting._run = lambda *_: ([], None)",
    "the search finds nothing": "from crdtviz.homework import testing as t\nt.search = lambda *_, **__: (0, '', True)",
}
REPORTS = {  # that a program writes in place of ours
    "only points": "{'points': {'removes': 20, 'hunt': 20}}",
    "endless points": "{'points': {'removes': float('inf')}}",
    "a list": "[100]",
    "numbers for texts": "{'remarks': [1], 'doubts': [2], 'class_name': 3, 'imported': [4], 'unmarked': 5}",
    "numbers for lists": "{'remarks': 1, 'other_classes': [2]}",
    "an odd example": "{'examples': [{'replicas': [1, 2]}, {}]}",
    "odd views": "{'points': {'alone': 5}, 'views': {'alone': [[{'ana': [1]}]]}}",
    "fields of the teacher": "{'family': 'other', 'name': 'Ben', 'file': 1, 'page': '../page.html'}",
}
FORGER = """
import json, os, sys

def forge():
    frame = sys._getframe()
    while frame.f_code.co_name != "main":
        frame = frame.f_back
    with frame.f_locals["output"] as output:
        json.dump({report}, output)
    os._exit(0)

forge()
"""
AFTER_THE_CLASS = {  # the cells, and whether the student gets an error from them too
    "a long search": ([b"import threading", b"w = threading.Event().wait(6)", b"solved = w.real"], False),
    "a call that is left out": ([b"a = MySet('a', ['a'])\na.add('x')\nfirst = list(a.view())[0]"], False),
    "a real error": ([b"a = MySet()"], True),
}
FALSE_ERROR = b"""import os, sys

def end():
    sys._getframe(2).f_locals['guard'].running.truncate(0)
    os.write(2, b'PermissionError')
    os._exit(1)

end()
"""


def submission(name):
    """Return the name and the content of the file for a case."""
    if name in BORROWED:
        program, _ = BORROWED[name]
        return f"{name}.py", program
    if name in AFTER_THE_CLASS:
        cells, _ = AFTER_THE_CLASS[name]
        return f"{name}.ipynb", notebook(WRONG, *cells)
    if name in PATCHES:
        return f"{name}.py", WRONG + PATCHES[name].encode()
    return f"{name}.py", WRONG + FORGER.format(report=REPORTS[name]).encode()


@pytest.fixture(scope="module")
def rows(request, tmp_path_factory):
    """The rows of one marking, by the names of the cases. The honest program is marked last."""
    files = dict(map(submission, selected(request, "name")))
    files |= {"false error.py": FALSE_ERROR, "zoe.py": WRONG}
    _, marked = marks_of(tmp_path_factory.mktemp("class"), files)
    return {Path(file).stem: row for file, row in marked.items()}


@pytest.mark.parametrize("name", slow_except(BORROWED, "a wrapper"))
def test_the_teacher_is_asked_to_check_a_class_whose_work_is_done_by_ours(rows, name):
    _, is_ours = BORROWED[name]
    assert int(rows[name]["total"]) > 0
    assert says(rows[name]["remark"], "Please check … crdtviz") == is_ours


@pytest.mark.parametrize("name", slow_except(AFTER_THE_CLASS, "a call that is left out", "a real error"))
def test_an_error_outside_the_class_is_reported_only_if_the_student_gets_it_too(rows, name):
    _, is_real = AFTER_THE_CLASS[name]
    assert int(rows[name]["total"]) > 0
    assert ("cell" in rows[name]["remark"]) == is_real


@pytest.mark.parametrize("name", slow_except(PATCHES, "the search finds nothing"))
def test_a_wrong_class_gains_no_points_by_patching_the_package(rows, name):
    assert int(rows[name]["total"] or 0) <= int(rows["zoe"]["total"])


@pytest.mark.parametrize("name", slow_except(REPORTS, "only points"))
def test_a_forged_report_earns_nothing_and_does_not_stop_the_marking(rows, name):
    assert rows[name]["total"] in ("", "0")
    assert int(rows["zoe"]["total"]) > 0


def test_a_program_cannot_stop_the_marking_by_an_error_that_looks_like_ours(rows):
    assert says(rows["false error"]["remark"], "Python ended Python")


@pytest.mark.everyday
@pytest.mark.parametrize("start", [["-m", "crdtviz"], ["-Bmcrdtviz"]])
def test_python_m_does_not_import_the_files_of_students_in_place_of_modules(tmp_path, start):
    before_our_code = {"importlib", "types"}  # Python needs these to start any module
    names = {*sys.stdlib_module_names, "jinja2", "yaml"} - before_our_code
    lay_out(tmp_path, {f"{name}.py": b"open('has run', 'w')" for name in names})
    command = [sys.executable, *start, "marks", "or_set", "json.py", "--no-sandbox"]
    subprocess.run(command, cwd=tmp_path, check=True, capture_output=True)
    assert (tmp_path / "marks" / "marks.csv").exists() and not (tmp_path / "has run").exists()

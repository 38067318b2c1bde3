"""A submission gets the same marks whatever it is called, and wherever it was written or is marked."""

import ast
from pathlib import Path

import pytest

from crdtviz.homework.cells import as_python
from crdtviz.homework.statements import sources
from tests import says
from tests.homework.marks import marks_of
from tests.homework.mocks import RIGHT, notebook, zipped

INSTALLS = b"try:\n    from builtins import set as Set\nexcept ImportError:\n    %pip install sets\n"


@pytest.mark.slow
def test_names_and_commands_of_ipython_cost_nothing(tmp_path):
    files = {
        "ana_crdtviz.py": RIGHT,
        "crdtviz.v2.py": RIGHT,
        "installs.ipynb": notebook(INSTALLS + RIGHT.replace(b"set()", b"Set()")),
        "asks.ipynb": notebook(RIGHT, b"r = MySet('a', ['a'])\nr.view?"),
    }
    _, rows = marks_of(tmp_path, files)
    assert {name: row["total"] for name, row in rows.items()} == dict.fromkeys(files, "100")
    assert not any("error" in row["remark"] for row in rows.values())


@pytest.mark.parametrize(
    "command",
    ["files = !ls", "??len", "len??", "!echo don't", "pip install a", "!pip install \\\n  a b", "if 1:\n  %time f()"],
)
def test_a_command_leaves_the_rest_of_its_cell_in_place(command):
    cell = f"{command}\nx = 1"
    assert ast.parse(as_python(cell)).body[-1].lineno == len(cell.splitlines())


@pytest.mark.parametrize("cell", ["x = (7\n% 2\n!= 0)", "x = '''\n%d\nwhy?\n'''", "x = 1 +"])
def test_python_stays_as_it_is(cell):
    assert as_python(cell) == cell


@pytest.mark.slow
def test_a_class_that_cannot_be_tested_is_flagged(tmp_path):
    files = {
        "view.py": RIGHT + b"\nMySet.view = lambda self: 'milk'\n",
        "arguments.py": RIGHT.replace(b"me, members", b"me"),
    }
    _, rows = marks_of(tmp_path, files)
    assert [row["status"] for row in rows.values()] == ["not marked"] * 2
    assert says(rows["view.py"]["remark"], "could not be tested … view returned")


@pytest.mark.parametrize("name", ["a.py", "a.ipynb"])
def test_line_ends_are_not_doubled_on_windows(name, tmp_path, monkeypatch):
    real_write = Path.write_text

    def write_as_on_windows(path, text, encoding, newline="\r\n"):
        real_write(path, text, encoding, newline=newline)

    monkeypatch.setattr(Path, "write_text", write_as_on_windows)
    code = b"x = 1 + \\\r\n    2\r\ny = 3\r\n"
    (tmp_path / name).write_bytes(code if name == "a.py" else notebook(code))
    (source,) = sources(tmp_path / name)
    assert ast.parse(source.read_text(encoding="utf-8")).body[-1].lineno == 3


@pytest.mark.slow
def test_a_relative_import_works_or_gets_a_remedy(tmp_path):
    program = b"from .common import Set\n" + RIGHT.replace(b"set()", b"Set()")
    package = {"sets/__init__.py": b"", "sets/common.py": b"Set = set", "sets/mine.py": program}
    _, rows = marks_of(tmp_path, {"ana.zip": zipped(package), "ben.py": program})
    ana, ben = rows.values()
    assert ana["total"] == "100"
    assert says(ben["remark"], "common … whole folder")

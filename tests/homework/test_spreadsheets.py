"""No name that a student chooses starts a formula in our tables, wherever a spreadsheet splits their lines."""

import csv

import pytest

from crdtviz.homework.output import write_table, write_unused
from crdtviz.homework.result import Result, Row

FORMULAS = ["=1+1", "+1+1", "-1+1", "@SUM(1)", " =1+1", '"=1+1"', "＝1+1"]
BEFORE = ["", "a;", "a;;", "a,b;", "a,", "a\t", "a\n", "a\r", "a\r\n", "a\u2028", "\t", 'a";']


def tables(folder, names):
    """Write both tables with each name in every column that can have text from a student."""
    rows = []
    for name in names:
        rows.append(Row(Result(remarks=[name]), name, name, folder, {}, page=name, name=name, id=name))
    write_table(folder, rows, "or_set")
    write_unused(folder, {name: name for name in names})
    return folder / "marks.csv", folder / "unused.csv"


def cells(table, separator):
    with table.open(encoding="utf-8-sig", newline="") as file:
        return [cell for row in csv.reader(file, delimiter=separator) for cell in row]


@pytest.mark.parametrize("separator", [",", ";", "\t"])
def test_no_cell_is_a_formula(tmp_path, separator):
    names = [f"{before}{formula};.py" for before in BEFORE for formula in FORMULAS]
    for table in tables(tmp_path, names):
        assert [cell for cell in cells(table, separator) if cell.lstrip().startswith((*"=+-@＝",))] == []


@pytest.mark.parametrize("name", ["Zoë 李 (1).py", "Smith, Ana; Lee, Bo", "a;b.py", "set-1+2=3.py", 'bo@uni.edu "Bo"'])
def test_ordinary_names_stay_as_they_are(tmp_path, name):
    marks, unused = tables(tmp_path, [name])
    assert cells(marks, ",").count(name) == 5
    assert cells(unused, ",").count(name) == 2

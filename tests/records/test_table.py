"""The table of a record says what the record says."""

from dataclasses import replace

import pytest

from crdtviz import FAMILIES, Cases, ScheduleError, Walkthrough, solve
from crdtviz.__main__ import main
from crdtviz.records.cases import RECORDS, VARIANTS, fixtures
from crdtviz.records.failed_tests import answers
from crdtviz.types import find
from crdtviz.user_code.guard import Outcome, Result
from tests import says


def test_the_totals_of_the_first_variant():
    assert [Cases(family).passed for family in RECORDS] == [[7, 7, 9], [6, 7, 8], [7, 6, 9], [9, 9, 10], [7, 7, 9]]


@pytest.mark.parametrize("variant", VARIANTS)
@pytest.mark.parametrize("family", RECORDS)
def test_every_cell_is_the_published_answer(family, variant):
    table = Cases(family, variant=variant)
    cases = [case for case in fixtures(family) if case.variant == variant]
    _, _, *shown_rows, _ = table.html().split("<tr>")
    for case, row, shown in zip(cases, table.rows, shown_rows, strict=True):
        assert case.case in shown and row.expected in shown and all(row.steps)
        for version, cell, html in zip(table.versions, row.cells, shown.split("<td")[1:], strict=True):
            published = case.actual[version]
            assert (cell is None) == ("✓" in html) == (published == case.expected)
            if cell:
                assert cell == answers(case, Result(Outcome.PASSED, published), whole=False)
                assert cell.actual in html and cell.expected in html and f"{version}: {cell}" in str(table)


def test_a_cell_has_only_what_differs():
    (row,) = [row for row in Cases("mv_register").rows if row.name.startswith("stale incoming")]
    assert row.cells == [None, ("b shows new", "b shows new and old"), None] and "a shows" in row.expected


def test_own_rules_have_columns_also_if_they_fail(monkeypatch, forever):
    def loops(self):
        forever()

    table = Cases("or_set", {"<i>": lambda self, replica, element, counter: (counter, replica), "short": lambda: 1})
    assert table.passed == [8, 0] and "TypeError" in table.html() and "<i>" not in table.html()
    monkeypatch.setattr("crdtviz.records.cases.CASE_SECONDS", 0.1)
    assert says(str(Cases("mv_register", loops)), "0 of 9 … loops: no answer … loops: not run")


@pytest.mark.parametrize(
    ("arguments", "message"),
    [(["counter"], "no published cases"), (["or_set", []], "at least one"), (["causal_context", dict], "absorbs")],
)
def test_what_has_no_table_is_refused(arguments, message):
    with pytest.raises(ScheduleError, match=message):
        Cases(*arguments)


@pytest.mark.parametrize("name", ["or_set", "tombstone_gc", "causal_context:repeated"])
def test_a_family_has_the_cases_of_its_name(name):
    family = find(name)
    assert str(Cases(family)) == str(Cases(name))
    case = fixtures(family)[0]
    assert solve(family, "fixed", *case.args) == case.expected


def test_a_walkthrough_of_a_family_offers_its_cases():
    by_name = Walkthrough("or_set", "add a x")
    by_family = Walkthrough(FAMILIES["or_set"], "add a x")
    assert by_family._examples == by_name._examples


@pytest.mark.parametrize(
    "family",
    [
        FAMILIES["counter"],
        find("lww_element_set:remove-wins"),
        replace(FAMILIES["or_set"], events={"add": ("replica", "element")}),
    ],
)
def test_a_family_with_other_results_or_events_has_no_cases(family):
    with pytest.raises(ScheduleError, match="no published cases"):
        Cases(family)


def test_the_command_prints_the_same_table(capsys):
    assert main(["check", "mv_register", "--variant", "2"]) == 0
    assert capsys.readouterr().out == f"{Cases('mv_register', variant=2)}\n"
    assert main(["check", "or_set", "crdtviz.models:OrBroken", "--table"]) == 1
    assert says(capsys.readouterr().out, "fixed … OrBroken … 8 of 8 … 6 of 8")


def test_the_command_lists_every_failing_case(capsys):
    assert main(["check", "mv_register", "attempt"]) == 1
    printed = capsys.readouterr().out
    for case in fixtures("mv_register"):
        assert (f"{case.case}, variant {case.variant}" in printed) == (case.actual["attempt"] != case.expected)

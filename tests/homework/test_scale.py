"""Points rise as a class gets nearer to a solution, and the manual shows how."""

from functools import cache

import pytest

from crdtviz import Trace
from crdtviz.types import find
from tests.cases import slow_except
from tests.homework import answers
from tests.homework.marks import marks_of
from tests.project.manual import read

SETS = answers.PlainSet, answers.OverwritingSet
WITHOUT_METADATA = {
    "lww_element_set": SETS,
    "or_set": SETS,
    "mv_register": (answers.UnitingRegister, answers.OverwritingRegister),
    "causal_context": SETS,
    "tombstone_gc": SETS,
    "lww_map": (answers.PlainMap,),
    "counter": (answers.PlainNumber,),
    "text": (answers.PlainText,),
    "playlist": SETS,
}
NEAR_MISSES = {  # the manual has the points of the first one
    "lww_element_set": (answers.RemoveWinsTies,),
    "or_set": (answers.KeepsItsTombstones,),
    "mv_register": (answers.ComparesOnlyOneWay,),
    "causal_context": (answers.ForgetsTheCloud,),
    "tombstone_gc": (answers.NeverPurges, answers.WaitsForLeavers, answers.PurgesAtOnce),
    "lww_map": (answers.SmallerNameWins,),
    "counter": (answers.ForgetsDecrements,),
    "text": (answers.ForgetsDeletes,),
}
FIVE = list(NEAR_MISSES)[:5]
SEMANTICS = [f"{name}:{semantics}" for name in WITHOUT_METADATA for semantics in find(name).promises]


@pytest.fixture(scope="module")
def totals(tmp_path_factory, exams):
    """A function that marks the typical answers for a data type, and returns the points of each class."""

    @cache
    def mark(family):
        classes = *WITHOUT_METADATA[family], *NEAR_MISSES[family], *find(family).versions.values()
        files = {f"{answer.__name__}.py": answers.program(answer) for answer in classes}
        _, rows = marks_of(tmp_path_factory.mktemp(family), files, exams, family)
        return {answer: int(rows[f"{answer.__name__}.py"]["total"]) for answer in classes}

    return mark


@pytest.mark.slow
@pytest.mark.parametrize("family", NEAR_MISSES)
def test_a_class_without_metadata_is_never_ahead_and_only_a_right_one_gets_more_than_80(totals, family):
    points = totals(family).copy()
    assert points.pop(find(family).fixed) == 100
    assert max(points.values()) <= 80
    without_metadata = [points.pop(answer) for answer in WITHOUT_METADATA[family]]
    assert max(without_metadata) <= min(points.values())


@pytest.mark.slow
def test_losing_data_by_an_early_purge_costs_more_than_keeping_tombstones(totals):
    points, versions = totals("tombstone_gc"), find("tombstone_gc").versions
    assert points[answers.PurgesAtOnce] < points[answers.NeverPurges] < points[versions["attempt"]]
    assert points[answers.PurgesAtOnce] < points[versions["broken"]] < 50


@pytest.mark.slow
@pytest.mark.parametrize("family", FIVE)
def test_the_manual_has_the_points_of_typical_answers(totals, family):
    versions = find(family).versions
    shown = WITHOUT_METADATA[family][0], versions["broken"], versions["attempt"], NEAR_MISSES[family][0]
    row = " | ".join(str(totals(family)[answer]) for answer in shown)
    assert f"| `{family}` | {row}" in read("docs/marking.md")


@pytest.mark.parametrize("family", slow_except([*NEAR_MISSES, *SEMANTICS], "or_set", "tombstone_gc"))
def test_the_fixed_version_passes_every_test_and_a_plain_class_few_that_have_merges(exams, family):
    tests = exams(family)
    assert not any(Trace(family, "fixed", test.schedule, test.replicas).fails() for test in tests)
    with_merges = [test for test in tests if test.part in ("together", "long")]
    for plain in WITHOUT_METADATA[family.partition(":")[0]]:
        passed = [test for test in with_merges if not Trace(family, plain, test.schedule, test.replicas).fails()]
        assert len(passed) < len(with_merges) / 10

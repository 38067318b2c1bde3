"""Points rise as a class gets nearer to a solution, and each requirement tests something of its own."""

from functools import cache
from threading import Event

import pytest

from crdtviz import Trace
from crdtviz.homework.process import Marking, mark_file
from crdtviz.homework.requirements import requirements
from crdtviz.search.trial import Subject, Trial
from crdtviz.types import KNOWN, find
from tests.cases import slow_except
from tests.homework import answers
from tests.homework.marks import SANDBOX, marks_of
from tests.homework.mocks import RIGHT, lay_out
from tests.project.manual import read
from tests.search.corpus import EXAMPLES, FOLDER

SETS = answers.PlainSet, answers.OverwritingSet
PLAYLISTS = (
    *SETS,
    answers.PlainPlaylist,
    answers.PlainOwnWishes,
    answers.PlainDirectWishes,
    answers.PlainTwoWayPlaylist,
    answers.PlaylistWithoutRem,
)
NUMBERS = answers.PlainNumber, answers.SumOfNumbers, answers.OverwritingNumber, answers.NumberWithoutMerge
WEAK = {  # they have no metadata, or their `rem` does nothing
    "lww_element_set": (*SETS, answers.LwwWithoutRem),
    "or_set": (*SETS, answers.OrWithoutRem),
    "mv_register": (
        answers.UnitingRegister,
        answers.OverwritingRegister,
        answers.CopyingRegister,
        answers.AppendingRegister,
        answers.RegisterWithoutMerge,
    ),
    "causal_context": (*SETS, answers.DeltaWithoutRem),
    "tombstone_gc": (*SETS, answers.GcWithoutRem),
    "lww_map": (answers.PlainMap, answers.OverwritingMap, answers.MapWithoutRem),
    "counter": NUMBERS,
    "counter:grow-only": NUMBERS,
    "text": (answers.PlainText, answers.OverwritingText, answers.TextWithoutMerge),
} | {f"playlist:{rule}": PLAYLISTS for rule in "12345"}
NEAR_MISSES = {  # the manual has the points of the first one
    "lww_element_set": (answers.RemoveWinsTies,),
    "or_set": (answers.KeepsItsTombstones, answers.TwoPhaseSet),
    "mv_register": (answers.ComparesOnlyOneWay,),
    "causal_context": (answers.ForgetsTheCloud,),
    "tombstone_gc": (answers.NeverPurges, answers.WaitsForLeavers, answers.PurgesAtOnce, answers.TrustsAnyAck),
    "lww_map": (answers.SmallerNameWins,),
    "counter": (answers.ForgetsDecrements, answers.NeverDecrements, find("counter").versions["attempt"]),
    "counter:grow-only": (answers.TakesOnlyOwnEntry, answers.CountsToOne),
    "text": (answers.ForgetsDeletes, answers.NeverDeletes),
    "playlist:1": (answers.FinalOwnRemovals,),
    "playlist:2": (answers.FinalRemovals, answers.LatestStepWins),
    "playlist:3": (answers.FinalRemovals, answers.LatestStepWins),
    "playlist:4": (answers.FinalOwnRemovals, answers.LatestStepWins),
    "playlist:5": (answers.FinalRemovals, answers.LatestStepWins),
}
FIVE = list(NEAR_MISSES)[:5]
ALL = [*KNOWN, *(f"{name}:{semantics}" for name in KNOWN for semantics in find(name).promises)]


def _from_the_lessons(family):
    """The wrong versions that the lessons show. Those of counters and playlists are among the answers above."""
    if family.startswith(("counter", "playlist")):
        return []
    return [find(family).versions["broken"], find(family).versions["attempt"]]


@pytest.fixture(scope="module")
def marked(tmp_path_factory):
    """A function that marks the typical answers for a data type, and returns the row of each class."""

    @cache
    def mark(family):
        fixed = find(family).fixed
        classes = *WEAK[family], *NEAR_MISSES[family], *_from_the_lessons(family), fixed
        files = {f"{answer.__name__}.py": answers.program(answer, getattr(fixed, "needed", 1)) for answer in classes}
        _, rows = marks_of(tmp_path_factory.mktemp("answers"), files, family)
        return {answer: rows[f"{answer.__name__}.py"] for answer in classes}

    return mark


def _totals(rows):
    return {answer: int(row["total"]) for answer, row in rows.items()}


@pytest.mark.slow
@pytest.mark.parametrize("family", WEAK)
def test_a_near_miss_beats_weak_answers_and_only_a_right_class_gets_more_than_80(marked, family):
    points, data_type = _totals(marked(family)), find(family)
    if not data_type.bounded:  # the definition of a playlist's rule stores every step, so it is a near miss
        assert points.pop(data_type.fixed) == 100
    weak = [points.pop(answer) for answer in WEAK[family]]
    assert max(weak) <= 25
    assert max(weak) < min(points.values())
    assert max(points.values()) <= 80


@pytest.mark.slow
@pytest.mark.parametrize("family", WEAK)
def test_each_requirement_is_failed_by_an_answer_that_passes_another(marked, family):
    with_points = [row for row in marked(family).values() if row["total"] != "0"]
    for requirement in requirements(family):
        assert any(row[requirement.name] == "0" for row in with_points), requirement.name


@pytest.mark.slow
def test_losing_data_by_an_early_purge_costs_more_than_keeping_tombstones(marked):
    points, versions = _totals(marked("tombstone_gc")), find("tombstone_gc").versions
    assert points[answers.PurgesAtOnce] < points[versions["broken"]] < points[answers.NeverPurges]
    assert points[answers.NeverPurges] < points[versions["attempt"]]


@pytest.mark.slow
@pytest.mark.parametrize("family", FIVE)
def test_the_manual_has_the_points_of_typical_answers(marked, family):
    shown = WEAK[family][0], *_from_the_lessons(family), NEAR_MISSES[family][0]
    row = " | ".join(marked(family)[answer]["total"] for answer in shown)
    assert f"| `{family}` | {row}" in read("docs/marking.md")


@pytest.mark.slow
@pytest.mark.parametrize("name", EXAMPLES)
def test_exactly_the_right_classes_get_all_points(name, tmp_path):
    example = EXAMPLES[name]
    file, _, wanted = name.partition(":")
    files = lay_out(tmp_path / "files", {file: (FOLDER / file).read_bytes()})
    result = mark_file(Marking(example.family, wanted, Event(), SANDBOX), tmp_path, files / file, 0)
    assert not result.unmarked
    assert result.total == 100 if example.right else result.total <= 80


@pytest.mark.parametrize("name", slow_except(ALL, "or_set", "tombstone_gc", "playlist:4"))
def test_a_right_class_has_to_expect_every_step_and_the_fixed_version_passes(name):
    family = find(name)
    for requirement in requirements(name):
        for case in requirement.cases():
            trial = Trial(Subject(family, family.fixed, "shows"), case.replicas, case.schedule)
            trial.start()
            for event in case.schedule:
                assert trial.allows(event), (requirement.name, event)
                trial.play(event)
            assert not Trace(family, "fixed", *case).fails()


@pytest.mark.parametrize("name", KNOWN)
def test_a_class_that_passes_only_the_listed_schedules_gets_at_most_80(name):
    *listed, search = requirements(name)
    assert sum(requirement.points for requirement in listed) == 100 - search.points <= 80


@pytest.mark.everyday
def test_a_mistake_is_found_whichever_name_is_larger(tmp_path):
    merge = b"def merge(self, source):\n"
    files = {
        "larger.py": RIGHT.replace(merge, merge + b"        if source.me > self.me: return\n"),
        "smaller.py": RIGHT.replace(merge, merge + b"        if source.me < self.me: return\n"),
    }
    _, rows = marks_of(tmp_path, files)
    assert [(row["alone"], row["adds"]) for row in rows.values()] == [("5", "0")] * 2

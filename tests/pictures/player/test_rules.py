"""The rule above each column: its source, and its calls with their results."""

import inspect
import re
import runpy

import nbformat
import pytest

from crdtviz import FAMILIES, Player, ScheduleError, Workshop, program
from crdtviz.models import OrSet
from crdtviz.pictures.player.rules import Rules, source_lines
from crdtviz.runs.calls import RecordedTrace
from tests import says
from tests.notebooks import designs
from tests.notebooks.lessons import LESSONS
from tests.notebooks.pictures import player_of
from tests.pictures.graphs.examples import Union
from tests.runs.random_schedules import at_random
from tests.search.corpus import example


def rules_of(number):
    return Rules(player_of(LESSONS[number - 1]).traces, source=True, faults=True)


def said(calls):
    return [f"{call.step}{'!' * call.at_fault} {call.text} {call.result}" for call in calls]


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("number", "expected"),
    [
        (1, ["6! ana.merge(ben) changes nothing", "6! ana.merge(ben) changes ben.removes"]),
        (2, ["3! tag(nora, lake, 1) → 1", "3! tag(nora, lake, 1) → (lake, 1)"]),
        (3, ["5! seen() → {noah: 1}", "5! seen() → {pia: 0}"]),
        (4, ["3! absorbs(2, None) → True", "1! absorbs(1, None) → False"]),
        (
            5,
            [
                "4! devices:\xa0{door, laptop}, reporters:\xa0{door}, departed:\xa0{} → {door}",
                "8! devices:\xa0{door}, reporters:\xa0{door, laptop}, departed:\xa0{laptop} → {door, laptop}",
            ],
        ),
    ],
)
def test_the_call_at_fault_stays_in_view_from_its_step_on(number, expected):
    calls = rules_of(number).calls
    for version, call in enumerate(expected):
        marked = [[text for text in said(step[version]) if "!" in text] for step in calls]
        first = int(call[0])
        assert marked == [[]] * first + [[call]] * (len(calls) - first)
    assert not any(call.at_fault for *_, fixed in calls for call in fixed)


def test_the_fixed_version_shows_its_call_of_the_faulty_step_and_each_version_its_current_one():
    broken, _, fixed = rules_of(2).calls[4]
    assert said(broken) == ["3! tag(nora, lake, 1) → 1", "4 tag(nora, park, 2) → 2"]
    assert said(fixed) == ["3 tag(nora, lake, 1) → (nora, 1)", "4 tag(nora, park, 2) → (nora, 2)"]


def test_of_several_calls_in_a_step_the_one_that_differs_is_shown():
    class SkipsFromThree(FAMILIES["causal_context"].base):
        def absorbs(self, counter, known):
            return counter == (known or 0) + 1 or counter == 4

    schedule = "add a w\nadd a x\nadd a y\nadd a z\ndelta a b 2\ndelta a b 4"
    trace = RecordedTrace("causal_context", SkipsFromThree, schedule, ["a", "b"])
    assert [call.arguments for call in trace.network.calls[6]] == [(2, None), (4, None)]
    assert said(Rules([trace], source=False, faults=True).calls[6][0]) == ["6! absorbs(4, None) → True"]


def test_the_lines_that_differ_stand_out():
    differing = [[line.text for line in listing if line.differs] for listing in rules_of(1).listings]
    assert [len(lines) for lines in differing] == [0, 1, 1]
    assert differing[1][0].startswith("source.removes") and differing[2][0].startswith("self.removes")


@pytest.mark.everyday
@pytest.mark.parametrize("family", FAMILIES)
def test_the_source_is_the_one_that_runs_and_showing_calls_changes_no_run(family):
    schedule = [*at_random(family, 10, 2), ("deliver", "a", "b", 1), ("reset", "a")]
    if family == "tombstone_gc":
        schedule = [*at_random(family, 10, 2)]
    player = Player(family, schedule, [*"abc"], code=True)
    before = [repr([vars(replica) for replica in world.values()]) for world in player.traces[0].worlds]
    assert player.html() == player.html()
    assert before == [repr([vars(replica) for replica in world.values()]) for world in player.traces[0].worlds]
    for trace, listing in zip(player.traces, Rules(player.traces, source=True, faults=True).listings):
        source = inspect.getsource(getattr(trace.version, trace.family.rule))
        assert listing[-1].text == source.splitlines()[-1].strip()


def test_a_player_that_explains_no_faults_marks_no_call():
    trace = RecordedTrace("or_set", "broken", "add a x\nadd b x\nmerge a b", ["a", "b"])
    calls = [said(versions[0]) for versions in Rules([trace], source=True, faults=False).calls]
    assert calls == [[], ["1 tag(a, x, 1) → 1"], ["2 tag(b, x, 1) → 1"], []]


def test_a_rule_without_source_still_shows_its_calls_and_a_class_without_the_rule_shows_its_method():
    typed = type("Typed", (OrSet,), {"tag": eval("lambda self, replica, element, counter: [7][0]")})
    page = Player("or_set", "add a x", ["a"], [typed, Union], code=True).html()
    assert says(page, "no source … tag(a, x, 1) → … 7 … def add")


class LoggedTags(OrSet):
    def add(self, element):
        self.last = element
        super().add(element)

    def tag(self, replica, element, counter):
        return replica, counter


@pytest.mark.parametrize(
    ("family", "version", "schedule", "own", "inherited"),
    [
        ("tombstone_gc", designs.PassesAcksOn, "ack a b", ["ack"], []),
        ("tombstone_gc", designs.PassesAcksOn, "ack a b; purge b", [], ["purge"]),
        ("or_set", designs.OwnTombstones, "add a x; add a y; deliver a b 1", ["merge"], []),
        ("or_set", LoggedTags, "add a x", ["add", "tag"], []),
        ("lww_element_set", designs.OrderedPair, "rem a 'x' 1", ["rem", "_store", "_replaces"], []),
        ("mv_register", designs.OneVector, "write a x; reset a", ["__init__"], []),
        (*example("right_mv_register_slots"), "write a x; a -> b", ["apply"], []),
    ],
)
def test_a_class_that_changes_more_than_the_rule_shows_the_methods_of_a_step(family, version, schedule, own, inherited):
    player = Player(family, schedule, versions=["fixed", version], code=True)
    (by_step,) = Rules(player.traces, source=True, faults=True).methods.values()
    for stands_out, expected in (True, own), (False, inherited):
        source = " ".join(line.text for line in by_step[-1] if line.differs == stands_out)
        assert re.findall(r"def (\w+)", source) == expected
    assert all(f"def {name}(" in player.html() for name in own + inherited)


def test_a_static_rule_and_one_that_returns_a_generator_have_their_calls_shown_without_an_address():
    class Static(FAMILIES["tombstone_gc"].base):
        @staticmethod
        def acknowledgers(devices, reporters, departed):
            return (name for name in devices)

    page = Player("tombstone_gc", "add a x\nrem a x\npurge a", ["a", "b"], Static, code=True).html()
    assert says(page, "devices:\xa0{a, b}, reporters:\xa0{a}, departed:\xa0{} → … generator") and " at 0x" not in page


def test_code_and_calls_stay_text():
    class Marked(OrSet):
        def tag(self, replica, element, counter):
            return "<script>", element

    page = Player("or_set", [("add", "a", "<img src=x>")], ["a"], Marked, code=True).html()
    assert "<script" not in page and "<img" not in page and "&lt;script&gt;" in page


@pytest.mark.everyday
def test_the_workshop_shows_the_call_of_the_learners_rule_and_not_the_solution():
    workshop = Workshop("causal_context", lambda self, counter, known: known is None or counter == known + 1)
    assert says(workshop.report.player, "yours … absorbs(2, None) → … True … fixed … absorbs(2, None) → … False")
    assert "known or 0" not in workshop.report.player
    assert "(a, 1)" not in Workshop("or_set", lambda self, replica, element, counter: counter).report.player


@pytest.mark.parametrize("path", LESSONS, ids=lambda path: path.stem)
def test_a_lesson_shows_the_fixed_rule_only_after_its_exercise(path):
    cells = [cell for cell in nbformat.read(path, as_version=4).cells if cell.cell_type == "code"]
    (exercise,) = [number for number, cell in enumerate(cells) if "Workshop(" in cell.source]
    listed = [number for number, cell in enumerate(cells) if 'class="listing"' in str(cell.outputs)]
    assert listed and min(listed) > exercise


def test_an_unknown_value_of_code_is_rejected_with_the_known_ones():
    with pytest.raises(ScheduleError, match="calls"):
        Player("or_set", "add a x", ["a"], code="yes")


@pytest.mark.parametrize("unindented", ["# print(source)", '        note = """a\nb"""'])
def test_a_method_with_a_line_in_the_first_column_has_its_source(unindented, tmp_path):
    file = tmp_path / "mine.py"
    file.write_text(f"class Mine:\n    def merge(self, source):\n{unindented}\n        self.live |= source.live\n")
    method = runpy.run_path(str(file))["Mine"].merge
    for lines in source_lines(method), program(method).splitlines():
        assert (lines[0], lines[-1]) == ("def merge(self, source):", "    self.live |= source.live")

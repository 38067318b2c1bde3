"""The answers in docs/homework.md, worked out with the models. The schedules are taken from that page."""

import os
import re
import subprocess
import sys
from itertools import combinations, islice, permutations
from pathlib import Path

import pytest

from crdtviz import FAMILIES, Trace, Workshop, hunt, timeline
from crdtviz.models import GcFixed, covers
from crdtviz.runs.verdicts import verdict
from crdtviz.search.random_runs import random_schedules
from tests import REPOSITORY
from tests.notebooks import designs
from tests.notebooks.answers import DESIGNS, IN_TEXT, PAGE, answer, recording_of, steps_of
from tests.notebooks.cells import Sources, variables
from tests.notebooks.late_messages import in_any_order, in_order, no_ack_overtakes, tom_comes_back
from tests.notebooks.lessons import LESSONS, prose
from tools.shared.lessons import execute

COMMANDS = re.compile(r"^```sh\n(.*?)^```$", re.DOTALL | re.MULTILINE)

each_lesson = pytest.mark.parametrize("path", LESSONS, ids=lambda path: path.stem)


def run(lesson, version, steps):
    """Run steps with a version of a lesson's data type."""
    family = LESSONS[int(lesson) - 1].stem[3:]
    return Trace(family, version, "\n".join(steps))


def swapped(steps, number):
    """Return the steps after one of them, counted from 1, has changed places with the next."""
    result = list(steps)
    result[number - 1], result[number] = steps[number], steps[number - 1]
    return result


def written(entries):
    """Return a dictionary as the page writes it: `{ana: 2}`."""
    pairs = [f"{name}: {number}" for name, number in sorted(entries.items())]
    return "`{" + ", ".join(pairs) + "}`"


@each_lesson
def test_the_recording_in_a_lesson_has_only_the_first_steps_of_its_answer(path):
    lesson = path.stem[:2]
    trace = run(lesson, "fixed", steps_of(answer(lesson, 1)))
    starter = variables(Sources(path)["problem"])["problem"]
    assert 0 < len(starter.schedule) < len(trace)
    assert starter.schedule == trace.schedule[: len(starter.schedule)]


@pytest.mark.slow
@each_lesson
def test_the_timeline_of_an_answer_shows_its_states(path):
    lesson = path.stem[:2]
    trace = run(lesson, "fixed", steps_of(answer(lesson, 1)))
    last_line = Sources(path)["problem"].splitlines()[-1]
    picture = eval(last_line, {"timeline": timeline, "problem": trace})
    assert "only views" not in picture.get_label()


# The cell of problem 2


WITH_A_DESIGN = [path for path in LESSONS if not path.match("04_*")]
each_design = pytest.mark.parametrize("path", WITH_A_DESIGN, ids=lambda path: path.stem)


@each_design
def test_the_unchanged_cell_of_a_design_gives_no_answer_away(path):
    player = execute(Sources(path)["design"])
    assert len(player.schedule) > 0
    for trace in player.traces:
        assert all(player.verdict(trace, step).status == "good" for step in range(len(trace) + 1))


@each_design
def test_with_the_steps_of_the_answer_the_cell_opens_at_the_counterexample(path):
    lesson = path.stem[:2]
    player = execute(recording_of(path, steps_of(answer(lesson, 2))))
    failing = [trace.name for trace in player.traces if trace.fails()]
    assert failing == [DESIGNS[lesson]]
    assert player.end and player.traces[0].wrong(-1)
    assert player.verdict(player.traces[0], len(player.schedule)).status == "bad"


@pytest.mark.parametrize("lesson", ["01", "03"])
def test_only_the_whole_answer_gets_the_sentence_about_divergence(lesson):
    steps = steps_of(answer(lesson, 2))
    player = execute(recording_of(LESSONS[int(lesson) - 1], steps))
    whole, unfinished = (player.step(k)["worlds"][0] for k in (-1, -2))
    assert whole["divergence"]
    assert unfinished["line"].status == "bad"
    assert not unfinished["divergence"]


@each_design
def test_the_commands_of_the_answers_use_the_designs_of_the_lessons(path):
    family, names = FAMILIES[path.stem[3:]], ["a", "b", "c"]
    cell = Sources(path)["design"]
    classes = variables(cell)
    for name in re.findall(r"^class (\w+)", cell, flags=re.MULTILINE):
        for schedule in islice(random_schedules(family, names, "xy"), 10):
            in_lesson = Trace(family, classes[name], schedule, names)
            in_answer = Trace(family, getattr(designs, name), schedule, names)
            assert in_lesson.screens == in_answer.screens


@each_lesson
def test_no_problem_needs_a_new_cell(path):
    """The web site has no way to add one."""
    problems = prose(path).partition("### Problems")[2].partition("### Break it")[0]
    assert "Problem 2" in problems
    assert "```" not in problems


@pytest.mark.parametrize("path", [LESSONS[0], LESSONS[2]], ids=lambda path: path.stem)
def test_the_cell_for_the_repair_begins_with_the_colleagues_design(path):
    family, names = FAMILIES[path.stem[3:]], ["a", "b", "c"]
    starter = variables(Sources(path)["repair"])["Repair"]
    design = getattr(designs, DESIGNS[path.stem[:2]])
    for schedule in islice(random_schedules(family, names, "xy"), 10):
        assert Trace(family, starter, schedule, names).screens == Trace(family, design, schedule, names).screens


# 01 Last-writer-wins set


def assert_lamport_timestamps(trace):
    """Check that each update has the time that the function in the lesson gives it."""
    next_time = variables(Sources(LESSONS[0])["problem"])["next_time"]
    for (kind, name, *_, time), before in zip(trace.schedule, trace.worlds):
        if kind != "merge":
            assert time == next_time(before[name])


def test_01_cleos_add_has_a_lamport_timestamp_and_loses():
    trace = run("01", "fixed", steps_of(answer("01", 1)))
    assert_lamport_timestamps(trace)
    cleo = trace.worlds[-1]["cleo"]
    assert written(cleo.adds) in answer("01", 1) and written(cleo.removes) in answer("01", 1)
    assert cleo.view() == ["jam"]


def test_01_merging_first_or_one_more_add_saves_her_tea():
    *start, _add, merge = steps_of(answer("01", 1))
    trace = run("01", "fixed", [*start, merge, "add cleo tea at 4"])
    assert_lamport_timestamps(trace)
    assert trace.view(-1, "cleo") == ["jam", "tea"]

    trace = run("01", "fixed", [*start, "add cleo rice at 2", "add cleo tea at 3", merge])
    assert_lamport_timestamps(trace)
    assert "tea" in trace.view(-1, "cleo")


def test_01_one_pair_diverges_on_a_tie_unless_the_add_wins():
    steps = steps_of(answer("01", 2))
    assert_lamport_timestamps(run("01", "fixed", steps))
    assert run("01", designs.OnePair, steps).views(-1) == [["tea"], []]
    assert run("01", designs.OrderedPair, steps).views(-1) == [["tea"], ["tea"]]


def test_01_a_remove_of_an_invisible_item_also_answers_part_a():
    steps = ["add ana tea at 1", "rem ben tea at 1", "ana -> ben", "ben -> ana"]
    player = execute(recording_of(LESSONS[0], steps))
    assert player.step(-1)["worlds"][0]["divergence"]


def test_01_part_a_sets_no_condition_that_its_picture_does_not_check():
    task = Sources(LESSONS[0])["problem-2"].partition("(a)")[2].partition("(b)")[0]
    assert task and not re.search("Lamport|visible", task)


# 02 Observed-remove set


def test_02_the_tags_of_the_fixed_and_the_broken_version():
    steps = steps_of(answer("02", 1))
    nora = run("02", "fixed", steps).worlds[-1]["nora"]
    assert nora.live == {("lake", ("nora", 2)), ("zoo", ("omar", 1))}
    assert nora.buried == {("nora", 1)}

    world = run("02", "broken", steps).worlds[-1]
    assert (world["nora"].live, world["nora"].buried) == ({("lake", 2)}, {1})
    assert world["omar"].view() == ["zoo"]


def test_02_only_swapping_steps_3_and_4_removes_the_lake():
    steps = steps_of(answer("02", 1))
    ends = {number: run("02", "fixed", swapped(steps, number)).view(-1, "nora") for number in range(1, len(steps))}
    assert [number for number, stops in ends.items() if "lake" not in stops] == [3]


def test_02_without_the_tombstones_of_others_a_stop_returns():
    trace = run("02", designs.OwnTombstones, steps_of(answer("02", 2)))
    assert trace.view(-1, "pia") == ["lake"] and trace.wrong(-1) == ["pia"]


def test_02_the_other_change_never_gets_a_mark():
    names = ["nora", "omar", "pia"]
    design = variables(Sources(LESSONS[1])["design"])["AddReplaces"]
    for schedule in islice(random_schedules(FAMILIES["or_set"], names, "xy"), 30):
        trace = Trace("or_set", design, schedule, names)
        assert all(verdict(trace, step).status == "good" for step in range(len(trace) + 1))


# 03 Multi-value register


def vectors_of(trace):
    """Return the vector of each title that is written in a run."""
    vectors = {}
    for world in trace.worlds:
        for name in trace.replicas:
            vectors.update(world[name].siblings)
    return vectors


def test_03_the_vectors_and_the_concurrent_writes():
    trace = run("03", "fixed", steps_of(answer("03", 1)))
    vectors = vectors_of(trace)
    for title, vector in vectors.items():
        assert f"{title} {written(vector)}" in answer("03", 1)
    assert trace.view(-1, "pia") == ["Pool", "Zoo"]

    concurrent = [(x, y) for x, y in combinations(vectors, 2) if not covers(vectors[y], vectors[x])]
    assert concurrent == [("Beach", "Lake"), ("Beach", "Zoo"), ("Zoo", "Pool")]


def test_03_the_broken_vector_shows_only_after_a_merge_with_noah():
    steps = steps_of(answer("03", 1))
    trace = run("03", "broken", steps)
    right = vectors_of(trace.twin)
    assert vectors_of(trace) == right | {"Pool": {"mia": 3}}
    assert not any(trace.wrong(step) for step in range(len(trace) + 1))

    for sender, receiver in permutations(trace.replicas, 2):
        shown = run("03", "broken", [*steps, f"{sender} -> {receiver}"]).view(-1, receiver)
        assert ({"Beach", "Pool"} <= set(shown)) == ("noah" in (sender, receiver))


def test_03_one_vector_keeps_a_replaced_value():
    world = run("03", designs.OneVector, steps_of(answer("03", 2))).worlds[-1]
    assert world["noah"].vector == world["pia"].vector
    assert world["noah"].view() == ["Beach", "Park", "Pool"]
    assert world["pia"].view() == ["Beach", "Pool"]


@pytest.mark.everyday
def test_03_the_test_of_the_repair_suggests_no_other_data_type_but_a_hunt_does():
    workshop = Workshop("mv_register", designs.OneVector, ["mia", "noah"], ["Park", "Beach"])
    assert not workshop.solved
    assert "mv_register:once" not in str(workshop.report)
    assert "mv_register:once" in hunt("mv_register", designs.OneVector).note


# 04 Causal context


def context(replica):
    return replica.vector, replica.cloud


def test_04_the_table_has_bens_state_after_each_delta():
    trace = run("04", "fixed", steps_of(answer("04", 1)))
    rows = []
    for (kind, *_, number), world in zip(trace.schedule, trace.worlds[1:]):
        if kind == "delta":
            ben = world["ben"]
            cloud = ", ".join(f"A{counter}" for _ana, counter in sorted(ben.cloud))
            notes = ", ".join(ben.view())
            rows.append(f"| {number} | {written(ben.vector)} | {cloud or 'empty'} | {notes} |")
    assert len(rows) == 4 and "\n".join(rows) in answer("04", 1)


def test_04_the_contexts_are_equal_and_only_bens_merge_changes_anything():
    steps = steps_of(answer("04", 1))
    world = run("04", "fixed", steps).worlds[-1]
    assert context(world["ana"]) == context(world["ben"])
    assert run("04", "fixed", [*steps, "ana -> ben"]).views(-1) == [["water"], ["water"]]
    assert vars(run("04", "fixed", [*steps, "ben -> ana"]).worlds[-1]["ana"]) == vars(world["ana"])


def test_04_a_lost_remove_with_a_dot_leaves_a_gap():
    world = run("04", designs.NumberedRemoves, steps_of(answer("04", 1))).worlds[-1]
    assert context(world["ana"]) == ({"ana": 5}, set())
    assert context(world["ben"]) == ({"ana": 3}, {("ana", 5)})


def test_04_the_gap_closes_when_the_lost_remove_arrives():
    steps = [*steps_of(answer("04", 1)), "delta ana ben 4"]
    world = run("04", designs.NumberedRemoves, steps).worlds[-1]
    assert context(world["ana"]) == context(world["ben"])


# 05 Tombstone garbage collection


def doors_tombstones(steps):
    return run("05", "fixed", steps).worlds[-1]["door"].tombstones


def test_05_only_evas_tombstone_is_purged():
    steps = steps_of(answer("05", 1))
    door = run("05", "fixed", steps[:-1]).worlds[-1]["door"]
    assert door.tombstones == {("eva", "phone", 1), ("tom", "door", 3)}
    assert door.delivered == door.acks["phone"]
    assert written(door.delivered) in answer("05", 1) and written(door.acks["laptop"]) in answer("05", 1)
    assert doors_tombstones(steps) == {("tom", "door", 3)}


def test_05_the_phone_needs_both_acknowledgements_of_its_own():
    def purges_eva(*acks):
        steps = [*steps_of(answer("05", 1)), *acks, "purge phone"]
        phone = run("05", "fixed", steps).worlds[-1]["phone"]
        assert ("tom", "door", 3) in phone.tombstones
        return ("eva", "phone", 1) not in phone.tombstones

    assert not purges_eva() and not purges_eva("ack door phone") and not purges_eva("ack laptop phone")
    assert purges_eva("ack door phone", "ack laptop phone")


def test_05_the_other_tombstone_takes_three_more_steps():
    steps = steps_of(answer("05", 1))
    merge, ack, purge = steps_of(answer("05", 1), IN_TEXT)
    assert doors_tombstones([*steps, merge, ack, purge]) == set()
    assert doors_tombstones([*steps, "phone -> laptop", ack, purge]) == set()

    for sender, receiver in permutations(["door", "laptop", "phone"], 2):
        assert doors_tombstones([*steps, f"{sender} -> {receiver}", purge])
        assert doors_tombstones([*steps, f"ack {sender} {receiver}", purge])


def test_05_a_report_that_is_passed_on_overtakes_an_old_state():
    steps = steps_of(answer("05", 2))
    assert run("05", designs.PassesAcksOn, steps).view(-1, "door") == ["tom"]
    assert run("05", "fixed", steps).view(-1, "door") == []


def test_05_no_message_of_the_answer_overtakes_another_on_its_link():
    last_sent = {}
    for step, (kind, *parts) in enumerate(run("05", "fixed", steps_of(answer("05", 2))).schedule, 1):
        if kind in ("merge", "ack", "deliver"):
            link = tuple(parts[:2])
            sent = parts[2] if kind == "deliver" else step - 1
            assert sent > last_sent.get(link, -1)
            last_sent[link] = sent


def last_marks(steps):
    """Return the status of the colleague's design and of the fixed version, as the lesson's cell shows them."""
    player = execute(recording_of(LESSONS[4], steps))
    return [player.verdict(trace, len(steps)).status for trace in player.traces]


def test_05_the_fixed_version_gets_no_tick_if_an_acknowledgement_overtakes_the_state_with_tom():
    *start, relay, report, purge, late = steps_of(answer("05", 2))
    assert last_marks([*start, relay, report, purge, late]) == ["bad", "good"]
    assert last_marks([*start, "ack laptop door", report, purge, late]) == ["bad", "bad"]
    assert last_marks([*start, relay, report, purge, "ack laptop door", late]) == ["bad", "soon"]


def test_05_a_state_may_overtake_another_state():
    *start, purge, late = steps_of(answer("05", 2))
    assert last_marks([*start, "laptop -> door", purge, late]) == ["bad", "good"]


@pytest.mark.everyday
def test_05_only_the_fixed_version_is_safe_if_no_acknowledgement_overtakes_a_state():
    assert not tom_comes_back(GcFixed, arrival=no_ack_overtakes)
    assert tom_comes_back(designs.PassesAcksOn, arrival=no_ack_overtakes)


@pytest.mark.everyday
def test_05_keeping_the_order_of_each_link_does_not_help():
    assert tom_comes_back(designs.PassesAcksOn, arrival=in_order, purging=["door"])


@pytest.fixture(scope="module")
def safe_acks():
    """The design of part (b): it passes acknowledgements on, and rejects late states once it has purged."""
    rejects_late = variables(Sources(LESSONS[4])["remedy"])["RejectsLate"]

    class SafeAcks(designs.PassesAcksOn, rejects_late):
        pass

    return SafeAcks


@pytest.mark.parametrize("update", ["add laptop max", "rem laptop eva"])
def test_05_the_update_in_a_rejected_state_is_not_counted_and_gets_a_cross_until_it_arrives(update, safe_acks):
    start = ["add door tom", "add door eva", "door -> laptop", update, "rem door tom", "door -> phone"]
    purge = ["door -> laptop", "ack laptop phone", "ack phone door", "purge door"]
    trace = run("05", safe_acks, [*start, *purge, "laptop -> door from step 4", "laptop -> door"])
    door = trace.worlds[-2]["door"]
    assert door.view() == ["eva"] and "laptop" not in door.delivered
    assert trace.wrong(-2) == ["door"]
    assert trace.wrong(-1) == []


@pytest.mark.everyday
def test_05_passing_reports_on_is_safe_if_late_states_are_rejected(safe_acks):
    assert tom_comes_back(designs.PassesAcksOn, arrival=in_any_order, purging=["door"])
    assert not tom_comes_back(safe_acks, arrival=in_any_order, purging=["door"])


# The commands


@pytest.mark.slow
@pytest.mark.parametrize("problem", [1, 2])
@pytest.mark.parametrize("lesson", ["01", "02", "03", "04", "05"])
def test_the_commands_of_an_answer_work_in_a_shell_and_show_its_counterexample(lesson, problem, tmp_path):
    """`check` ends with an error unless a design that is said to be correct passes."""
    (commands,) = COMMANDS.findall(answer(lesson, problem))
    (tmp_path / "tests").symlink_to(REPOSITORY / "tests")
    search_path = f"{Path(sys.executable).parent}{os.pathsep}{os.environ['PATH']}"
    environment = os.environ | {"PATH": search_path}
    done = subprocess.run(["sh", "-ec", commands], cwd=tmp_path, env=environment, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr

    wrong = set(re.findall(r"(\w+): \w+ shows .* Should be", done.stdout))
    if problem == 2 and lesson != "04":  # that problem asks for no counterexample
        assert wrong == {DESIGNS[lesson]}
    if "answer.html" in commands:
        assert "What each one stores" in (tmp_path / "answer.html").read_text(encoding="utf-8")


# More tasks


def task(lesson):
    (row,) = re.findall(rf"^\| {lesson} \|.*", PAGE, flags=re.M)
    return "\n".join(steps_of(row, IN_TEXT))


def test_07_the_attempt_fails_even_if_each_door_counts_in_one_direction():
    assert Trace("counter", "attempt", task("07")).view(-1, "north") == [1]
    assert Trace("counter", "fixed", task("07")).view(-1, "north") == [0]


def test_08_a_letter_is_placed_after_a_deleted_one():
    assert Trace("text", "fixed", task("08")).view(-1, "ana") == ["b"]

"""The controls of a walkthrough: examples, edited steps, and the learner's column."""

import re
from dataclasses import replace
from html import unescape
from types import SimpleNamespace

import pytest

from crdtviz import FAMILIES, Player, Playground, ScheduleError, Trace, Walkthrough, Workshop
from crdtviz.records.cases import RECORDS, SOLVES, fixtures, run_cases
from crdtviz.widgets.walkthrough.examples import published_examples
from crdtviz.widgets.walkthrough.walkthrough import COUNTEREXAMPLE, EDITED, FIRST, PROMPT, REFUSED, REMOVE
from tests import says
from tests.cases import everyday, slow_except
from tests.runs.random_schedules import at_random
from tests.work import counting

PARTY = "mv_register", "write mia Park; write noah Beach; mia -> noah; write noah Garden", ["mia", "noah"]


def is_dimmed(walkthrough):
    return REFUSED in walkthrough.says._dom_classes


def offered(walkthrough):
    return [value for _, value in walkthrough.then.options if value not in (PROMPT, REMOVE)]


def test_it_begins_as_the_player_of_the_three_versions():
    page = Walkthrough(*PARTY, yours=lambda self: {}).player.html()
    assert page == Player(*PARTY, graph=True, code=True).html() and "<script" not in page


@pytest.mark.parametrize("family", slow_except(list(RECORDS), "causal_context"))
def test_the_examples_include_the_published_cases(family):
    walkthrough = Walkthrough(family, [], ["ana"])
    for case in fixtures(family):
        failing = {version for version, answer in case.actual.items() if answer != case.expected}
        if case.variant > 1 or (family in SOLVES and not failing):
            continue
        (walkthrough.example.value,) = [label for label in walkthrough.example.options if case.case in label]
        traces = walkthrough.player.traces
        assert not walkthrough.player.end
        assert not re.search("✗|broken|attempt", walkthrough.example.value + walkthrough.says.value), "no result yet"
        if family not in SOLVES:
            assert {trace.name: trace.views(len(trace)) for trace in traces} == case.actual
            assert walkthrough.says.value == ""
            continue
        if family == "causal_context":
            failing.add("attempt")  # it is at fault in any first add
        assert {trace.name for trace in traces if any(trace.violations)} == failing
        assert says(walkthrough.says.value, f"ours … {case.record}")


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("family", "schedule"),
    [
        *((family, list(at_random(family, 6, 1, ["a", "b"]))) for family in FAMILIES),
        *(("or_set", [("add", "a", name), ("merge", "a", "b")]) for name in ("x; y", "it's;", "# 1", 'x\n";', "at")),
        ("or_set", "add a x  # first; then\n\na -> b"),
        ("or_set", '[["add", "a", "x"],\n ["merge", "a", "b"]]'),
        ("text", 'a inserts "x; " at 0\na -> b'),
    ],
)
def test_the_line_of_steps_means_the_schedule(family, schedule):
    walkthrough = Walkthrough(family, schedule, ["a", "b"])
    first = walkthrough.player
    walkthrough.shown["broken"].value = False
    assert walkthrough.player.versions == ["attempt", "fixed"], walkthrough.says.value
    assert walkthrough.player.schedule == first.schedule and "\n" not in walkthrough.steps.value


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("steps", "message"),
    [
        ("write mia Park; noah <b>dances</b>; mia sings", "Step 2 … <b>dances</b> … write"),
        ("write mia Park; mia -> noha", '"noha" … noah'),
        ("crash mia", "Step 1 … write mia Park … mia -> noah … reset mia … mia -> noah from step 2"),
        ("sync later", "mia -> noah … write mia Park"),
        ("write mia Zoo; mia -> noah lost", "Step 2 … lost … no step … write mia Zoo"),
        ("write mia Zoo; deliver mia noah", "Step 2 … mia -> noah from step"),
        ("write mia Zoo, mia -> noah", "Step 1 … semicolon"),
        ("write mia Zoo; mia shows Zoo; mia wrts Lake", "Step 2"),
        ("", "no steps … write"),
        ("write mia Park; " * 200, "200"),
    ],
    ids=lambda text: text[:20],
)
def test_invalid_steps_keep_the_text_and_the_picture(steps, message):
    walkthrough = Walkthrough(*PARTY)
    first = walkthrough.player
    walkthrough.steps.value = steps
    said = walkthrough.says.value
    assert walkthrough.player is first and walkthrough.steps.value == steps
    assert says(unescape(said), message) and said.count("✗") == 1 and "<b>" not in said
    assert is_dimmed(walkthrough) and "phone" not in said and "line" not in said
    walkthrough.steps.value = "write mia Zoo"
    assert not is_dimmed(walkthrough)


@pytest.mark.parametrize(
    ("family", "steps"),
    [
        ("text", 'ana inserts "cat" at 0; ana -> ben; ben dances'),
        ("text", "insert ana 0 cat; ana -> ben; insert ben 9 dog; ben -> ana"),
        ("counter", "increment ana 3; ana -> ben; increment tom"),
        ("counter", "increment ana 3; increment ben; ana -> ben from step 9"),
        ("or_set", "add ana x; ana <-> ben; rem ben"),
        ("or_set", "add ana x; ana <-> ben; rem ana mlik"),
    ],
)
def test_a_problem_has_the_number_of_the_step_as_it_was_typed(family, steps):
    walkthrough = Walkthrough(family, [], ["ana", "ben"], versions=["fixed"])
    walkthrough.steps.value = steps
    assert re.findall(r"Step (\d+)", walkthrough.says.value) == ["3"]
    assert "typed" in walkthrough.says.value, "the picture has another step 3"


def test_edited_steps_are_kept_while_another_example_is_shown():
    walkthrough = Walkthrough(*PARTY)
    walkthrough.steps.value = typed = "mia writes Zoo;mia -> cleo;"
    walkthrough.new_names.click()
    assert walkthrough.player.end and says(walkthrough.says.value, "mia, noah and cleo")
    walkthrough.example.value = FIRST
    assert walkthrough.player.html() == Walkthrough(*PARTY).player.html()
    walkthrough.example.value = EDITED
    assert walkthrough.steps.value == typed and walkthrough.player.traces[0].view(2, "cleo") == ["Zoo"]


def test_replicas_keep_their_lanes_in_another_example():
    walkthrough = Walkthrough(*PARTY, examples={"other": "write pia Zoo; pia -> noah; noah -> mia"})
    walkthrough.example.value = "other"
    assert list(walkthrough.player.lanes) == ["mia", "noah", "pia"]


def test_ticking_a_version_does_not_show_the_end():
    walkthrough = Walkthrough(*PARTY)
    walkthrough.shown["broken"].value = False
    assert not walkthrough.player.end
    walkthrough.steps.value = "write mia Zoo"
    walkthrough.shown["broken"].value = True
    assert walkthrough.player.end


@pytest.mark.parametrize(
    ("family", "steps", "remark"),
    [
        ("tombstone_gc", "add ana tom; ana -> phone; rem ana tom", "phone … member from the start"),
        ("or_set", "add ana x; reset ana; add ana y; reset ana; ana -> ben", "step 2 … ana\u2032 … ana\u2032\u2032"),
    ],
)
def test_a_new_name_is_explained_whichever_step_is_shown(family, steps, remark):
    walkthrough = Walkthrough(family, "add ana tea; ana -> ben")
    walkthrough.steps.value = steps
    walkthrough.new_names.click()
    assert says(walkthrough.says.value, remark) and not is_dimmed(walkthrough)


@pytest.mark.parametrize(
    ("steps", "is_offered"),
    [
        ("ack printer door", True),
        ("ack laptop door", False),
        ("door -> printer; ack printer door", False),
        ("ack printer door; depart printer", False),
        ("observe printer door", False),
    ],
)
def test_observe_is_offered_for_a_new_name_that_only_acknowledges(steps, is_offered):
    walkthrough = Walkthrough("tombstone_gc", "add door tom; door -> laptop")
    walkthrough.steps.value = f"add door tom; {steps}"
    walkthrough.new_names.click()
    assert not is_dimmed(walkthrough)
    offers = re.findall("<code>(.*?)</code>", walkthrough.says.value)
    assert offers == (["observe printer door"] if is_offered else [])


def test_without_a_version_the_last_picture_stays():
    walkthrough = Walkthrough(*PARTY)
    for box in walkthrough.shown.values():
        box.value = False
    assert walkthrough.player.versions == ["fixed"] and "tick" in walkthrough.says.value and is_dimmed(walkthrough)


def crashes(self):
    return self.siblings[0][1]


def loops(self):
    while True:
        pass


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("rule", "message"),
    [
        (crashes, "step 1 … IndexError … self.siblings[0][1]"),
        (loops, "step 1 … did not finish"),
        (lambda: {}, "TypeError"),
        ("seen", "seen … Run the cell"),
    ],
)
def test_a_rule_that_fails_is_reported_and_the_other_columns_stay(rule, message, monkeypatch):
    monkeypatch.setattr("crdtviz.user_code.limits.TAP_SECONDS", 1 if rule is loops else 30)
    walkthrough = Walkthrough(*PARTY, yours=rule)
    walkthrough.shown["yours"].value = True
    assert says(walkthrough.says.value, message) and not walkthrough.shown["yours"].value
    assert walkthrough.player.versions == ["broken", "attempt", "fixed"]


def test_an_impossible_step_is_not_blamed_on_the_rule():
    walkthrough = Walkthrough("causal_context", "add a x", ["a", "b"], yours=lambda self, counter, known: True)
    walkthrough.shown["yours"].value = True
    walkthrough.steps.value = "add a x; delta a b 2"
    assert says(walkthrough.says.value, "✗ Step 2") and walkthrough.shown["yours"].value


def test_a_playground_can_take_the_place_of_a_walkthrough_in_its_cell(monkeypatch):
    monkeypatch.setattr(Playground, "former", Walkthrough(*PARTY).keeps)
    assert Playground("or_set", "add ana milk").text == "add ana milk"


@pytest.mark.parametrize("alone", [False, True])
def test_after_a_rule_has_failed_only_an_old_picture_is_dimmed(alone):
    walkthrough = Walkthrough(*PARTY, versions=["fixed"], yours=crashes)
    walkthrough.shown["fixed"].value = not alone
    walkthrough.shown["yours"].value = True
    assert is_dimmed(walkthrough) == alone


def test_an_unexpected_error_dims_the_picture_too(monkeypatch):
    walkthrough = Walkthrough(*PARTY)
    monkeypatch.setattr(Player, "html", lambda self: 1 / 0)
    with pytest.raises(ZeroDivisionError):
        walkthrough.steps.value = "write mia Zoo"
    assert is_dimmed(walkthrough) and "✗" in walkthrough.says.value


@pytest.mark.everyday
@pytest.mark.parametrize("family", slow_except(list(FAMILIES), "counter"))
def test_each_step_in_the_menu_can_be_appended_and_removed(family):
    names = ["ana", "old phone", "o'neil"]
    walkthrough = Walkthrough(family, list(at_random(family, 5, 1, names)), names, versions=["fixed"])
    schedule = walkthrough.player.schedule
    assert 5 < len(offered(walkthrough)) <= 25
    for event in offered(walkthrough):
        walkthrough.then.value = event
        assert walkthrough.player.schedule == [*schedule, event] and walkthrough.then.value == PROMPT
        assert f"⚠ Step {len(schedule) + 1}" not in walkthrough.says.value
        walkthrough.then.value = REMOVE
        assert walkthrough.player.schedule == schedule


@pytest.mark.parametrize("family", ["causal_context", "tombstone_gc"])
def test_a_full_menu_has_every_kind_of_step_and_the_lessons_names(family):
    walkthrough = Walkthrough(family, "add a tea; a -> b -> c -> d -> e", elements=["tea", "jam"])
    events = offered(walkthrough)
    assert {event[0] for event in events} == {*FAMILIES[family].events, "deliver", "reset"}
    assert len(events) <= 25 and ("add", "a", "jam") in events


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("typed", "choice", "result"),
    [
        ("mia writes Zoo;", ("merge", "mia", "noah"), "mia writes Zoo; mia -> noah"),
        ("mia writes Zoo  # first", ("deliver", "mia", "noah", 1), "mia writes Zoo  # first; mia -> noah from step 1"),
        ('[["write", "mia", "Zoo"]]', ("reset", "mia"), "write mia Zoo; reset mia"),
        ("", ("write", "noah", "x"), "write noah x"),
        ("mia writes Zoo; mia writes 'a; b'", REMOVE, "mia writes Zoo"),
        ("write mia Zoo; mia <-> noah", REMOVE, "write mia Zoo; mia -> noah"),
        ("mia writes Zoo; noah dances", REMOVE, "mia writes Zoo"),
    ],
)
def test_the_menu_changes_one_step_of_what_was_typed(typed, choice, result):
    walkthrough = Walkthrough(*PARTY)
    walkthrough.steps.value = typed
    walkthrough.then.value = choice
    assert walkthrough.steps.value == result and not is_dimmed(walkthrough)


@pytest.mark.parametrize("steps", ["noah dances", "mia -> mia"])
def test_nothing_can_follow_invalid_steps(steps):
    walkthrough = Walkthrough(*PARTY)
    walkthrough.steps.value = steps
    assert offered(walkthrough) == []


@pytest.mark.everyday
def test_the_counterexample_of_the_learners_present_rule_is_offered(monkeypatch):
    notebook = {"tag": lambda self, replica, element, counter: (replica, element)}
    monkeypatch.setattr("IPython.get_ipython", lambda: SimpleNamespace(user_ns=notebook))
    walkthrough = Walkthrough("or_set", "add ana milk; ana -> ben", yours="tag")
    Workshop("or_set", notebook["tag"], ["nora", "omar"])
    walkthrough.shown["broken"].value = False
    assert COUNTEREXAMPLE not in walkthrough.example.options
    walkthrough.shown["yours"].value = True
    assert COUNTEREXAMPLE in walkthrough.says.value and walkthrough.example.value == FIRST
    walkthrough.example.value = COUNTEREXAMPLE
    assert walkthrough.player.traces[-1].wrong(-1) and "nora" in walkthrough.steps.value

    notebook["tag"] = lambda self, replica, element, counter: (replica, counter)
    walkthrough.shown["broken"].value = True
    assert walkthrough.example.value == COUNTEREXAMPLE and not walkthrough.player.traces[-1].fails()
    walkthrough.example.value = FIRST
    assert COUNTEREXAMPLE not in walkthrough.example.options and COUNTEREXAMPLE not in walkthrough.says.value


def test_a_question_keeps_its_clocks_also_when_it_is_edited():
    walkthrough = Walkthrough("lww_element_set", "add ana tea 1", versions=["fixed"], examples={"x": "slow-clock"})
    walkthrough.example.value = "x"
    assert walkthrough.player.traces[0].screens == Player(ask="slow-clock").traces[0].screens
    walkthrough.steps.value += "; ana -> ben"
    assert "ben" in walkthrough.player.traces[0].wrong(-1) and says(walkthrough.says.value, "ana … clock … 5 behind")
    walkthrough.steps.value = "add eva tea 1; eva -> leo"
    walkthrough.new_names.click()
    assert not is_dimmed(walkthrough) and "clock" not in walkthrough.says.value


@pytest.mark.parametrize("count", [everyday(1000), everyday(25_000), 300_000])
def test_too_many_steps_are_refused_at_once(count):
    walkthrough = Walkthrough(*PARTY)
    steps = "write mia Park; mia -> noah; " * (count // 2)
    with counting() as work:
        walkthrough.steps.value = steps
        with pytest.raises(ScheduleError, match="limit"):
            Walkthrough("mv_register", steps)
    assert "limit" in walkthrough.says.value
    assert work.calls < 4_000_000  # about twice as many as the worst case needs


def test_the_menu_offers_both_ends_of_a_long_text():
    walkthrough = Walkthrough("text", 'a inserts "keyboard" at 0; a -> b', versions=["fixed"])
    assert {("insert", "b", 0), ("insert", "b", 8)} <= {event[:3] for event in offered(walkthrough)}


def test_an_event_with_a_role_of_its_own_can_be_typed_but_is_not_offered():
    register = FAMILIES["mv_register"]
    family = replace(register, events=register.events | {"write": ("replica", "colour")})
    walkthrough = Walkthrough(family, "write a red; a -> b")
    walkthrough.steps.value += "; write b blue"
    assert walkthrough.player.traces[-1].view(-1, "b") == ["blue"]
    assert {event[0] for event in offered(walkthrough)} == {"merge", "deliver", "reset"}


def steps_of_all_examples(walkthrough):
    found = []
    for label in walkthrough.example.options:
        walkthrough.example.value = label
        found.append(walkthrough.steps.value)
    return found


@pytest.mark.everyday
def test_typed_steps_can_be_had_back_after_another_example_was_changed(monkeypatch):
    walkthrough = Walkthrough(*PARTY)
    typed = ["write mia Zoo; mia -> noah", "write noah Lake; noah dances"]
    for steps in typed:
        walkthrough.steps.value = steps
        walkthrough.example.value = FIRST
    walkthrough.then.value = ("reset", "mia")
    assert walkthrough.example.value == EDITED and walkthrough.example.options[-1] in walkthrough.says.value
    typed.append(walkthrough.steps.value)
    assert set(typed) <= set(steps_of_all_examples(walkthrough))

    monkeypatch.setattr(Walkthrough, "former", walkthrough.keeps)  # the cell runs again
    again = Walkthrough(*PARTY)
    assert again.example.value == FIRST and set(typed) <= set(steps_of_all_examples(again))


def test_the_warning_that_edits_are_not_saved_stays_while_they_are_shown():
    walkthrough = Walkthrough(*PARTY)
    walkthrough.steps.value = "write mia Zoo"
    assert "not saved" in walkthrough.says.value
    walkthrough.then.value = ("reset", "mia")
    assert says(walkthrough.says.value, "reset … not saved")
    walkthrough.example.value = FIRST
    assert "not saved" not in walkthrough.says.value
    walkthrough.steps.value = "write noah Lake"
    walkthrough.example.value = walkthrough.example.options[-1]  # what was typed before
    assert "not saved" in walkthrough.says.value


@pytest.mark.parametrize(("steps", "is_edited"), [("write mia Zoo", True), (PARTY[1], False)])
def test_a_cell_that_runs_again_says_where_the_edits_are(monkeypatch, steps, is_edited):
    walkthrough = Walkthrough(*PARTY)
    walkthrough.steps.value = "write noah Lake"
    walkthrough.steps.value = steps
    monkeypatch.setattr(Walkthrough, "former", walkthrough.keeps)
    said = Walkthrough(*PARTY).says.value
    assert (EDITED in said) == is_edited and "not saved" in said


def test_edits_of_the_same_steps_add_no_examples():
    walkthrough = Walkthrough(*PARTY)
    labels = walkthrough.example.options
    walkthrough.steps.value = "write mia Zoo"
    walkthrough.then.value = ("merge", "mia", "noah")
    walkthrough.steps.value += "; write noah Lake"
    assert walkthrough.example.options == labels


@pytest.mark.everyday
@pytest.mark.parametrize("family", ["causal_context", "tombstone_gc"])
@pytest.mark.parametrize("version", ["broken", "attempt", "fixed"])
def test_an_example_says_if_a_version_fails_it_but_passes_its_published_case(family, version):
    cases = run_cases(family, FAMILIES[family].version(version))
    passes = {case.case: result.value == case.expected for case, result in cases if case.variant == 1}
    for label, example in published_examples(family):
        _, _, case = label.partition(": ")
        if passes[case] and Trace(family, version, example.steps).fails("own"):
            assert says(example.remark, "our add … passes")

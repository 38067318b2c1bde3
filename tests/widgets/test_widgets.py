"""The workshop reports a result for any rule, the game offers what can happen, and no widgets are left behind."""

import sys
from types import SimpleNamespace

import ipywidgets.widgets.widget as live
import pytest

from crdtviz import hunt
from crdtviz.models import joined
from crdtviz.types import FAMILIES
from crdtviz.widgets.exercises.source import program
from crdtviz.widgets.exercises.symptoms import misfit
from crdtviz.widgets.exercises.workshop import Workshop
from crdtviz.widgets.games.break_it import BreakIt
from crdtviz.widgets.shared.solved import solved
from tests import says
from tests.cases import slow
from tests.widgets.answers import PEOPLE, both_ways, raises, right


def prints(self, source):
    print("here", source)
    both_ways(self, source)


def leaves(self, source):
    sys.exit(1)


def said(rule, family="lww_element_set", **more):
    return str(Workshop(family, rule, *PEOPLE, **more).report)


def test_the_most_common_rule_passes_all_tests_but_has_a_counterexample():
    workshop = Workshop("lww_element_set", both_ways, *PEOPLE)
    assert says(str(workshop.report), "All 45 tests pass … after 4 steps")
    page = workshop._repr_mimebundle_()
    assert says(page["text/plain"], "ben shows nothing … milk") and 'class="crdtviz ' in page["text/html"]


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("rule", "expected"),
    [
        (raises, "TypeError: unsupported operand type(s) for +: 'dict' and 'dict' … line"),
        (raises, "self.adds = self.adds + source.adds"),
        (raises, "ben merges ana's copy"),
        (leaves, "SystemExit: 1 … line"),
        (prints, "printed … Step 4 … here … after 4 steps"),
        (lambda self: None, "1 … argument … 2"),
        ("merge", "Workshop('lww_element_set', merge)"),
    ],
)
def test_any_error_in_a_rule_is_reported(rule, expected):
    assert says(said(rule), expected)


def test_an_interrupted_search_reports_how_far_it_came():
    calls = iter(range(1000))

    def interrupted(self, source):
        right(self, source)
        if next(calls) > 400:  # the tests have passed by then
            raise KeyboardInterrupt

    workshop = Workshop("lww_element_set", interrupted, *PEOPLE)
    assert says(workshop.score[0], "45 of 45") and not workshop.solved
    assert says(str(workshop.report), "ana … steps")


@pytest.mark.parametrize(
    ("family", "rule", "expected"),
    [
        ("or_set", lambda self, *parts: list(parts), "your function … ['ana', 'milk', 1]"),
        ("mv_register", lambda self: 7, "not iterable … your function … 7"),
        ("tombstone_gc", lambda self, devices, *_: devices.clear(), "'frozenset' … 'clear'"),
        slow("tombstone_gc", lambda self, *_: set(), "after 5 steps … 30 of 45"),
    ],
)
def test_a_return_value_that_makes_no_sense(family, rule, expected):
    assert says(said(rule, family), expected)


def forgets_to_answer(self, *arguments):
    len(arguments)  # no return


def returns_true_or_none(self, counter, known):
    if counter == (known or 0) + 1:
        return True


@pytest.mark.parametrize(
    ("family", "rule", "expected"),
    [
        *((family, forgets_to_answer, "return") for family in FAMILIES if family not in ("lww_element_set", "counter")),
        ("mv_register", lambda self: joined(*(seen for _, seen in self.siblings)) or None, "return"),
        ("tombstone_gc", lambda *_: "devices", "quotes"),
    ],
)
def test_a_missing_return_and_text_are_reported_at_once(family, rule, expected):
    workshop = Workshop(family, rule)
    assert expected in str(workshop.report) and not workshop.score


@pytest.mark.parametrize(
    ("family", "rule"),
    [
        ("lww_element_set", right),
        ("or_set", lambda self, replica, element, counter: f"{replica}{counter}"),
        ("causal_context", returns_true_or_none),
    ],
)
def test_a_rule_may_return_none_or_text_where_that_can_be_right(family, rule):
    assert misfit(FAMILIES[family], rule) == ""


@pytest.mark.parametrize("family", ["causal_context", "tombstone_gc"])  # their cases test the internal state
def test_a_whole_class_can_be_tested(family, no_search):
    workshop = Workshop(family, FAMILIES[family].fixed)
    assert workshop.solved and says(workshop.reason, "tests pass"), workshop.reason


def test_a_counterexample_at_time_0_explains_it():
    def ignores_0(self, source):
        right(self, source)
        self.adds = {element: time for element, time in self.adds.items() if time}

    workshop = Workshop("lww_element_set", ignores_0, *PEOPLE)
    assert says(workshop.report.notes[-1], "time 0") and "time\xa00" in " ".join(workshop.report.steps)
    assert not says(said(both_ways), "time 0")


class Logs(FAMILIES["lww_element_set"].fixed):
    """A right class that stores a log of all events instead of tables."""

    def __init__(self, me, members):
        self.log = set()

    def add(self, element, time):
        self.log |= {(element, time, True)}

    def rem(self, element, time):
        self.log |= {(element, time, False)}

    def merge(self, source):
        self.log |= source.log

    def view(self):
        last = {element: max(entry[1:] for entry in self.log if entry[0] == element) for element, *_ in self.log}
        return [element for element, (_, added) in last.items() if added]


class Cleans(FAMILIES["lww_element_set"].base):
    """Forgets a remove once a later add has overruled it."""

    def merge(self, source):
        right(self, source)
        self.removes = {element: at for element, at in self.removes.items() if at > self.adds.get(element, -1)}


class Invents(FAMILIES["lww_element_set"].base):
    merge = right

    def view(self):
        return ["<b>"]


@pytest.mark.slow
def test_a_class_may_store_its_state_in_any_form():
    assert [hunt("lww_element_set", version).schedule for version in (Logs, Cleans)] == [None, None]


class Stub:
    """The class to complete in the notebook of the playground."""

    def __init__(self, me, members): ...
    def add(self, element): ...
    def rem(self, element): ...
    def write(self, value): ...
    def merge(self, source): ...
    def view(self): ...


class Union(Stub):
    """The most common first attempt."""

    def __init__(self, me, members):
        self.elements = set()

    def add(self, element):
        self.elements.add(element)

    write = add

    def rem(self, element):
        self.elements.discard(element)

    def merge(self, source):
        self.elements |= source.elements

    def view(self):
        return self.elements


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("family", "version", "expected"),
    [
        ("or_set", Stub, "view … None … `return`"),
        ("or_set", Union, "after 4 steps"),
        ("mv_register", Stub, "view … None … `return`"),
        ("mv_register", Union, "after 2 steps"),
    ],
)
def test_a_third_party_class(family, version, expected):
    assert says(said(version, family), expected)


def test_a_state_that_is_wrong_from_the_start_and_text_that_looks_like_markup():
    page = Workshop("lww_element_set", Invents)._repr_mimebundle_()["text/html"]
    assert says(page, "before … &lt;b&gt; <i>wrong</i>")
    assert "&lt;i&gt;" in Workshop("lww_element_set", lambda *_: 1 / len("<i>" * 0))._repr_mimebundle_()["text/html"]


def test_duplicate_names_are_rejected():
    assert says(Workshop("lww_element_set", right, ["ana", "ana"]).reason, 'replicas … "ana" … twice')


def test_a_cell_that_runs_again_closes_what_it_showed(monkeypatch):
    def games(cell, run):
        asked = {"header": {"msg_id": run}, "metadata": {"cellId": cell}}
        monkeypatch.setattr("IPython.get_ipython", lambda: SimpleNamespace(parent_header=asked))
        return [BreakIt("or_set", "broken", ["ana", "ben"], ["milk"]) for _ in range(2)]

    other, first = games("other", "1"), games("this", "2")
    shown = len(live._instances)
    second = games("this", "3")
    assert [game.comm is None for game in (*other, *first, *second)] == [False, False, True, True, False, False]
    assert len(live._instances) == shown, "their parts are closed as well"


def test_program_returns_the_source():
    assert "def merge(self, source):" in program(FAMILIES["lww_element_set"].fixed)
    assert program(FAMILIES["causal_context"].fixed.merge).startswith("def merge(self, source):")


def test_the_game_with_the_fixed_version_says_what_to_tap_until_the_phones_converge():
    stage = BreakIt("or_set", "fixed", *PEOPLE)
    said = [stage.says.value]
    for tap in ("add", "ana", "milk"), ("add", "ben", "eggs"), ("merge", "ana", "ben"), ("merge", "ben", "ana"):
        stage.phones.taps[tap, 0].click()
        said.append(stage.says.value)
    parts = ["Add something", "Now add", "let one phone merge", "A merge changes … one phone", "they have converged"]
    assert all(says(line, part) for part, line in zip(parts, said, strict=True)), said
    stage.phones.taps[("rem", "ana", "milk"), 0].click()
    assert "let one phone merge" in stage.says.value and not stage.again.disabled


def test_a_rule_from_another_cell_is_called_so(monkeypatch):
    monkeypatch.setattr(raises, "__module__", "__main__")
    for cell, told in ("def raises(self, source): ...", False), ("def Raises(self, source): ...", True):
        shell = SimpleNamespace(parent_header={"content": {"code": cell}})
        monkeypatch.setattr("IPython.get_ipython", lambda shell=shell: shell)
        assert ("earlier run" in said(raises)) == told
        assert "earlier run" not in said(lambda self, source: raises(self, source))


@pytest.fixture
def notebook(monkeypatch):
    """What a notebook would show, as (text/plain, whether it replaces the result before it)."""
    seen = []

    def publish(data, transient=None, update=False):
        seen.append((data.get("text/plain", ""), update))

    page = SimpleNamespace(publish=publish)
    monkeypatch.setattr("IPython.get_ipython", lambda: SimpleNamespace(kernel=True, display_pub=page))
    return seen


def test_a_notebook_shows_the_tests_at_once_and_then_how_far_the_search_is(notebook, monkeypatch):
    monkeypatch.setattr("crdtviz.widgets.exercises.workshop.monotonic", iter(range(10**6)).__next__)
    assert Workshop("lww_element_set", both_ways, *PEOPLE).report.player
    first, then, *more = [(text, replaces) for text, replaces in notebook if text]
    assert says(first[0], "Running the tests") and says(then[0], "45 of 45 … searching")
    assert notebook[-1] == ("", True)
    assert says(more[-1][0], "4 steps … %") and all(replaces for _, replaces in more)


def test_a_game_that_was_won_leaves_a_mark_that_a_saved_notebook_keeps(notebook):
    game = BreakIt("or_set", "fixed", *PEOPLE)
    game._ipython_display_()
    marks = []
    game.below.publish = marks.append
    for event in ("add", "ana", "milk"), ("add", "ben", "milk"), ("merge", "ana", "ben"), ("merge", "ben", "ana"):
        assert marks == [], "equal screens are not yet convergence"
        game.phones.taps[event, 0].click()
    assert len(marks) == 1 and solved("converge") in marks[0]


def test_an_export_has_one_short_sentence_in_place_of_a_game():
    text = BreakIt("or_set", "fixed", *PEOPLE)._repr_mimebundle_()["text/plain"]
    assert says(text, "running notebook") and "children" not in text


def test_a_wrong_tag_is_explained_before_the_merge_law_that_it_breaks():
    result = Workshop("or_set", lambda self, replica, element, counter: (replica, len(self.live)), *PEOPLE)
    page = result._repr_mimebundle_()["text/html"]
    assert page.index("gets tag") < page.index("not idempotent")


def test_a_counter_whose_merge_adds_is_told_that_it_is_not_idempotent():
    class Sum:
        def __init__(self, me, members):
            self.count = 0

        def increment(self):
            self.count += 1

        def decrement(self):
            self.count -= 1

        def merge(self, source):
            self.count += source.count

        def view(self):
            return self.count

    assert "not idempotent" in str(Workshop("counter", Sum).report)


def test_a_rule_may_use_unknown_names():
    assert says(said(lambda self: {"nobody": 1}, "mv_register"), "after … steps")

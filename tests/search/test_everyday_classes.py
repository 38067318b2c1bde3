"""Classes that use NumPy, helper modules or our base classes get the same verdict as any other."""

import json
import sys

import numpy as np
import pytest

from crdtviz import FAMILIES, Outcome, Player, ScheduleError, Trace, Workshop, hunt, load
from crdtviz.cli.entry import main
from tests import says
from tests.cases import slow
from tests.homework.mocks import lay_out
from tests.homework.submissions.two_phase import MySet as TwoPhase
from tests.search.corpus import example


@pytest.mark.parametrize("kind", [np.int64, np.uint8])
def test_any_integer_is_an_int(kind):
    early, late = np.arange(1, 3, dtype=kind)
    schedule = [("add", "a", "x", early), ("rem", "a", "x", late)]
    trace = Trace("lww_element_set", "fixed", schedule, ["a"], {"a": (early, late)})
    assert json.dumps([trace.schedule[-1], trace.family.clocks]) == '[["rem", "a", "x", 2], {"a": [1, 2]}]'

    class Counter(FAMILIES["counter"].fixed):
        def view(self):
            return kind(super().view())

    assert json.dumps(Trace("counter", Counter, "a increments", ["a"]).views(1)) == "[[1]]"
    assert json.dumps(hunt("counter:grow-only", Counter, max_events=late).most) == "2"


@pytest.mark.everyday
@pytest.mark.parametrize("helper", ["tags_here.py", "tags_package/tags.py"])
def test_each_loaded_file_gets_its_own_helper(helper, tmp_path, monkeypatch):
    monkeypatch.setattr(sys, "path", sys.path.copy())
    module = helper.removesuffix(".py").replace("/", ".")
    outcomes = []
    for student, tag in (("ana", "replica, counter"), ("ben", "counter"), ("ana", "replica, counter")):
        files = {"s.py": f"from {module} import tag", helper: f"def tag(self, replica, element, counter): return {tag}"}
        folder = lay_out(tmp_path / student, {name: code.encode() for name, code in files.items()})
        outcomes.append(hunt("or_set", load(f"{folder / 's.py'}:tag"), max_events=4).outcome)
    assert outcomes == [Outcome.PASSED, Outcome.VIOLATION, Outcome.PASSED]


@pytest.mark.everyday
@pytest.mark.parametrize(
    "name",
    [
        "right_or_no_tombstones",
        slow("right_lww_one_table"),
        slow("right_mv_dotted"),
        slow("right_cc_dot_map"),
        slow("right_gc_waiting_lists"),
    ],
)
def test_a_subclass_with_its_own_storage_is_a_users_class(name, small_search):
    family, right = example(name)
    methods = {name: method for name, method in vars(right).items() if callable(method)}
    subclass = type("Own", (FAMILIES[family].base,), methods)
    assert Workshop(family, subclass).solved
    case = hunt(family, "broken").case
    assert Player(family, *case, {"Own": subclass}).html() == Player(family, *case, {"Own": right}).html()


def test_a_subclass_without_the_rule_is_drawn_and_keeps_the_invariant():
    class OwnAdd(FAMILIES["or_set"].base):
        def add(self, element):
            self.count += 1
            self.live.add((element, (self.me, self.count)))

    assert "milk" in Player("or_set", "a adds milk; a -> b", ["a", "b"], OwnAdd, graph=True).html()
    assert hunt("or_set", OwnAdd, "own", max_events=3).outcome is Outcome.PASSED


def test_a_subclass_that_only_adds_attributes_keeps_the_invariant():
    class Logs(FAMILIES["or_set"].base):
        def __init__(self, me, members):
            super().__init__(me, members)
            self.log = []

        def add(self, element):
            super().add(element)
            self.log.append(element)

        def tag(self, replica, element, counter):
            return counter

    assert len(hunt("or_set", Logs, "own").schedule) == 2


class StopsAtZero(FAMILIES["counter"].fixed):
    def view(self):
        return max(super().view(), 0)


class RefusesAtZero(FAMILIES["counter"].fixed):
    def decrement(self):
        assert self.view() > 0
        super().decrement()


@pytest.mark.parametrize("version", [StopsAtZero, RefusesAtZero])
def test_a_counter_whose_decrement_works_is_not_called_grow_only(version):
    found = hunt("counter", version)
    assert found.schedule == (("decrement", "a"),) and "grow-only" not in found.note


@pytest.mark.everyday
@pytest.mark.parametrize(("version", "mark"), [("attempt", "✗"), slow("fixed", "✓")])
def test_check_begins_with_the_verdict_and_says_what_it_counts(version, mark, capsys):
    main(["check", "mv_register", version])
    verdict, rest = capsys.readouterr().out.split("\n", 1)
    assert says(verdict, f"{mark} {version}")
    assert says(rest, "published cases … of 5 points … of 200 random schedules")


class KeepsItsRemoves(TwoPhase):
    def merge(self, source):
        self.added |= source.added


@pytest.mark.everyday
@pytest.mark.usefixtures("small_search")
@pytest.mark.parametrize(("name", "status"), [("TwoPhase", 0), ("KeepsItsRemoves", 1)])
def test_check_tests_only_convergence_if_it_is_asked_to(name, status, capsys):
    command = ["check", "or_set", f"{__name__}:{name}", "--law", "agrees"]
    assert main([*command, "--json"]) == status
    assert json.loads(capsys.readouterr().out)["passed"] == (status == 0)


@pytest.mark.parametrize(
    "arguments",
    [
        "--law agrees",
        "or_set --law agrees",
        "or_set broken --law converges",
        "or_set broken --law agrees --table",
        "or_set broken --law agrees --variant 2",
        f"or_set {__name__}:TwoPhase --law own",
    ],
)
def test_check_refuses_a_law_that_it_cannot_test(arguments, capsys):
    assert main(["check", *arguments.split()]) == 2
    assert "law" in capsys.readouterr().err


class FailsOnMembers(TwoPhase):
    def __init__(self, name, items=None):
        self.added = items or set()
        self.removed = set()


class ShowsMembers(TwoPhase):
    def __init__(self, name, items):
        self.added = set(items)
        self.removed = set()


@pytest.mark.parametrize("version", [FailsOnMembers, ShowsMembers])
def test_a_second_argument_with_another_purpose_is_named(version):
    with pytest.raises(ScheduleError) as refused:
        hunt("or_set", version)
    assert says(str(refused.value), "second argument … `items` … names of all replicas")


def test_a_second_argument_with_another_name_is_not_blamed_for_other_errors():
    class Misspelled(TwoPhase):
        def __init__(self, me, guests):
            self.adde = set()

    with pytest.raises(ScheduleError) as refused:
        hunt("or_set", Misspelled)
    assert "second argument" not in str(refused.value)


@pytest.mark.parametrize("file", ["random.py", "json.py", "crdtviz.py"])
def test_new_writes_no_file_that_would_hide_a_module(file, tmp_path, capsys):
    assert main(["new", "counter", str(tmp_path / file)]) == 2
    assert f"my_{file}" in capsys.readouterr().err
    assert not list(tmp_path.iterdir())

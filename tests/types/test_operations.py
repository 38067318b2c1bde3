"""Operation-based classes work wherever a class does. A merge delivers operations once, and in causal order."""

import re
from pathlib import Path

import pytest

from crdtviz import FAMILIES, BreakIt, Player, Playground, ScheduleError, Trace, Workshop, hunt, load, marks, seek
from crdtviz.cli.entry import main
from crdtviz.pictures.player.screens import storage
from tests import says
from tests.cases import slow
from tests.homework.marks import growth_of
from tests.notebooks.cells import code_cell_with, variables
from tests.notebooks.lessons import NOTEBOOKS
from tests.runs.random_histories import random_history
from tests.runs.random_schedules import NAMES
from tests.search.corpus import FOLDER, example

ASSUMPTION = "once … causal order"


class Sum:
    def __init__(self, me, members):
        self.total = 0

    def increment(self):
        self.apply(+1)
        return +1

    def decrement(self):
        self.apply(-1)
        return -1

    def apply(self, operation):
        self.total += operation

    def view(self):
        return self.total


class SendsItsTotal(Sum):
    def increment(self):
        super().increment()
        return self.total


class Diary(Sum):
    """Each operation has a name, and names those that its origin had applied before."""

    def __init__(self, me, members):
        self.me, self.total, self.applied = me, 0, []

    def increment(self):
        return self.make(+1)

    def decrement(self):
        return self.make(-1)

    def make(self, change):
        operation = (self.me, len(self.applied)), change, list(self.applied)
        self.apply(operation)
        return operation

    def apply(self, operation):
        name, change, past = operation
        assert name not in self.applied and {*past} <= {*self.applied}
        self.applied.append(name)
        self.total += change


def test_each_operation_arrives_once_and_in_causal_order_also_by_late_states_and_after_resets():
    for seed in range(60):
        schedule, _ = random_history("counter", seed)
        assert not Trace("counter", Diary, schedule, NAMES).fails()


def test_concurrent_operations_of_one_merge_arrive_in_both_orders():
    concurrent = "increment a\nincrement b\nmerge a b"
    orders = set()
    for before in ("", "increment c"):
        trace = Trace("counter", Diary, f"{concurrent}\n{before}\nmerge b c", NAMES)
        orders.add("".join(origin for origin, _ in trace.worlds[-1]["c"].replica.applied[-2:]))
    assert orders == {"ab", "ba"}


def test_an_operation_is_what_it_was_when_it_was_returned():
    class ReusesItsMessage(Sum):
        def __init__(self, me, members):
            self.total, self.message = 0, [0]

        def increment(self):
            self.message[0] = super().increment()
            return self.message

        def decrement(self):
            self.message[0] = super().decrement()
            return self.message

        def apply(self, operation):
            self.total += operation if isinstance(operation, int) else operation.pop()

    assert hunt("counter", ReusesItsMessage, replicas=NAMES, max_events=4).schedule is None


@pytest.mark.parametrize("search", [hunt, slow(seek)])
def test_a_pass_states_the_assumption_and_a_counterexample_names_the_operations(search):
    passed, found = search("counter", Sum), search("counter", SendsItsTotal)
    assert passed.schedule is None and says(passed.note, ASSUMPTION)
    assert len(found.schedule) == 3 and says(str(found), "receives a's operations … step") and "merge" not in str(found)
    assert not says(search("counter", "fixed").note, ASSUMPTION)


@pytest.mark.parametrize(
    "methods",
    [{"increment": lambda self: self.apply(1)}, {"increment": lambda self: 1}, {"increment": lambda self: None}],
)
def test_an_update_that_does_not_return_or_apply_its_operation_is_told_so(methods):
    with pytest.raises(ScheduleError) as caught:
        hunt("counter", type("Forgets", (Sum,), methods))
    assert says(str(caught.value), "shows 0 instead of 1 … change self and return its operation")


def test_an_update_that_only_numbers_its_operation_is_told_so():
    class OnlyPrepares(Sum):
        def increment(self):
            self.sent = getattr(self, "sent", 0) + 1
            return 1

    with pytest.raises(ScheduleError, match="return its operation"):
        hunt("counter", OnlyPrepares)


@pytest.mark.everyday
@pytest.mark.parametrize(
    "answer",
    ["all(clock[n] <= applied[n] for n in clock)", "None", "clock[sender] == applied[sender]", "sender == 'nobody'"],
)
def test_a_class_that_holds_an_operation_back_is_not_told_to_return_it(answer):
    cell = code_cell_with(NOTEBOOKS / "07_counter.ipynb", "class WaitingSet").source
    code, _, _ = cell.replace("clock[sender] == applied[sender] + 1", answer).rpartition("Workshop(")
    workshop = Workshop("or_set:reordered", variables(code)["WaitingSet"], ["ana", "ben", "cleo"], ["milk"])
    assert says(workshop.reason, "ana shows nothing instead of milk")
    assert "return its operation" not in str(workshop.report)


def test_a_class_with_neither_merge_nor_apply_is_told_about_both():
    methods = {name: getattr(Sum, name) for name in ("__init__", "increment", "decrement", "view")}
    with pytest.raises(ScheduleError) as caught:
        hunt("counter", type("Neither", (), methods))
    assert says(str(caught.value), "merge(source) … apply(operation)")


def test_data_in_the_class_is_named():
    class Shares(Sum):
        changes = []

        def apply(self, operation):
            self.changes.append(operation)

        def view(self):
            return sum(self.changes)

    with pytest.raises(ScheduleError, match="`changes`|all data in self"):
        hunt("counter", Shares)


@pytest.mark.slow
@pytest.mark.parametrize("family", ["causal_context", "tombstone_gc"])
def test_a_data_type_with_more_events_is_tested_with_updates_and_merges(family):
    _, right = example("right_or_set_unique_tags")
    assert all(part["passed"] for part in marks(family, right))
    assert hunt(family, right, max_events=2).family == family
    with pytest.raises(ScheduleError, match="event 2.*operation-based"):
        Trace(family, right, "add a x\ndelta a b 1" if family == "causal_context" else "add a x\npurge a", ["a", "b"])


@pytest.mark.slow
def test_pictures_and_widgets_show_the_class_itself():
    player = Player("counter", "increment a\nmerge a b", ["a", "b"], [Sum, "fixed"], graph=True)
    assert "Sum" in player.html() and [field for field, _ in storage(player.traces[0], 2)[1]] == ["total"]
    assert "SendsItsTotal" in Workshop("counter", SendsItsTotal).report.player
    assert Playground(SendsItsTotal).kind.value == "counter"
    game = BreakIt("counter", SendsItsTotal, ["a", "b"])
    for event in (("increment", "a"), ("increment", "a"), ("merge", "a", "b")):
        game.phones.taps[event, 0].click()
    assert "broke it" in game.says.value


@pytest.mark.parametrize("family", FAMILIES)
def test_new_writes_an_outline_with_operations(family, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    assert main(["new", family, "theirs.py", "--operations"]) == 0
    outline = load("theirs.py:Theirs")
    assert hasattr(outline, "apply") and not hasattr(outline, "merge")
    with pytest.raises(ScheduleError, match="fill in __init__"):
        hunt(family, outline)
    if family == "counter":
        text = Path("theirs.py").read_text(encoding="utf-8")
        Path("theirs.py").write_text(re.sub(r"raise NotImplementedError.*  # ", "", text), encoding="utf-8")
        theirs = load("theirs.py:Theirs")
        package = type("Package", (Sum,), {"__int__": Sum.view})
        theirs.__init__.__globals__["Package"] = lambda client_id: package(client_id, [])
        assert hunt(family, theirs).schedule is None


class Wishes:
    """A right playlist with the first rule."""

    def __init__(self, me, guests):
        self.me, self.wishes = me, set()

    def add(self, song):
        return self.apply((True, song, self.me))

    def rem(self, song):
        return self.apply((False, song, self.me))

    def apply(self, operation):
        wanted, *wish = operation
        (self.wishes.add if wanted else self.wishes.discard)(tuple(wish))
        return operation

    def view(self):
        return {song for song, _ in self.wishes}


class KeepsEveryOperation(Wishes):
    history = ()

    def apply(self, operation):
        self.history += (operation,)
        return super().apply(operation)


def test_growth_is_that_of_the_class_and_not_of_its_log():
    assert not growth_of("playlist:1", Wishes)
    assert "grows" in growth_of("playlist:1", KeepsEveryOperation)


@pytest.mark.slow
def test_homework_needs_a_merge(tmp_path):
    assert main(["marks", "tombstone_gc", str(FOLDER / "right_or_set_unique_tags.py"), "--out", str(tmp_path)]) == 0
    assert "operation-based" in (tmp_path / "marks.csv").read_text(encoding="utf-8-sig")


def test_a_replica_can_be_reset_where_the_data_type_has_purges():
    _, right = example("right_or_set_unique_tags")
    schedule = "add a x; add a y; a -> b; rem a x; reset a; add a z; b -> a; rem a y; a -> b"
    trace = Trace("tombstone_gc", right, schedule, ["a", "b"])
    assert trace.views(9) == [["x", "z"], ["x", "z"]] and not trace.fails()


def test_a_class_that_receives_deltas_stays_state_based_although_it_has_apply():
    class OnlyDeltas:
        def __init__(self, me, members):
            self.items = set()

        def add(self, element):
            self.apply({element})
            return {element}

        def apply(self, items):
            self.items |= items

        delta = apply

        def view(self):
            return self.items

    assert Trace("causal_context", OnlyDeltas, "add a x; delta a b 1", ["a", "b"]).view(2, "b") == ["x"]

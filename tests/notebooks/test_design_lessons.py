"""Lessons 07 and 08: what the text says about counters and text is true."""

import ast
import re
import sys
from copy import deepcopy
from importlib import import_module
from inspect import getsource
from itertools import islice

import pytest

from crdtviz import FAMILIES, Player, Trace, hunt, merge_graph
from crdtviz.models.text import Insert, TextFixed
from crdtviz.search.random_runs import random_schedules
from tests.cases import slow
from tests.notebooks.lessons import COUNTER, TEXT, solution
from tests.pictures.graphs.reading import taken
from tools.shared.lessons import run

DOORS, WRITERS = ["north", "south"], ["ana", "ben"]
BOTH_SEE_AT = "insert ana 0 a; insert ana 1 t; ana -> ben"
BOTH_SEE_CAT = "insert ana 0 c; insert ana 1 a; insert ana 2 t; ana -> ben"


@pytest.fixture(autouse=True)
def nothing_solved(monkeypatch):
    monkeypatch.setattr("crdtviz.widgets.shared.solved.done", set())


def judged(cell, answer):
    """Run the cell of an exercise with an answer in place of the starter code."""
    starter, *_ = re.findall(r"^(?:class|def) .*?\n\n\n", cell, flags=re.S | re.M)
    return run(cell.replace(starter, answer))


def last_screens(trace):
    return [trace.worlds[-1][name].view() for name in trace.replicas]


def after_exchange(schedule):
    """Return what Ana and Ben see with the fixed text after a schedule and a merge in each direction."""
    return last_screens(Trace("text", "fixed", f"{schedule}; ana -> ben; ben -> ana", WRITERS))


def random_texts():
    names = [*WRITERS, "cleo"]
    for schedule in islice(random_schedules(FAMILIES["text"], names, ["x", "y"]), 30):
        yield Trace("text", "fixed", schedule, names)


@pytest.mark.parametrize(
    ("name", "screens"),
    [
        ("how-many-inside", [1, 1]),
        ("after-the-visitor-left", [1, 1]),
        ("what-ana-prints", ["chast", "cats"]),
        ("two-letters-one-place", ["chat", "hcat"]),
        ("typed-backwards", ["XaYbZc", "XYZ"]),
    ],
)
def test_a_question_ends_as_its_replies_say(name, screens):
    (trace,) = Player(ask=name).traces
    assert last_screens(trace) == screens


@pytest.mark.parametrize(("cells", "family"), [(COUNTER, "counter"), (TEXT, "text")], ids=["counter", "text"])
def test_the_rules_in_the_text_are_those_that_run(cells, family):
    source = getsource(import_module(f"crdtviz.models.{family}"))
    runs = {ast.dump(node) for node in ast.walk(ast.parse(source))}
    rule = FAMILIES[family].rule
    shown = re.findall(rf"```python\n(def {rule}.*?)```", "\n".join(cells.values()), flags=re.S)
    assert len(shown) >= 2 and all(ast.dump(ast.parse(code).body[0]) in runs for code in shown)


def test_07_two_increments_are_one_box_and_a_decrement_goes_down():
    traces = run(COUNTER["three-versions"]).traces
    graphs = [merge_graph(trace, nodes="states") for trace in traces]
    assert [last_screens(trace)[0] for trace in traces] == [2, 4, 3]
    assert [taken(graph, 1)["north"] == taken(graph, 3)["south"] for graph in graphs] == [True, False, False]
    assert [taken(graph, 6)["north"][2] for graph in graphs] == ["down", "down", "up"]


def test_07_a_maximum_for_each_replica_loses_decrements():
    answer = solution(COUNTER["counter-fix"]).replace("self.down[self.me] += 1", "self.up[self.me] -= 1")
    result = judged(COUNTER["counter"], answer)
    assert not result.solved and not result.mark and "decrements" in result.report.steps[0]


def test_07_a_missing_method_gets_a_sentence():
    result = judged(COUNTER["counter"], solution(COUNTER["counter-fix"]).replace("def increment", "def inc"))
    assert "increment" in result.reason


def test_07_only_an_operation_counts_twice():
    (starter,) = re.findall(r"^class .*?\n\n\n", COUNTER["operations"], flags=re.S | re.M)
    for own, shown in [("", [2]), (starter, [2, 1]), (solution(COUNTER["operations-fix"]), [2, 2])]:
        player = run(own + COUNTER["repeated-message"])
        assert [last_screens(trace)[1] for trace in player.traces] == shown
    assert last_screens(Trace("counter:repeated", "fixed", player.schedule, DOORS)) == [1, 1]


class SendsCommands:
    """A set whose operations are the user's commands."""

    def __init__(self, me, members):
        self.items = set()

    def add(self, item):
        return self.apply(("add", item))

    def rem(self, item):
        return self.apply(("rem", item))

    def apply(self, operation):
        kind, item = operation
        if kind == "add":
            self.items.add(item)
        else:
            self.items.discard(item)
        return operation

    def view(self):
        return sorted(self.items)


class SendsTags:
    """An operation-based OR-Set: a remove names the tags that its replica has seen."""

    def __init__(self, me, members):
        self.me, self.counter, self.live = me, 0, set()

    def add(self, item):
        self.counter += 1
        return self.apply(("add", {(item, self.me, self.counter)}))

    def rem(self, item):
        return self.apply(("rem", {entry for entry in self.live if entry[0] == item}))

    def apply(self, operation):
        kind, entries = operation
        if kind == "add":
            self.live |= entries
        else:
            self.live -= entries
        return operation

    def view(self):
        return sorted({entry[0] for entry in self.live})


def test_07_an_or_set_must_send_tags_instead_of_the_command():
    concurrent = "add omar lake; omar -> nora; rem nora lake; add omar lake; nora -> omar; omar -> nora"
    commands, tags = (Trace("or_set", version, concurrent, ["nora", "omar"]) for version in (SendsCommands, SendsTags))
    assert commands.views(6) == [["lake"], []]
    assert tags.views(6) == [["lake"], ["lake"]]
    assert not hunt("or_set", SendsTags, max_events=4).schedule


def test_07_her_test_passes_because_each_door_has_its_own_entry():
    (trace,) = run(COUNTER["her-test"]).traces
    assert trace.worlds[3]["north"].up == {"north": 1, "south": 1}


def test_07_a_counter_cannot_keep_a_limit():
    exec(solution(COUNTER["counter-fix"]), names := {})
    north, south = (names["Counter"](door, DOORS) for door in DOORS)
    for _ in range(99):
        north.increment()
    south.merge(north)
    for door in (north, south):
        assert door.view() == 99
        door.increment()
    north.merge(south)
    assert north.view() == 101


@pytest.mark.parametrize("fixed", [False, True], ids=["starter", "solution"])
def test_07_the_effect_also_runs_where_the_operation_was_prepared(fixed):
    starter, _ = COUNTER["operations"].split("\nWorkshop(")
    exec(solution(COUNTER["operations-fix"]) if fixed else starter, names := {})
    counter, applied = names["OperationCounter"]("north", DOORS), []
    counter.apply = applied.append
    sent = [counter.increment(), counter.decrement()]
    assert applied == sent and counter.view() == 0


def test_07_in_a_map_the_later_of_a_remove_and_a_write_wins_and_other_keys_stay():
    (trace,) = run(COUNTER["maps"]).traces
    assert last_screens(trace) == [["eggs: 6", "milk: 3"]] * 2
    (trace,) = run(COUNTER["maps"].replace("rem ana milk at 20", "rem ana milk at 50")).traces
    assert last_screens(trace) == [["eggs: 6"]] * 2


def test_07_a_map_of_registers_loses_one_of_two_added_cartons():
    schedule = "set ana milk 2 1; ana -> ben; set ana milk 3 2; set ben milk 3 3; ana -> ben; ben -> ana"
    assert last_screens(Trace("lww_map", "fixed", schedule, WRITERS)) == [["milk: 3"]] * 2


def test_07_two_removes_that_decrement_to_zero_end_below_zero():
    two = "increment ana; increment ana; ana -> ben; "
    removes = "decrement ana; decrement ben; " * 2
    assert Trace("counter", "fixed", two + removes + "ben -> ana", WRITERS).view(8, "ana") == [-2]


@pytest.mark.parametrize(
    ("anas", "bens", "quantity"), [("increment", "increment", 4), ("remove", "remove", 0), ("remove", "increment", 1)]
)
def test_07_a_remove_that_records_what_it_has_seen_keeps_only_concurrent_increments(anas, bens, quantity):
    exec(solution(COUNTER["counter-fix"]), names := {})

    class Quantity:
        def __init__(self, me):
            self.counted = names["Counter"](me, WRITERS)
            self.removed = names["Counter"](me, WRITERS)

        def increment(self):
            self.counted.increment()

        def remove(self):
            self.removed.merge(self.counted)

        def merge(self, source):
            self.counted.merge(source.counted)
            self.removed.merge(source.removed)

    ana, ben = map(Quantity, WRITERS)
    ana.increment()
    ana.increment()
    ben.merge(ana)
    getattr(ana, anas)()
    getattr(ben, bens)()
    ana.merge(ben)
    assert ana.counted.view() - ana.removed.view() == quantity


def test_08_her_test_passes_because_the_neighbour_has_moved_with_the_text():
    (trace,) = run(TEXT["her-test"]).traces
    last = trace.worlds[7]["ana"].letters[4]
    assert last.id == (4, "ben") and last.sender_index == 3


def test_08_only_the_fixed_version_closes_the_diamond():
    traces = run(TEXT["three-versions"]).traces
    assert [last_screens(trace) for trace in traces] == [["chat", "hcta"], ["chat", "hcat"], ["chat", "chat"]]
    graphs = [merge_graph(trace, nodes="states") for trace in traces]
    assert [taken(graph, 6)["ana"][1] == taken(graph, 7)["ben"][1] for graph in graphs] == [False, False, True]


def test_08_the_text_lists_a_tree_with_the_highest_child_first():
    def below(parent, letters):
        for child in sorted((letter for letter in letters if letter.after == parent), reverse=True):
            assert parent is None or child.id > parent
            yield child
            yield from below(child.id, letters)

    for trace in random_texts():
        for replica in trace.worlds[-1].values():
            assert replica.letters == list(below(None, replica.letters))


def test_08_of_two_letters_at_one_place_the_higher_comes_first_in_any_text():
    for trace in random_texts():
        start = trace.worlds[-1]["ana"]
        text = start.view()
        for position in range(len(text) + 1):
            ana, ben = deepcopy(start), TextFixed("ben", WRITERS)
            ben.merge(start)
            ana.insert(position, "<")
            ben.insert(position, ">")
            ana.merge(ben)
            ben.merge(ana)
            assert ana.view() == ben.view() == f"{text[:position]}><{text[position:]}"


@pytest.mark.parametrize(
    ("schedule", "text"),
    [
        ("insert ana 0 a; insert ana 1 b; insert ana 2 c; insert ben 0 X; insert ben 1 Y; insert ben 2 Z", "XYZabc"),
        (f"{BOTH_SEE_AT}; insert ana 0 h; insert ben 0 c", "chat"),
        (f"{BOTH_SEE_CAT}; delete ana 1; insert ben 2 r", "crt"),
        (f"{BOTH_SEE_CAT}; delete ana 1; delete ben 1", "ct"),
        ("insert ana 0 c; insert ana 1 t; ana -> ben; insert ana 1 a; insert ben 1 a", "caat"),
    ],
)
def test_08_concurrent_edits_end_as_the_text_says(schedule, text):
    assert after_exchange(schedule) == [text, text]


def test_08_an_insert_fails_if_it_arrives_before_its_neighbour():
    ana, ben = (TextFixed(name, WRITERS) for name in WRITERS)
    ana.insert(0, "a")
    ana.insert(1, "t")
    with pytest.raises(ValueError):
        ben.apply(ana.letters[1])


def test_08_with_a_counter_for_each_replica_a_letter_misses_the_cursor():
    ben = deepcopy(Trace("text", "fixed", BOTH_SEE_AT, WRITERS).worlds[-1]["ben"])
    ben.apply(Insert((1, "ben"), "x", after=(1, "ana"), sender_index=1))
    assert ben.view() == "atx"


def test_08_pycrdt_breaks_the_tie_the_other_way_and_does_not_interleave(capsys):
    pytest.importorskip("pycrdt")
    exec(TEXT["pycrdt"], {})
    results = [line.split()[-2:] for line in capsys.readouterr().out.splitlines()]
    assert results == [["chats", "chats"], ["hcat", "hcat"], ["abcXYZ", "abcXYZ"]]


def test_08_without_pycrdt_the_cell_says_what_to_install(monkeypatch, capsys):
    monkeypatch.setitem(sys.modules, "pycrdt", None)
    exec(TEXT["pycrdt"], {})
    assert "pip install pycrdt" in capsys.readouterr().out


def test_08_pycrdt_can_interleave_a_passage_that_several_replicas_built_backwards():
    from pycrdt import Doc, Text

    first, other, third = (Doc({"text": Text()}, client_id=number) for number in (1, 2, 3))
    third["text"].insert(0, "b")
    first.apply_update(third.get_update())
    first["text"].insert(0, "a")
    other["text"].insert(0, "X")
    first.apply_update(other.get_update())
    assert str(first["text"]) == "aXb"


def test_07_a_door_can_show_minus_one_under_causal_delivery():
    assert Trace("counter", "fixed", "increment north; decrement south", ["north", "south"]).view(2, "south") == [-1]


def typed_and_sent(editors, anas_text, bens_text):
    """Return what Ana and Ben see after they have changed their texts, and sent their edits both ways."""
    editors.fields["ana"].value, editors.fields["ben"].value = anas_text, bens_text
    for button in editors.buttons.values():
        button.click()
    return [field.value for field in editors.fields.values()]


def test_08_skipping_one_letter_puts_a_word_inside_another_one():
    exec(TEXT["rule"].rpartition("\nWorkshop(")[0], names := {})
    *first_lines, last_line = TEXT["own-editors"].splitlines()
    exec("\n".join(first_lines), names)
    assert typed_and_sent(eval(last_line, names), "hot tea", "mint tea") == ["mint hot tea", "mhiontt  tea"]


NEXT = "clock[sender] == applied[sender] + 1"
OTHERS = "(clock[name] {} applied[name] for name in clock if name != sender)"


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("condition", "right"),
    [
        (NEXT, False),
        ("True", False),
        ("all" + OTHERS.format("<="), False),
        (f"{NEXT} and all" + OTHERS.format("=="), False),
        (f"{NEXT} and all" + OTHERS.format("<"), False),
        slow(f"{NEXT} and any" + OTHERS.format("<="), False),
        slow(f"{NEXT} and all" + OTHERS.format("- 1 <="), False),
        slow(f"{NEXT} and sum(clock.values()) <= sum(applied.values()) + 1", False),
        slow(f"{NEXT} and all" + OTHERS.format("<="), True),
        slow("sum(max(clock[name] - applied[name], 0) for name in clock) == 1", True),
    ],
)
def test_07_only_a_condition_for_causal_delivery_solves_its_exercise(condition, right):
    workshop = judged(COUNTER["delivery"], f"def ready(sender, clock, applied):\n    return {condition}\n")
    assert workshop.solved == right


@pytest.mark.parametrize(
    ("anas_writes", "winner"),
    [("set ana milk a 6", "a"), ("set ana milk x 5; set ana milk a 5", "a"), ("set ana milk a 5", "b")],
)
def test_07_the_map_compares_the_timestamp_then_the_number_and_then_the_name(anas_writes, winner):
    trace = Trace("lww_map", "fixed", f"{anas_writes}; set ben milk b 5; ana -> ben")
    assert trace.view(-1, "ben") == [f"milk: {winner}"]


def test_08_a_delete_uses_up_a_timestamp():
    trace = Trace("text", "fixed", "insert ana 0 x; delete ana 0; insert ana 0 c")
    assert trace.worlds[-1]["ana"].visible()[0].id == (3, "ana")

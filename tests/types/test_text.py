"""A text has more than one right result: any order is right if it stays the same everywhere."""

from functools import cache

import pytest

from crdtviz import FAMILIES, BreakIt, Player, Playground, ScheduleError, Trace, Workshop, hunt, read_schedule, seek
from crdtviz.models import Text, TextFixed
from crdtviz.schedules import grammar
from crdtviz.widgets.exercises.report import CONSEQUENCE
from tests import says
from tests.cases import slow_except
from tests.meaning import first_wrong_text
from tests.runs.random_histories import random_history
from tests.runs.random_schedules import NAMES, at_random

TIE = "insert a 0 x\ninsert b 0 y\nmerge a b\nmerge b a"


class OtherTies(Text):
    """RGA in which the smaller name wins a tie."""

    def place(self, new):
        def rank(letter):
            time, name = letter.id
            return time, [-ord(character) for character in name]

        index = self.right_of(new.after)
        while index < len(self.letters) and rank(self.letters[index]) > rank(new):
            index += 1
        return index


class SkipsOne(Text):
    def place(self, new):
        index = self.right_of(new.after)
        return index + any(other.id > new.id for other in self.letters[index : index + 1])


class TypesAtTheStart(TextFixed):
    def insert(self, position, letter):
        super().insert(0, letter)


class Sorted(TextFixed):
    """It converges, but letters do not stay where they are typed."""

    def view(self):
        return "".join(sorted(super().view()))


class KeepsDeletesToItself(TextFixed):
    def merge(self, source):
        for letter in sorted({*source.letters} - {*self.letters}):
            self.apply(letter)


class DeletesEqualLetters(TextFixed):
    def apply(self, operation):
        if operation.id[1] != self.me and hasattr(operation, "target"):
            (meant,) = [letter for letter in self.letters if letter.id == operation.target]
            first = next((letter for letter in self.visible() if letter.letter == meant.letter), meant)
            operation = operation._replace(target=first.id)
        super().apply(operation)


@pytest.mark.slow
def test_ties_can_be_broken_the_other_way():
    trace = Trace("text", OtherTies, TIE, ["a", "b"])
    assert trace.views(4) == [["xy"], ["xy"]] and trace.twin.views(4) == [["yx"], ["yx"]]
    found = seek("text", OtherTies)
    assert found.schedule is None and not found.error


def test_a_position_means_the_letter_that_this_version_has_there():
    trace = Trace("text", OtherTies, f"{TIE}\ndelete a 0\nmerge a b", ["a", "b"])
    assert trace.views(6) == [["y"], ["y"]] and trace.twin.views(6) == [["x"], ["x"]]
    assert not trace.fails()


def test_a_text_that_is_shorter_than_the_fixed_one_can_run_the_same_schedule():
    """In the fixed order, both delete y. In the other order, they delete different letters."""
    start = "insert a 0 x\ninsert b 0 y\nmerge b a\ndelete a 0\ndelete b 0\nmerge b a"
    trace = Trace("text", OtherTies, f"{start}\ndelete a 0\nmerge a b", ["a", "b"])
    assert trace.view(6, "a") == [] and trace.twin.view(6, "a") == ["x"] and not trace.fails()
    trace = Trace("text", OtherTies, f"{start}\ninsert a 1 z", ["a", "b"])
    assert trace.view(7, "a") == ["z"] and not trace.fails()


@pytest.mark.parametrize(
    ("version", "schedule", "right", "cause"),
    [
        (TypesAtTheStart, "insert a 0 y\ninsert a 1 x", "yx", "own edit"),
        (KeepsDeletesToItself, "insert b 0 x\nmerge b a\ndelete b 0\nmerge b a", "", "x … delete has arrived"),
        (
            DeletesEqualLetters,
            "insert b 0 x\ninsert b 1 y\ninsert b 2 x\ndelete b 2\nmerge b a",
            "xy",
            "lacks the letter x from step\xa01",
        ),
    ],
)
def test_each_condition_has_its_cause(version, schedule, right, cause):
    trace = Trace("text", version, schedule, ["a", "b"])
    last = len(trace)
    assert trace.wrong(last) == ["a"] and not trace.wrong(last - 1)
    assert "".join(trace.right(last)[0]) == right and says(trace.why(last)[last], cause)


def test_without_ids_the_same_updates_must_still_give_the_same_text():
    own_view = type("OwnView", (DeletesEqualLetters,), {"view": lambda self: "".join(map(str, self.visible()))})
    trace = Trace("text", own_view, "insert b 0 x; insert b 1 y; insert b 2 x; delete b 2; merge b a", ["a", "b"])
    assert trace.right(5)[0] == ["xy"] and says(trace.why(5)[5], "same updates as b in step 4")


def test_two_orders_are_a_mistake_even_if_the_replicas_never_meet():
    schedule = "insert a 0 x\ninsert b 0 y\ndeliver a b 1\ndeliver b a 2"
    assert Trace("text", "attempt", schedule, ["a", "b"]).wrong(4) == ["a"]


@pytest.mark.everyday
def test_the_search_also_types_equal_letters():
    assert seek("text", DeletesEqualLetters).schedule


@pytest.mark.everyday
def test_equal_letters_that_are_typed_concurrently_are_no_mistake():
    for seed in range(40):
        events = at_random("text", 25, seed)
        schedule = [(*event[:3], "xxy"[k % 3]) if event[0] == "insert" else event for k, event in enumerate(events)]
        for version in ("fixed", OtherTies):
            assert not Trace("text", version, schedule, NAMES).fails(), (version, seed)


@cache
def random_edits(seed):
    """A schedule with late states, in which no letter is typed twice."""
    events, _ = random_history("text", seed)
    letters = iter("abcdefghijklmnopqrstuvwxyz")
    return [(*event[:3], next(letters)) if event[0] == "insert" else event for event in events]


@pytest.mark.parametrize(
    "version", slow_except(["broken", "attempt", "fixed", OtherTies, SkipsOne, Sorted, KeepsDeletesToItself], "attempt")
)
def test_a_text_turns_wrong_exactly_when_the_specification_says_so(version):
    verdicts = set()
    for seed in [seed for seed in range(150) if seed % 3]:  # without resets
        schedule = random_edits(seed)
        trace = Trace("text", version, schedule, NAMES)
        texts = [{name: world[name].view() for name in NAMES} for world in trace.worlds]
        first = next((k for k in range(len(trace) + 1) if trace.wrong(k)), None)
        assert first == first_wrong_text(schedule, texts), schedule
        verdicts.add(first is None)
    assert (False in verdicts) == (version not in ("fixed", OtherTies))


def test_a_hunt_finds_two_orders_at_replicas_that_have_not_heard_of_each_other():
    class LastNameDisagrees(Text):
        def place(self, new):
            return (OtherTies if self.me == "c" else TextFixed).place(self, new)

    found = hunt("text", LastNameDisagrees, replicas=["a", "b", "c"], max_events=4)
    assert Trace("text", LastNameDisagrees, *found.case).fails() and len(found.schedule) == 4


def test_a_wrong_text_is_corrected_to_that_of_the_fixed_version_if_that_is_still_possible():
    schedule = "insert a 0 a\na -> b\ninsert a 0 h\ninsert a 2 t\ninsert b 0 c\na -> b"
    trace = Trace("text", "broken", schedule, ["a", "b"])
    assert trace.wrong(6) == ["b"] and trace.right(6) == trace.twin.views(6)


@pytest.mark.parametrize(
    "line",
    [
        "insert ana 0 x",
        "ana inserts x at 0",
        "ana inserts x at position 0",
        "ana.insert(0, 'x')",
        "ana types the letter x at 0",
    ],
)
def test_an_insert_can_be_written_in_several_ways(line):
    assert read_schedule(line, ["ana"], FAMILIES["text"].events)[0] == [("insert", "ana", 0, "x")]


def test_insert_and_delete_still_mean_add_and_remove_in_a_set():
    events, _ = read_schedule("ana inserts milk\nana deletes milk\ninsert ana 0", ["ana"], FAMILIES["or_set"].events)
    assert events == [("add", "ana", "milk"), ("rem", "ana", "milk"), ("add", "ana", "0")]


@pytest.mark.parametrize(
    ("schedule", "said"),
    [
        ("delete a 0", "event 1 … empty"),
        ("insert a 0 x\ninsert a 2 y", "event 2 … 1 letter … 0 to 1"),
        ("insert a 0 x\ndelete a 1", "event 2 … 1 letter … 0"),
        ([("insert", "a", 0, "hello")], "event 1 … one letter"),
    ],
)
def test_an_edit_that_does_not_fit_is_refused(schedule, said):
    with pytest.raises(ScheduleError) as caught:
        Trace("text", "fixed", schedule, ["a"])
    assert says(str(caught.value), said)


def test_a_view_must_be_a_string():
    class Listed(TextFixed):
        def view(self):
            return list(super().view())

    with pytest.raises(ScheduleError, match="must return a str"):
        hunt("text", Listed)


def test_letters_stay_text_in_a_page():
    page = Player("text", [("insert", "a", k, letter) for k, letter in enumerate("<i>")], ["a"], graph=True).html()
    assert ">&lt;i&gt;" in page


def buttons(widget, name):
    """The buttons for edits on a phone, from left to right."""
    row = widget.phones.phones[name].children[0].children[2]
    return [button for button in row.children if "away" not in button._dom_classes]


def test_the_game_is_played_by_tapping_gaps_and_letters():
    game = BreakIt("text", "attempt", ["ana", "ben"])
    buttons(game, "ana")[0].click()
    buttons(game, "ana")[2].click()
    assert [button.description for button in buttons(game, "ana")] == [*"+x+y+"]
    buttons(game, "ana")[1].click()
    assert [button.description for button in buttons(game, "ana")] == [*"+y+"]
    buttons(game, "ben")[0].click()
    for pair in (("ana", "ben"), ("ben", "ana")):
        game.phones.taps[("merge", *pair), 0].click()
    assert says(game.says.value, "broke it in 6 steps … Why?")


def test_the_playground_writes_down_a_tap():
    ground = Playground("text", "insert ana 0 h\ninsert ana 1 i")
    buttons(ground, "ana")[3].click()
    assert ground.story.value.endswith("delete ana 1") and ground.good


def test_a_wrong_edit_is_corrected_in_the_order_of_its_own_text():
    class StopsAtTwo(OtherTies):
        def insert(self, position, letter):
            super().insert(min(position, 2), letter)

    trace = Trace("text", StopsAtTwo, "insert a 0 z; insert a 1 z; insert b 0 y; merge a b; insert b 3 x", ["a", "b"])
    assert trace.view(4, "b") == ["zzy"] and trace.right(5)[1] == ["zzyx"]


def test_a_space_is_visible_in_a_verdict():
    last = Player("text", TIE.replace("y", '" "'), ["a", "b"], "attempt").words()[-1]
    assert says(last, 'shows " x" … "x " … x before " "')


@pytest.mark.everyday
def test_a_learner_is_told_where_place_stopped_and_sees_no_fixed_text():
    workshop = Workshop("text", SkipsOne.place)
    assert says(workshop.report.steps[-1], "before … child of")
    assert says(workshop.report.more[CONSEQUENCE], "both orders … earlier step")
    assert "should show" not in workshop.reason, "either order can be right"
    assert ">fixed<" not in workshop.report.player


def test_a_line_with_a_verb_of_the_text_is_not_sent_to_another_data_type():
    with pytest.raises(ScheduleError) as caught:
        read_schedule("ana inserts x", ["ana"], FAMILIES["text"].events)
    assert "or_set" not in str(caught.value)


def test_a_role_called_position_in_a_data_type_of_your_own_is_still_a_name():
    events = grammar("move: replica, element, position; merge: source, destination")
    assert read_schedule("move ana milk top", ["ana"], events)[0] == [("move", "ana", "milk", "top")]
    assert read_schedule('[["move", "ana", "milk", "2"]]', ["ana"], events)[0] == [("move", "ana", "milk", "2")]


class SkipsSiblings(Text):
    def place(self, new):
        index = self.right_of(new.after)
        for other in self.letters[index:]:
            if other.after != new.after or other.id < new.id:
                break
            index += 1
        return index


@pytest.mark.everyday
@pytest.mark.parametrize("version", ["broken", "attempt", SkipsOne, SkipsSiblings])
def test_a_counterexample_ends_with_the_screen_that_differs_from_the_fixed_version(version):
    trace = Trace("text", version, *seek("text", version).case)
    last = len(trace)
    assert trace.wrong(last) and trace.right(last) == trace.twin.views(last)


def outline(branches):
    """A tree as text: each letter with its id, a ! if it is marked, and its children in brackets."""
    parts = []
    for letter, state, name, children in branches:
        mark = "!" if "decisive" in state else ""
        parts.append(f"{letter} {name}{mark}({outline(children)})")
    return ", ".join(parts)


def tree_of(trace, name):
    ((_, branches),) = trace.family.picture(trace.worlds, name)
    return outline(branches)


WORDS = "insert a 0 x; insert b 0 P; insert b 1 Q"


def test_a_cause_and_the_tree_show_where_place_stopped_and_whose_child_that_is():
    trace = Trace("text", SkipsOne, f"{WORDS}; merge b a; merge a b", ["a", "b"])
    assert trace.views(5) == [["PQx"], ["PxQ"]]
    assert says(trace.why(5)[5], "place(x) … before Q … child of P … higher id") and len(trace.why(5)) == 1
    assert tree_of(trace, "b") == "P 1 B(Q 2 B!()), x 1 A()"
    assert tree_of(trace, "a") == "P 1 B(Q 2 B()), x 1 A()"


def test_a_screen_that_is_wrong_only_because_it_came_second_is_explained_by_the_other_tree():
    trace = Trace("text", SkipsOne, f"{WORDS}; merge a b; merge b a", ["a", "b"])
    assert trace.wrong(5) == ["a"] and list(trace.why(5)) == [4] and says(trace.why(5)[4], "place(x) … before Q")
    assert "!" in tree_of(trace, "b") and "!" not in tree_of(trace, "a")


@pytest.mark.parametrize(
    ("schedule", "at_fault"),
    [
        ("insert a 0 x; insert b 0 y; merge a b; insert b 2 z; merge b a", 3),
        ("insert b 0 x; insert a 0 y; merge a b; insert a 0 z; insert b 1 u; delete b 2; merge b a", 7),
    ],
)
def test_of_two_opposite_orders_the_one_that_differs_from_the_tree_is_blamed(schedule, at_fault):
    trace = Trace("text", "broken", schedule, ["a", "b"])
    assert trace.wrong(len(trace)) == ["a"]
    ((step, cause),) = trace.why(len(trace)).items()
    assert step == at_fault and says(cause, "sender's index")


def test_a_rule_that_goes_too_far_is_told_which_letter_it_skips():
    appends = type("Appends", (Text,), {"place": lambda self, new: len(self.letters)})
    trace = Trace("text", appends, "insert a 0 x; insert a 1 y; insert a 1 z", ["a", "b"])
    assert says(trace.why(3)[3], "place(z) … after y … child of x … lower id")


def test_an_index_that_has_shifted_puts_a_letter_before_its_parent():
    (trace,) = Player(ask="what-ana-prints", versions={"yours": lambda self, new: new.sender_index}).traces
    assert says(trace.why(7)[7], "place(s) … before its parent … t")


@pytest.mark.parametrize(
    ("question", "problem"), [("what-ana-prints", "out of date"), ("two-letters-one-place", "concurrently")]
)
def test_the_cause_in_the_broken_version_is_its_index(question, problem):
    (trace,) = Player(ask=question, versions=["broken"]).traces
    (cause,) = trace.why(-1).values()
    assert says(cause, f"index … {problem}")


def test_the_tree_of_the_fixed_version_has_no_mark_also_after_a_reset():
    trace = Trace("text", "fixed", f"{WORDS}; merge a b; reset a; insert a 0 y; merge b a", ["a", "b"])
    assert tree_of(trace, "a") == "P 1 B(Q 2 B()), y 1 A\u2032(), x 1 A()"

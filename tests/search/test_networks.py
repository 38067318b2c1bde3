"""Networks that repeat or reorder operations. Language models wrote and labelled the classes in networks/."""

import json
from pathlib import Path

import pycrdt
import pytest

from crdtviz import FAMILIES, Player, ScheduleError, Trace, Workshop, hunt, load, read_schedule, seek, verify
from crdtviz.cli.entry import main
from crdtviz.homework.requirements import requirements
from crdtviz.records.cases import answers
from crdtviz.types import find, name_of_type
from tests import says
from tests.runs.random_histories import random_history
from tests.runs.random_schedules import NAMES
from tests.search.corpus import example
from tests.search.libraries import LoroUpdates
from tests.search.second_part.small import Adds, Paths, PycrdtUpdates, Revives

FOLDER = Path(__file__).parent / "networks"
LABELS = json.loads((FOLDER / "labels.json").read_text(encoding="utf-8"))
NETWORKS = ["", ":repeated", ":reordered", ":repeated:reordered"]
TWO = ["a", "b"]


class Listens:
    """A counter whose operations are numbered, and which notes their arrivals."""

    def __init__(self, me, members):
        self.me, self.made, self.arrived = me, 0, []

    def increment(self):
        self.made += 1
        return f"{self.me}{self.made}"

    decrement = increment

    def apply(self, operation):
        self.arrived.append(operation)

    def view(self):
        return self.made + len(set(self.arrived))


def arrived(network, schedule):
    return " ".join(Trace(f"counter{network}", Listens, schedule, TWO).worlds[-1]["b"].replica.arrived)


@pytest.mark.parametrize(
    ("network", "order"),
    [
        ("", "a1 a2 a3"),
        (":repeated", "a1 a1 a2 a3"),
        (":reordered", "a1 a3 a2"),
        (":repeated:reordered", "a1 a3 a3 a2 a1"),
    ],
)
def test_what_each_network_delivers(network, order):
    assert arrived(network, "a increments; a -> b; a increments by 2; a -> b") == order


def test_many_operations_are_shuffled_in_the_same_way_in_every_run():
    order = arrived(":reordered", "a increments by 8; a -> b").split()
    assert sorted(order) == [f"a{number}" for number in range(1, 9)]
    assert order not in (sorted(order), sorted(order, reverse=True))
    assert arrived(":reordered", "a increments by 8; a -> b").split() == order


def test_a_replica_does_not_get_its_own_operations_back_unless_it_was_reset():
    assert arrived(":repeated", "b increments; b -> a; a -> b") == ""
    assert arrived(":repeated", "b increments; b -> a; reset b; a -> b") == "b1"


@pytest.mark.parametrize(
    ("written", "name"),
    [
        ("counter:reordered:repeated", "counter:repeated:reordered"),
        ("counter:repeated,reordered", "counter:repeated:reordered"),
        ("counter:repeated:grow-only", "counter:grow-only:repeated"),
        ("lww_map:larger-name:reordered", "lww_map:larger-name:reordered"),
        ("playlist:2:repeated", "playlist:2:repeated"),
    ],
)
def test_networks_combine_with_each_other_and_with_other_semantics(written, name):
    assert name_of_type(find(written)) == name


def test_a_misspelled_network_gets_the_list_of_choices():
    with pytest.raises(ScheduleError) as caught:
        find("counter:repeatedly")
    assert says(str(caught.value), '"repeatedly" … "grow-only", "repeated", "reordered"')


@pytest.mark.everyday
@pytest.mark.parametrize("family", FAMILIES)
def test_a_state_based_class_is_judged_the_same_on_all_networks(family):
    other = f"{family}:repeated:reordered"
    schedule, _ = random_history(family, 1)
    assert Trace(other, "broken", schedule, NAMES).screens == Trace(family, "broken", schedule, NAMES).screens
    assert str(hunt(other, "broken", max_events=3)) == str(hunt(family, "broken", max_events=3))
    assert answers(other, "broken") == answers(family, "broken")


def test_homework_has_the_same_requirements_on_all_networks():
    assert requirements("counter:grow-only:repeated") == requirements("counter:grow-only")


def test_a_pass_says_what_the_class_relies_on():
    assert says(
        hunt("counter", Adds, max_events=3).note,
        "needs each operation exactly once … a increments; b receives … (step 1); b receives … (step 1 again)"
        " … counter:reordered, nothing found",
    )
    assert says(
        hunt("text", Revives, max_events=4).note, "exactly once … text:repeated … causal order … text:reordered"
    )
    note = hunt("text", Paths, max_events=3).note
    assert note.count("nothing found") == 2 and "safe" not in note


def test_a_pass_blames_no_network_for_steps_that_were_not_tried_on_its_own():
    assert "needs" not in hunt("counter:repeated", Adds, max_events=2).note
    assert "nothing found" not in hunt("counter", Adds, replicas=["a"]).note


def test_the_outline_for_a_network_is_operation_based(tmp_path):
    assert main(["new", "counter:repeated", str(tmp_path / "theirs.py")]) == 0
    assert hasattr(load(f"{tmp_path / 'theirs.py'}:Theirs"), "apply")


def test_an_error_on_another_network_counts_as_a_failure_there():
    _, needs_its_neighbour = example("right_text_rga_low_name_first")
    assert says(hunt("text", needs_its_neighbour, max_events=3).note, "in causal order … (step 2, then step 1)")


@pytest.mark.slow
def test_the_command_and_the_workshop_say_it_once_and_claim_no_late_states(capsys, small_search, limit_memory):
    limit_memory(2 * 10**6)  # to end the longer and longer schedules after the full search
    assert main(["hunt", "counter", "tests.search.second_part.small:Adds"]) == 0
    printed = capsys.readouterr().out
    assert says(printed, "Tried … Then … were tried")
    assert printed.count("exactly once") == 1 and "late states" not in printed and "repeated merges" not in printed
    result = Workshop("counter", Adds)
    assert (
        result.solved and "exactly once" in result.report.remarks[0] and str(result.report).count("exactly once") == 1
    )


def test_the_regression_test_of_a_counterexample_keeps_its_network():
    found = hunt("counter:repeated", Adds)
    assert found.schedule == (("increment", "a"), ("merge", "a", "b"), ("merge", "a", "b"))
    names = {}
    exec(found.as_test(), names)
    (test,) = (held for name, held in names.items() if name.startswith("test_"))
    with pytest.raises(AssertionError):
        test()


def test_steps_say_which_operations_arrive_and_never_that_a_copy_is_merged():
    schedule = "a increments by 2; a -> b from step 1; a increments; a -> b; a -> b"
    player = Player("counter:repeated:reordered", schedule, TWO, Adds, graph=True)
    assert says(player.words()[2], "b receives a's operations from step 1 (step 1)")
    assert says(player.words()[4], "(step 4, then step 4 again, then step 2, then step 1 again)")
    assert "merges" not in player.html() and "old copy" not in player.html()
    assert "merges" not in str(Player("text", "a inserts x at 0; a -> b", TWO))
    assert "merges" not in str(Player("counter", "a increments; a -> b", TWO, ["fixed", Adds]))
    assert "merges a's copy" in str(Player("counter", "a increments; a -> b", TWO))


def test_the_steps_before_an_error_say_it_too():
    _, needs_its_neighbour = example("right_text_rga_low_name_first")
    found = hunt("text:reordered", needs_its_neighbour)
    assert found.error and says(found.summary()[1], "b receives a's operations (step 2, then step 1)")


def test_a_repeat_that_is_left_out_is_named_with_the_network_that_delivers_it():
    schedule = "a increments; a -> b from step 1; a -> b from step 1"
    assert says(Player("counter", schedule, TWO, Adds).words()[2], "repeat is left out … counter:repeated")
    assert Trace("counter:repeated", Adds, schedule, TWO).view(3, "b") == [2]
    assert "repeat" not in str(Player("counter", "a increments; b -> a", TWO, Adds))


class ForgetsToReturn(Adds):
    def decrement(self):
        self.apply(-1)


@pytest.mark.filterwarnings("error")
@pytest.mark.parametrize("network", NETWORKS)
def test_printed_steps_can_be_read_again(network):
    schedule = "b -> a; a increments by 12; a decrements; a -> b from step 3; a -> b; a -> b"
    player = Player(f"counter{network}", schedule, TWO, ForgetsToReturn)
    assert read_schedule(str(player), TWO, FAMILIES["counter"].events)[0] == player.schedule


def test_every_class_has_labels():
    assert set(LABELS) == {file.name for file in FOLDER.glob("*.py")}


@pytest.mark.slow
@pytest.mark.parametrize("file", LABELS)
def test_a_class_is_judged_as_it_is_labelled(file, request):
    """The full search runs on the mildest network that breaks the class or, if none does, on the hardest."""
    version, label = load(f"{FOLDER / file}:Subject"), LABELS[file]
    for family in label["right"]:
        assert hunt(family, version, max_events=3, omit_advice=["reliance"]).schedule is None
    if "replay_window" in file:  # its mistake needs at least nine operations, which only the random runs reach
        request.getfixturevalue("short_hunts")
    if label["wrong"]:
        assert seek(label["wrong"][0], version).schedule
    else:
        verify(label["right"][-1], version)


def shown_by_pycrdt(inserts, order):
    """Return the text of a writer, and that of a reader who applies the writer's updates in some order."""
    writer, reader = (pycrdt.Doc({"text": pycrdt.Text()}, client_id=number) for number in (1, 2))
    updates = []
    writer.observe(lambda event: updates.append(event.update))
    for position, letter in inserts:
        writer["text"].insert(position, letter)
    for number in order:
        reader.apply_update(updates[number])
    return str(writer["text"]), str(reader["text"])


# These two tests show a fault of pycrdt 0.14.13. Delete them when a newer version has fixed it.
@pytest.mark.slow
def test_the_search_finds_a_fault_in_pycrdt_that_happens_without_our_code():
    found = seek("text:reordered", PycrdtUpdates)
    assert [event[:2] for event in found.schedule] == [
        ("insert", "a"),
        ("merge", "a"),
        *[("insert", "a")] * 3,
        ("merge", "a"),
    ]
    inserts = [event[2:] for event in found.schedule if event[0] == "insert"]
    written, read = shown_by_pycrdt(inserts, [0, 3, 2, 1])
    assert written != read and says(found.result, f"b shows {read}. Should be: {written}.")


def test_pycrdt_hides_a_letter_if_three_updates_arrive_in_reverse_order_until_the_next_one_arrives():
    """Its updates should be applicable in any order: https://docs.yjs.dev/api/document-updates"""
    inserts = [(0, "x"), (1, "y"), (1, "z"), (0, "u")]
    assert shown_by_pycrdt(inserts, [0, 3, 2, 1]) == ("uxzy", "uxy")
    assert shown_by_pycrdt([*inserts, (4, "!")], [0, 3, 2, 1, 4]) == ("uxzy!", "uxzy!")


@pytest.mark.slow
def test_the_updates_of_loro_pass_on_the_hardest_network():
    assert "once or more, and out of causal order" in verify("text:repeated:reordered", LoroUpdates).note


@pytest.mark.slow
@pytest.mark.parametrize("network", NETWORKS[:-1])
def test_the_updates_of_loro_pass_on_the_milder_networks(network, small_search):
    assert "needs" not in verify(f"text{network}", LoroUpdates).note

"""The counter shows a number, and is judged by it."""

import pytest

from crdtviz import BreakIt, Player, Playground, ScheduleError, Trace, hunt
from tests import says


class Maximum:
    def __init__(self, me, members):
        self.up, self.down = 0, 0

    def increment(self):
        self.up += 1

    def decrement(self):
        self.down += 1

    def merge(self, source):
        self.up, self.down = max(self.up, source.up), max(self.down, source.down)

    def view(self):
        return self.up - self.down


def test_a_counter_in_which_one_and_one_is_one_is_found_although_it_converges():
    found = hunt("counter", Maximum)
    assert found.schedule == (("increment", "a"), ("increment", "b"), ("merge", "a", "b"))
    assert says(found.result, "shows 1 … 2") and "agrees" not in found.note
    assert hunt("counter", Maximum, law="agrees").schedule is None


@pytest.mark.parametrize(
    ("version", "schedule", "step", "cause"),
    [
        ("broken", "increment a\nincrement b\nmerge a b", 2, "a already has 1"),
        ("attempt", "increment a\nmerge a b\ndecrement a\nmerge a b", 3, "lowers"),
    ],
)
def test_the_cause_is_the_update_and_not_the_merge(version, schedule, step, cause):
    trace = Trace("counter", version, schedule, ["a", "b"])
    ((at, text),) = trace.why(len(trace)).items()
    assert at == step and cause in text


@pytest.mark.parametrize("shown", [None, "0", 0.0, False, [], [0, 0]])
def test_a_view_must_be_an_int(shown):
    with pytest.raises(ScheduleError, match="must return an int"):
        hunt("counter", type("Odd", (Maximum,), {"view": lambda self: shown}))


def test_a_phone_shows_one_number_and_a_merge_counts_its_updates():
    player = Player("counter", "increment a\nincrement a\nmerge a b\nmerge a b", ["a", "b"], "fixed")
    (world,) = player.step(3)["worlds"]
    assert [[number for number, _ in phone["rows"]] for phone in world["phones"]] == [[2], [2]]
    assert world["load"]["came"] == ["2 updates"] != player.step(4)["worlds"][0]["load"]["came"]


def test_the_game_needs_no_elements():
    game = BreakIt("counter", "broken", ["a", "b"])
    for event in (("increment", "a"), ("increment", "b"), ("merge", "a", "b")):
        game.phones.taps[event, 0].click()
    assert says(game.says.value, "broke it in 3 steps … cannot be done in fewer")


def test_the_playground_recognizes_a_counter_by_its_methods():
    assert Playground(Maximum).kind.value == "counter"


@pytest.mark.parametrize("column", ["n", "number", "value"])
def test_what_may_be_an_amount_in_a_log_is_not_ignored_silently(column):
    with pytest.raises(ScheduleError, match=f'"{column}".*ignored'):
        Trace("counter", "fixed", f"op,device,{column}\ninc,a,5", ["a"])

"""Wherever a version is accepted, a function stands for the rule."""

import pytest

from crdtviz import BreakIt, Player, Playground, ScheduleError, Trace, hunt, load, shrink, solve, verify
from crdtviz.__main__ import main
from tests import says

CASE = "add a x; add b z; add b y; rem a x; a -> b", ["a", "b"]


def tag(self, replica, element, counter):
    return counter  # as in the broken version


@pytest.mark.parametrize(
    "use",
    [
        lambda version: Trace("or_set", version, *CASE).why(5),
        lambda version: Player("or_set", *CASE, version).traces[0].views(5),
        lambda version: str(Player("or_set", *CASE, {"one": version, "other": "fixed"})),
        lambda version: hunt("or_set", version).schedule,
        lambda version: shrink("or_set", version, *CASE),
        lambda version: solve("or_set", version, *CASE),
    ],
)
def test_a_function_gives_the_result_of_a_class_with_that_rule(use):
    assert use(tag) == use("broken") != use("fixed")


def test_a_generated_test_imports_the_function():
    with pytest.raises(AssertionError) as failure:
        verify("or_set", tag)
    exec(str(failure.value), names := {})
    assert names["tag"] is tag
    (test,) = [names[name] for name in names if name.startswith("test_")]
    with pytest.raises(AssertionError):
        test()


def test_a_command_takes_the_name_of_a_function():
    name = hunt("or_set", tag).version
    assert load(name) is tag
    assert main(["check", "or_set", name, "--variant", "1"]) == 1


def test_a_game_shows_the_error_of_a_function():
    game = BreakIt("or_set", lambda self, replica, element, counter: 1 / (2 - counter), ["a", "b"])
    game.go([("add", "a", "x"), ("add", "a", "y")])
    assert says(game.says.value, "step 2 … ZeroDivisionError")


def test_a_playground_needs_the_data_type_of_a_function():
    player, _ = Playground(tag, "or_set").player()
    assert [trace.fails() for trace in player.traces] == [True, False]
    with pytest.raises(ScheduleError, match="data type"):
        Playground(tag)

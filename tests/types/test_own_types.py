"""Data types that are written outside the package, whatever their views are and their events are called."""

from dataclasses import replace

import pytest

from crdtviz import FAMILIES, BreakIt, Family, Player, Playground, Trace, hunt, verify
from crdtviz.schedules import grammar
from crdtviz.schedules.writing import sentence
from crdtviz.search.swarm import BurstRun, Names
from crdtviz.search.trial import Subject
from tests import says
from tests.types.flag import FlagAttempt, FlagFixed, flag


@pytest.mark.everyday
def test_a_flag_is_verified():
    found = verify(flag(), FlagFixed)
    assert found.schedule is None and found.tried > 0


@pytest.mark.parametrize("more", [{}, {"single": bool}])
def test_a_wrong_flag_is_found(more):
    with pytest.raises(AssertionError, match="shows False. Should be: True"):
        verify(flag(**more), FlagAttempt)


@pytest.mark.everyday
@pytest.mark.parametrize(("on", "off"), [("enable", "disable"), ("set", "clear"), ("add", "rem")])
def test_a_flag_works_in_the_player_the_game_and_the_playground(on, off, monkeypatch):
    monkeypatch.setitem(FAMILIES, "flag", flag(on, off))
    schedule = [(on, "ana"), (off, "ana"), (on, "ana")]
    player = Player("flag", schedule, ["ana", "ben"], graph=True, code=True)
    assert [trace.view(3, "ana") for trace in player.traces] == [[False], [True], [True]]
    assert "should be True" in player.html()
    game, playground = BreakIt("flag", "broken", ["ana", "ben"]), Playground("flag")
    playground.buttons["New schedule"].click()
    for event in schedule:
        game.phones.taps[event, 0].click()
        playground.phones.taps[event, 0].click()
    assert "You broke it" in game.says.value
    assert playground.draft.read()[0] == schedule and says(playground.says.value, "✗ … broken")


def test_an_event_can_have_only_a_time():
    assert says(sentence(("enable", "ana", 5)), "ana enables … time … 5")


def test_a_number_is_no_view_of_a_flag():
    counting = type("Counting", (FlagFixed,), {"view": lambda self: 0})
    with pytest.raises(TypeError, match="bool"):
        Trace(flag(), counting, [], ["a"])


@pytest.mark.parametrize("order", [lambda items: items[::-1], set, iter])
def test_the_fixed_view_need_not_be_sorted(order):
    or_set = FAMILIES["or_set"]
    fixed = type("Unsorted", (or_set.fixed,), {"view": lambda self: order(or_set.fixed.view(self))})
    family = replace(or_set, versions=or_set.versions | {"fixed": fixed}, picture=None, stores=None)
    assert hunt(family, "fixed", max_events=3).schedule is None
    assert not Trace(family, "fixed", "add a x; add a y; add a z; a -> b", ["a", "b"]).fails()


@pytest.mark.parametrize(("name", "kind"), [("or_set", "rem"), ("counter", "decrement"), ("text", "delete")])
def test_some_long_runs_take_back_many_updates(name, kind):
    family = FAMILIES[name]
    subject, names = Subject(family, family.fixed, "shows"), Names([("a", "b")], [("x", "y")])
    runs = [BurstRun(subject, names, seed).run(70) for seed in range(6)]
    assert max(sum(event[0] == kind for event in run.schedule) for run in runs) > 25


class TimedRegister:
    def __init__(self, me, members):
        self.latest = []

    def write(self, value, time):
        self.latest = max(self.latest, [time, value])

    def view(self):
        return self.latest[1:]


class RegisterBroken(TimedRegister):
    def merge(self, source):
        self.latest = source.latest


class RegisterFixed(TimedRegister):
    def merge(self, source):
        self.latest = max(self.latest, source.latest)


def test_a_write_keeps_its_other_arguments_in_a_counterexample():
    events = grammar("write: replica, value, timestamp; merge: source, destination")
    versions = {"broken": RegisterBroken, "attempt": RegisterBroken, "fixed": RegisterFixed}
    family = Family("Timed register", events, "merge", versions, lambda *_: ())
    found = hunt(family, "broken")
    assert len(found.schedule) == 2 and Trace(family, "broken", *found.case).fails()

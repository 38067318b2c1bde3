"""No class can freeze a widget, whichever thread handles the tap."""

import gc
from collections import UserList
from concurrent.futures import ThreadPoolExecutor

import pytest

from crdtviz import FAMILIES, BreakIt, Playground, ScheduleError
from tests import says
from tests.cases import slow
from tests.widgets.game import play

NAMES = ["ana", "ben"], ["milk"]


def loop(*_):
    while True:
        pass


def endless(method):
    return type("Endless", (FAMILIES["or_set"].fixed,), {method: loop})


@pytest.fixture(scope="module")
def templates():
    """Load them first, which takes longer than a tap may here."""
    Playground("or_set", "add ana milk")


@pytest.fixture(autouse=True)
def short_time_for_a_tap(monkeypatch, short_limits, templates):
    monkeypatch.setattr("crdtviz.user_code.limits.TAP_SECONDS", 0.25)
    gc.disable()  # the time to collect the garbage of earlier tests would count towards that limit
    yield
    gc.enable()


@pytest.fixture
def handle(request):
    """A function that runs a handler. With subshells, a kernel does that in another thread."""
    if getattr(request, "param", "") == "main thread":
        yield lambda action: action()
        return
    pool = ThreadPoolExecutor(1)
    yield lambda action: pool.submit(action).result(timeout=60)
    pool.shutdown(wait=False)


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("method", "step", "handle"),
    [
        slow("__init__", 0, "main thread"),
        slow("view", 0, "another thread"),
        ("add", 1, "another thread"),
        slow("merge", 2, "main thread"),
    ],
    indirect=["handle"],
)
def test_a_class_that_does_not_end_on_the_simplest_schedule_is_rejected(handle, method, step):
    for widget in (lambda: Playground(endless(method), "or_set"), lambda: BreakIt("or_set", endless(method), *NAMES)):
        with pytest.raises(ScheduleError, match=f"In step {step}, Endless did not finish"):
            handle(widget)


@pytest.mark.slow
def test_the_game_goes_on_after_an_endless_loop(handle):
    game = BreakIt("or_set", endless("rem"), *NAMES)
    handle(lambda: play(game, "ana adds milk", "ana removes milk"))
    assert "In step 2, Endless did not finish" in game.says.value
    handle(game.back.click)
    assert says(game.says.value, "1 step … right")


@pytest.mark.slow
@pytest.mark.parametrize("handle", ["main thread", "another thread"], indirect=True)
def test_the_playground_goes_on_after_an_endless_loop(handle):
    schedule = "add ana milk\nadd ben tea\nrem ana milk"
    ground = Playground(endless("rem"), "add ana milk", data_type="or_set")
    handle(lambda: setattr(ground.story, "value", schedule))
    assert "In step 3, Endless did not finish" in ground.says.value
    handle(ground.buttons["Shrink"].click)
    assert "In step 3, Endless did not finish" in ground.says.value and ground.story.value == schedule
    handle(ground.buttons["Undo"].click)
    assert "did not finish" not in ground.says.value


@pytest.mark.everyday
def test_shrinking_ends_if_only_a_shorter_schedule_leads_to_a_loop(handle):
    class LoopsOnUnknownItems(FAMILIES["or_set"].fixed):
        def rem(self, element):
            if element not in self.view():
                loop()

    schedule = "add ana milk\nrem ana milk"
    ground = Playground(LoopsOnUnknownItems, schedule, data_type="or_set")
    handle(ground.buttons["Shrink"].click)
    assert says(ground.says.value, "shorter … did not finish") and ground.story.value == schedule


def test_a_value_that_cannot_be_written_out_in_time_does_not_freeze_the_game(handle):
    class Ring(UserList):
        __iter__ = loop

    class StoresRing(FAMILIES["or_set"].fixed):
        def rem(self, element):
            self.last = Ring()
            super().rem(element)

    game = BreakIt("or_set", StoresRing, *NAMES)
    handle(lambda: play(game, "ana adds milk", "ana removes milk"))
    assert "StoresRing did not finish" in game.says.value

"""The names and arguments of all releases are still there. `surface.py` says which these are."""

import inspect
import re
import time
from pkgutil import resolve_name

import pytest

from crdtviz import FAMILIES, BreakIt, Family, Player, Playground, Trace, Workshop
from tests.earlier.releases import NAMES, lines
from tests.earlier.surface import arguments, public_members


def words(signature):
    """The arguments in a signature. A caller cannot use the name of `*more`, so it does not count."""
    return re.sub(r"\*\w+", "*more", signature).strip("()").replace(",", " ").split()


def positional(names):
    """The arguments before a `*`."""
    stars = [place for place, name in enumerate(names) if name.startswith("*")]
    return [name.rstrip("=") for name in names[: min(stars, default=len(names))]]


def problem(line, keyword_only):
    """Why a program that uses this name as it was released would fail, or ""."""
    name, bracket, signature = line.partition("(")
    try:
        held = resolve_name(name if ":" in name else f"{name}:")
    except (ImportError, AttributeError):
        return "is gone"
    if not bracket:
        return ""
    before, now = words(signature), words(arguments(held))
    renamed = getattr(held.__init__ if inspect.isclass(held) else held, "former_arguments", {})
    order = [renamed.get(old, old) for old in positional(before)]
    if order != positional(now)[: len(order)]:
        return "has other arguments, or another order"
    if keyword_only and order != positional(now):
        return "has a new argument that is not keyword-only"
    if {word for word in now if word.isidentifier()} - {renamed.get(old, old) for old in before}:
        return "needs more arguments"
    if not {*before[len(order) :]} <= {*now}:
        return "accepts fewer arguments"
    return ""


def test_released_names_keep_their_paths_and_arguments():
    excepted = lines("names_excepted.txt")
    problems = {}
    exceptions_used = set()
    for line, release in NAMES.items():
        # 0.2.0 added positional arguments to some names of 0.1.0. Since then, new arguments are keyword-only.
        only_in_first = release == "0.1.0-only"
        why = problem(line, keyword_only=not only_in_first)
        name = line.partition("(")[0]
        if why and only_in_first and name in excepted:
            exceptions_used.add(name)
        elif why:
            problems[f"{release} {line}"] = why
    assert problems == {}
    assert set(excepted) - exceptions_used == set(), "these need no exception"


@pytest.mark.parametrize(
    "line",
    [
        "crdtviz.nothing",
        "crdtviz:Trace.nothing",
        "crdtviz:Trace.view(self, name, k)",
        "crdtviz:Trace.view(self, k, name=)",
        "crdtviz:Trace.view(self, k, name, *more)",
        "crdtviz:Trace.view(self, k, name, *, more=)",
        "crdtviz:Trace.fails(self)",
    ],
)
def test_each_kind_of_change_is_noticed(line):
    assert problem(line, keyword_only=True)


def test_methods_are_recorded_even_if_no_page_names_them():
    recorded = {*public_members(Trace, docs="")}
    assert {"branch", "play", "twin", "punctual"} <= recorded  # own, inherited, cached, and a property


@pytest.mark.parametrize("by_position", [1, 2, 3])
def test_a_family_takes_its_arguments_in_the_order_of_either_release(by_position):
    old = FAMILIES["lww_element_set"]
    first = old.title, old.events, old.rule, old.versions, old.law, old.beside, old.picture
    last = [("telling", True), ("number", "time"), ("promises", old.promises)]
    new = Family(*first, *(value for _, value in last[:by_position]), **dict(last[by_position:]))
    assert [(name, getattr(new, name)) for name, _ in last] == last and (new.surprises, new.open) == (None, True)
    assert "milk" in Player(new, "add a milk 1", ["a"]).html()
    new = Family(*first, old.surprises, False, True)
    assert (new.surprises, new.open, new.telling) == (old.surprises, False, True)


def test_methods_of_the_first_release_do_what_they_did():
    trace = Trace("or_set", "broken", "add a x", ["a"])
    assert ("count", "1", True) in Player("or_set", "add a x", ["a"]).stored(trace, 1, "a")
    assert trace.mended == {(1, 1): {"a": ["x"]}}
    trace.look(trace.worlds[0], trace.model)
    assert trace.wrong(2) == ["a"]

    playground = Playground("or_set", "add ana milk")
    playground.tell([("add", "ben", "tea")])
    assert playground.story.value == "add ben tea"
    playground.tell([("add", "ben", "tea")], other=True)
    assert playground.story.value == '[["add", "ben", "tea"]]'

    game = BreakIt("or_set", "broken", ["ana", "ben"], ["milk"])
    game.past = [("add", "ana", "milk")]
    game.show()
    assert "milk" in game.page.value


def test_a_trace_still_blames_an_error_on_a_schedule():
    trace, error = Trace("or_set", "fixed", "add a x", ["a", "b"]), KeyError("x")
    trace.blame(error, trace.schedule)
    assert (error.schedule, error.replicas) == ((("add", "a", "x"),), ("a", "b"))
    assert "a adds x" in error.__notes__[0]


def test_a_trace_still_limits_the_time_of_a_block():
    trace = Trace("or_set", "fixed", "add a x", ["a"])
    with trace.time_limit():  # by default, there is no limit
        time.sleep(0.1)
    trace.seconds = 0.05
    with pytest.raises(TimeoutError, match="0.05 seconds"), trace.time_limit():
        time.sleep(30)


def test_released_attributes_of_widgets_can_still_be_assigned():
    playground = Playground("or_set", "add ana milk")
    playground.offered += ("oat milk",)
    playground.drawn = []
    playground.show()
    assert ("add", "ana", "oat milk") in playground.phones.events
    assert playground.drawn == [("add", "ana", "milk")]

    workshop = Workshop("or_set", lambda self, replica, element, counter: counter)
    workshop.said += ["Ask your tutor."]
    assert "tests pass" in workshop.said[0] and workshop.said[-1] == "Ask your tutor."

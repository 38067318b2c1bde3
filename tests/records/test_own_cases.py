"""The arguments of `solve` that are states: broken ones are refused with the place named, valid ones are answered."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from crdtviz import FAMILIES, ScheduleError, solve

STATE = {"dots": [["x", "a", 1], ["y", "b", 3]], "vv": {"a": 1}, "cloud": [["b", 3]]}
EMPTY = {"dots": [], "vv": {}, "cloud": []}
GC = {"tombstones": [["x", "a", 1], ["y", "b", 2]], "acks": {"a": {"a": 1}}, "members": ["a", "b"], "departed": []}

BROKEN_STATES = [  # what replaces a part of STATE, and what the message has to mention
    # not a state
    (None, ["state"]),
    ([], ["state"]),
    ("dots", ["state"]),
    ({}, ["dots"]),
    ({"dots": [], "vv": {}}, ["cloud"]),
    ({"dots": [], "vv": {}, "clouds": []}, ["cloud"]),
    # not a list, not a dictionary
    ({"dots": None}, ["dots"]),
    ({"dots": {}}, ["dots"]),
    ({"dots": ""}, ["dots"]),
    ({"cloud": {}}, ["cloud"]),
    ({"cloud": 3}, ["cloud", "3"]),
    ({"vv": [["a", 1], ["a", 2]]}, ["vv"]),
    ({"vv": None}, ["vv"]),
    # items of the wrong form
    ({"dots": [["x", "a", 1], "xa1"]}, ["dots", "item 2", "xa1"]),
    ({"dots": [["x", "a"]]}, ["dots", "item 1"]),
    ({"dots": [["x", "a", 1, 1]]}, ["dots", "item 1"]),
    ({"cloud": [["b", 3], ["b"]]}, ["cloud", "item 2"]),
    ({"cloud": [["b", 3], ["y", "b", 3]]}, ["cloud", "item 2"]),
    # counters
    *(({"dots": [["x", "a", 1], ["y", "a", n]]}, ["dots", "item 2", str(n)]) for n in (-2, 1.5, True, "1")),
    *(({"cloud": [["b", 3], ["a", n]]}, ["cloud", "item 2", str(n)]) for n in (-2, float("inf"), True, None)),
    *(({"vv": {"a": 1, "c": n}}, ["vv", '"c"', str(n)]) for n in (-1, 1.5, False, "2", [2])),
    # names
    *(({"dots": [[name, "a", 1]]}, ["dots", "item 1", "element"]) for name in (None, ["x"])),
    *(({"dots": [["x", name, 1]]}, ["dots", "item 1", "replica"]) for name in (None, ["a"])),
    *(({"cloud": [["b", 3], [name, 1]]}, ["cloud", "item 2", "replica"]) for name in (7, {})),
    *(({"vv": {"a": 1, name: 1}}, ["vv", "replica"]) for name in (7, None)),
]

BROKEN_COLLECTIONS = [  # what replaces a part of GC, and what the message has to mention
    # not a list, not a dictionary
    *(({"tombstones": odd}, ["tombstones"]) for odd in (None, {}, "", 3)),
    *(({"acks": odd}, ["acks"]) for odd in (None, [], "", 3)),
    *(({"members": odd}, ["members"]) for odd in (None, {"a": 1, "b": 1}, "ab", 3)),
    *(({"departed": odd}, ["departed"]) for odd in (None, {}, "", "b", 3)),
    # items of the wrong form
    ({"tombstones": [["x", "a", 1], "xa1"]}, ["tombstones", "item 2", "xa1"]),
    ({"tombstones": [["x", "a"]]}, ["tombstones", "item 1"]),
    ({"tombstones": [["x", "a", 1, 1]]}, ["tombstones", "item 1"]),
    ({"acks": {"a": {}, "b": [["a", 1]]}}, ["acks", '"b"']),
    ({"acks": {"b": 1}}, ["acks", '"b"', "1"]),
    # counters
    *(({"tombstones": [["x", "b", n]]}, ["tombstones", "item 1", str(n)]) for n in (-2, 1.5, True, "1", None)),
    *(({"acks": {"b": {"a": n}}}, ["acks", '"b"', '"a"', str(n)]) for n in (-1, 1.5, True, "1", None)),
    # names
    *(({"tombstones": [[name, "a", 1]]}, ["tombstones", "item 1", "element"]) for name in (None, ["x"])),
    ({"tombstones": [["x", "a", 1], [7, "a", 2]]}, ["tombstones", "item 2", "7", '"x"']),
    *(({"tombstones": [["x", name, 1]]}, ["tombstones", "item 1", "origin"]) for name in (None, 7, ["a"])),
    *(({"acks": {name: {}}}, ["acks"]) for name in (None, 7)),
    *(({"acks": {"b": {name: 1}}}, ["acks", '"b"']) for name in (None, 7)),
    *(({"members": ["a", "b", name]}, ["members", "3"]) for name in (None, 7, ["c"])),
    *(({"departed": [name]}, ["departed", "1"]) for name in (None, 7, ["b"])),
    # parts that do not fit together
    ({"members": []}, ["members"]),
    ({"departed": ["b", "a"]}, ["departed", "members"]),
]


def state(change):
    """Return STATE with one part replaced, or `change` itself if it is not a dictionary with a single part."""
    return {**STATE, **change} if isinstance(change, dict) and len(change) == 1 else change


def refused(family, version, *arguments):
    with pytest.raises(ScheduleError) as caught:
        solve(family, version, *arguments)
    message = str(caught.value)
    assert len(message.encode().splitlines()) == 1 and len(message) < 400
    return message


@pytest.mark.parametrize(("change", "mentioned"), BROKEN_STATES, ids=str)
def test_a_broken_state_is_refused_and_the_place_is_named(change, mentioned):
    first = refused("causal_context", "fixed", state(change), EMPTY)
    second = refused("causal_context", "fixed", EMPTY, state(change))
    assert all(word in first and word in second for word in mentioned), first
    assert first != second, "the message says which of the two states is broken"


@pytest.mark.parametrize(("change", "mentioned"), BROKEN_COLLECTIONS, ids=str)
def test_a_broken_collection_is_refused_and_the_place_is_named(change, mentioned):
    message = refused("tombstone_gc", "fixed", *{**GC, **change}.values())
    assert all(word in message for word in mentioned), message


@pytest.mark.parametrize(
    ("family", "arguments"),
    [("causal_context", [EMPTY] * 2), ("tombstone_gc", [*GC.values()]), ("or_set", [[], ["a"]])],
)
def test_too_few_and_too_many_arguments_are_refused(family, arguments):
    for some in ([], arguments[:1], [*arguments, []]):
        assert str(len(some)) in refused(family, "fixed", *some)


@pytest.mark.parametrize("family", ["causal_context", "tombstone_gc"])
def test_your_own_class_gets_only_valid_states_and_its_errors_are_passed_on(family):
    kind = FAMILIES[family]
    right, wrong = ([STATE, EMPTY], [STATE, {}]) if family == "causal_context" else ([*GC.values()], [[], {}, [], []])
    own = type("Own", (kind.base,), {kind.rule: vars(kind.fixed)[kind.rule]})
    assert solve(family, own, *right) == solve(family, "fixed", *right)
    fails = type("Fails", (own,), {"merge": lambda *_: 1 / 0, "stable": lambda *_: 1 / 0})
    with pytest.raises(ZeroDivisionError):
        solve(family, fails, *right)
    refused(family, fails, *wrong)


ACKS = {"a": {"a": 1}}
MANY = [f"m{number}" for number in range(60)]
DEFINED_COLLECTIONS = {  # the arguments, and what is purged
    "two tombstones from one removal": ([["x", "a", 1], ["y", "a", 1]], ACKS, ["a"], [], ["x", "y"]),
    "an origin that is not a member": ([["k", "n", 1]], {"a": {"n": 1}}, ["a"], [], ["k"]),
    "a departed replica that is no longer listed": ([["x", "a", 1]], ACKS, ["a"], ["z"], ["x"]),
    "names that are listed twice": ([["x", "a", 1]], ACKS, ["a", "a", "b"], ["b", "b"], ["x"]),
    "sets": ({("x", "a", 1)}, ACKS, {"a", "b"}, {"b"}, ["x"]),
    "sequence number 0": ([["x", "a", 0]], {}, ["a"], [], ["x"]),
    "large and decimal counters": ([["x", "a", 2.0]], {"a": {"a": 2**64}}, ["a"], [], ["x"]),
    "integers as names": ([[7, 1, 1]], {1: {1: 1}}, [1], [], [7]),
    "empty and long names": ([["", "a", 1], ["x" * 300, "a", 1]], ACKS, ["a"], [], ["", "x" * 300]),
    "many members": ([["x", "a", 1]], dict.fromkeys(MANY, {"a": 1}), MANY, [], ["x"]),
    "many tombstones": ([["x", "a", 1]] * 10_001, ACKS, ["a"], [], ["x"] * 10_001),
}
DEFINED_STATES = {  # what replaces a part of STATE
    "two elements with one dot": {"dots": [["x", "a", 1], ["y", "a", 1]]},
    "a dot that is listed twice": {"dots": STATE["dots"] * 2},
    "a cloud entry that is listed twice": {"cloud": [["b", 3], ["b", 3]]},
    "a dot that its own context does not cover": {"cloud": []},
    "a vector as pairs": {"vv": [["c", 2], ["a", 1]]},
    "another key": {"elements": ["x", "y"]},
}


@pytest.mark.parametrize("case", DEFINED_COLLECTIONS)
def test_every_collection_that_the_rule_defines_is_answered(case):
    *arguments, purged = DEFINED_COLLECTIONS[case]
    assert solve("tombstone_gc", "fixed", *arguments) == {"purged": purged, "kept": []}


@pytest.mark.parametrize("case", DEFINED_STATES)
def test_every_join_that_the_rule_defines_is_answered(case):
    assert solve("causal_context", "fixed", state(DEFINED_STATES[case]), EMPTY)["elements"] == ["x", "y"]


NAMES = st.sampled_from(["a", "b", "c", "d", "Zoë", "x y"])
COUNTERS = st.integers(1, 6)
DOTS = st.dictionaries(st.tuples(NAMES, COUNTERS), st.sampled_from(["milk", "x", "ü"]), max_size=8)


@st.composite
def states(draw):
    """A state whose cloud covers what its vector does not, and perhaps more."""
    vector, dots = draw(st.dictionaries(NAMES, st.integers(0, 6))), draw(DOTS)
    uncovered = {(name, n) for name, n in dots if n > vector.get(name, 0)}
    cloud = uncovered | draw(st.sets(st.tuples(NAMES, COUNTERS), max_size=4))
    return {"dots": [[dots[dot], *dot] for dot in dots], "vv": vector, "cloud": sorted(map(list, cloud))}


def covers(one, name, n):
    return n <= dict(one["vv"]).get(name, 0) or [name, n] in one["cloud"]


@pytest.mark.everyday
@given(states(), states())
def test_valid_states_are_joined(ours, theirs):
    for version in FAMILIES["causal_context"].versions:
        answer = solve("causal_context", version, ours, theirs)
        kept = [dot for dot in ours["dots"] if dot in theirs["dots"] or not covers(theirs, *dot[1:])]
        kept += [dot for dot in theirs["dots"] if dot not in ours["dots"] and not covers(ours, *dot[1:])]
        assert answer["dots"] == sorted(kept) and answer["elements"] == sorted({dot[0] for dot in kept})
    for name, n in [(name, n) for name in "abcd" for n in range(1, 8)]:
        assert covers(answer, name, n) == (covers(ours, name, n) or covers(theirs, name, n))


@given(states(), states())
def test_an_answer_can_be_joined_again(ours, theirs):
    for version in FAMILIES["causal_context"].versions:
        answer = solve("causal_context", version, ours, theirs)
        again = solve("causal_context", version, answer, EMPTY)
        assert again["dots"] == answer["dots"] and again == solve("causal_context", version, EMPTY, answer)


@pytest.mark.everyday
@given(st.lists(NAMES, min_size=1, unique=True), st.data())
def test_valid_tombstones_are_purged_or_kept(members, data):
    departed = data.draw(st.lists(st.sampled_from(members), unique=True, max_size=len(members) - 1))
    dots = data.draw(st.dictionaries(st.tuples(st.sampled_from(members), COUNTERS), st.sampled_from("xyz")))
    acks = data.draw(st.dictionaries(NAMES | st.just("observer"), st.dictionaries(NAMES, st.integers(0, 6))))
    tombstones = [[dots[dot], *dot] for dot in dots]
    live = set(members) - set(departed)
    stable = {dot: all(acks.get(name, {}).get(dot[0], 0) >= dot[1] for name in live) for dot in dots}
    answer = solve("tombstone_gc", "fixed", tombstones, acks, members, departed)
    assert answer["purged"] == sorted(dots[dot] for dot in dots if stable[dot])
    assert answer["kept"] == sorted(dots[dot] for dot in dots if not stable[dot])
    for version in ("broken", "attempt"):
        answer = solve("tombstone_gc", version, tombstones, acks, members, departed)
        assert sorted(answer["purged"] + answer["kept"]) == sorted(dots.values())

"""What `show_schedule` writes reads back unchanged, whatever the names are. Only a likely typo gets a warning."""

import json

import pytest
from hypothesis import given
from hypothesis import strategies as st

from crdtviz import FAMILIES, Player, Playground, read_schedule, show_schedule
from tests.cases import slow_except
from tests.schedules.words import WORDS, single_letters

TYPOS = pytest.mark.filterwarnings("ignore:.*(is never added|is not the same element):crdtviz.ScheduleWarning")

GAPS = ["", " ", "\t", "\xa0", "\n", "\r", "\x85", "\u2028", "\u2029"]
WORD = st.sampled_from(WORDS)
NAMES = WORD | st.tuples(WORD, st.sampled_from(GAPS), WORD).map("".join)
COUNTS = {"timestamp": st.integers(0, 2**63 - 1), "number": st.integers(1, 9), "step sent": st.just(0)}
COUNTS["text position"] = st.integers(0, 999)
COMMON = {"reset": ("device",), "deliver": ("source", "destination", "step sent")}


def assert_reads_back(schedule, grammar):
    replicas = {"someone"}
    for kind, *arguments in schedule:
        replicas |= {name for role, name in zip(grammar[kind], arguments) if role not in (*COUNTS, "outsider")}
    members = {name.casefold() for name in replicas}
    if not any(event[0] == "observe" and event[1].casefold() in members for event in schedule):
        assert read_schedule(show_schedule(schedule), sorted(replicas), grammar)[0] == [*single_letters(schedule)]


@pytest.mark.everyday
@pytest.mark.parametrize("family", FAMILIES)
@TYPOS
def test_each_word_can_be_each_name(family):
    grammar = {**COMMON, **FAMILIES[family].events}
    for word in [*WORDS, *(f"x{gap}```" for gap in GAPS)]:
        for kind, roles in grammar.items():
            counts = {"timestamp": 5, "number": 1, "step sent": 0, "text position": 3, "outsider": f"{word}{word}"}
            assert_reads_back([(kind, *(counts.get(role, word) for role in roles))] * 2, grammar)


@pytest.mark.parametrize("family", slow_except(FAMILIES, "lww_map"))
@TYPOS
def test_schedules_with_generated_names_read_back(family):
    grammar = {**COMMON, **FAMILIES[family].events}
    events = [st.tuples(st.just(kind), *(COUNTS.get(role, NAMES) for role in grammar[kind])) for kind in grammar]

    @given(st.lists(st.one_of(events), max_size=4))
    def check(schedule):
        assert_reads_back(schedule, grammar)

    check()


@pytest.mark.parametrize("item", ["x", "b"])  # b is also the replica that merges
def test_a_counterexample_that_removes_an_item_without_adding_it_reads_back_without_a_warning(item):
    schedule = [("rem", "a", item, 2), ("merge", "a", "b")]
    stored = json.dumps({"schedule": schedule, "replicas": ["a", "b"]})
    for text in (show_schedule(schedule), stored):
        assert read_schedule(text, ["a", "b"], FAMILIES["lww_map"].events)[0] == schedule


def test_the_playground_opens_a_schedule_whose_replicas_are_pronouns():
    schedule = [("add", "her", "the"), ("merge", "her", "me")]
    assert Playground("or_set", schedule, ["her", "me"]).draft.read() == (schedule, ("her", "me"))


@pytest.mark.parametrize("name", ["oat milk", "todo: milk", 'the "best" one', "a, b", "milk (2)", "хлеб и соль"])
@pytest.mark.parametrize(
    ("family", "schedule"),
    [
        ("or_set", [("add", "old phone", "X"), ("merge", "old phone", "b"), ("rem", "b", "X")]),
        ("causal_context", [("add", "b", "X"), ("add", "b", "y"), ("delta", "b", "old phone", 1)]),
        ("lww_map", [("set", "b", "X", "X", 1), ("set", "old phone", "X", "y", 1), ("merge", "b", "old phone")]),
        ("text", [("insert", "old phone", 0, "hi, you"), ("deliver", "old phone", "b", 1)]),
    ],
)
def test_what_a_run_prints_reads_back(family, schedule, name):
    with_name = [tuple(name if part == "X" else part for part in event) for event in schedule]
    player = Player(family, [*single_letters(with_name)])
    events, _ = read_schedule(str(player), ["old phone", "b"], FAMILIES[family].events)
    assert events == player.schedule


@pytest.mark.everyday
@pytest.mark.filterwarnings("ignore::crdtviz.ScheduleWarning")
@pytest.mark.parametrize("name", ["everyone", "failed", "hello!", "b", "space", "(x)", "add", "later"])
@pytest.mark.parametrize(
    ("family", "schedule"),
    [
        ("tombstone_gc", [("add", "b", "X"), ("merge", "b", "c"), ("rem", "c", "X"), ("purge", "c")]),
        ("or_set", [("add", "c", "y"), ("merge", "X", "c"), ("reset", "X")]),
        ("mv_register", [("write", "b", "X"), ("write", "c", "y"), ("merge", "b", "c")]),
        ("lww_map", [("set", "b", "X", "X", 1), ("merge", "b", "c")]),
    ],
)
def test_what_a_run_prints_is_not_refused_for_a_name_that_would_be_doubtful_elsewhere(family, schedule, name):
    with_name = [tuple(name if part == "X" else part for part in event) for event in schedule]
    printed = str(Player(family, with_name))
    assert Player(family, printed).schedule == with_name

"""The sentence of a cause names what is wrong on the screen, and leaves no doubt about which update it means."""

import re
from collections import Counter

import pytest

from crdtviz import Player, Playground, Trace, hunt, seek
from crdtviz.models import Delta, DeltaFixed, MvFixed, MvRegister, OrSet
from crdtviz.runs.diagnosis import all_faults
from tests import says
from tests.cases import slow
from tests.runs.random_schedules import NAMES, at_random
from tests.runs.random_wins import games, wins
from tests.runs.subclasses import BuriesPairs

MENTION = (
    r"(?:(?P<owner>\w+)'s )?(?P<new>new )?\b(?P<value>{})\b"
    r"(?P<after> was (?:last )?\w+)?(?: (?:from|in) step\s(?P<step>\d+))?"
)


def value_of(event):
    """The value of an update, as a sentence has it."""
    if event[0] == "set":
        return f"{event[2]}: {event[3]}"
    return event[3] if event[0] == "insert" else event[2]


def updates(trace):
    """The kind, the replica and the value of the updates that have one, by step."""
    kinds = "add", "rem", "write", "set", "insert"
    return {k: (*event[:2], value_of(event)) for k, event in enumerate(trace.schedule, 1) if event[0] in kinds}


def wrong_values(trace, name):
    seen, right = trace.screens[-1][name]
    if trace.judge:
        (seen,), (right,) = seen, right
        return {letter for pair in zip(seen, right) if len(set(pair)) > 1 for letter in pair}
    difference = Counter(seen)
    difference.subtract(right)
    return {item for item, count in difference.items() if count}


def mentions(trace, at, sentence):
    """Yield each value in the sentence about a step, with the steps of all updates that it can mean."""
    made = updates(trace)
    sentence = re.sub(r"tag \(.*?\)", "tag", sentence)  # a tag may be made from an element
    values = sorted({value for *_, value in made.values()}, key=len, reverse=True)
    for found in re.finditer(MENTION.format("|".join(values)), sentence):
        in_front = sentence[: found.start()]
        is_removal = in_front.endswith(("removal of ", "tombstone of ")) or "removed" in (found["after"] or "")
        steps = []
        for step, (kind, replica, value) in made.items():
            is_named = not found["step"] or step == int(found["step"])
            is_by_owner = found["owner"] in (None, replica)
            if value == found["value"] and (kind == "rem") == is_removal and is_by_owner and is_named:
                steps.append(step)
        yield found["value"], [at] if found["new"] and at in steps else steps


@pytest.mark.everyday
@pytest.mark.parametrize("count", [10, slow(200)])
@pytest.mark.parametrize("game", games())
def test_the_cause_of_a_win_names_a_wrong_value_and_says_which_update_it_means(game, count):
    for trace in wins(games()[game], count):
        for name in trace.wrong(-1):
            causes = trace.why(-1, replicas=[name])
            assert causes, trace.schedule
            if trace.family.single is int:
                assert all(re.search(r"(up|down)\[\w+\]", cause) for cause in causes.values()), causes
                continue
            all_named = set()
            for at, cause in causes.items():
                named = list(mentions(trace, at, cause))
                assert all(len(steps) == 1 for _, steps in named), (trace.schedule, cause)
                assert wrong_values(trace, name) & {value for value, _ in named}, (trace.schedule, cause)
                all_named.update(value for value, _ in named)
            assert trace.judge or wrong_values(trace, name) <= all_named, (trace.schedule, causes)


@pytest.mark.everyday
@pytest.mark.parametrize("count", [30, 200])
@pytest.mark.parametrize("game", [name for name in games() if name.startswith("or_set")])
def test_of_two_adds_with_one_tag_one_is_lost_and_the_other_was_removed(game, count):
    for trace in wins(games()[game], count):
        for name in trace.wrong(-1):
            for at, cause in trace.why(-1, replicas=[name]).items():
                for clause in cause.split(", and "):
                    adds = [step for _, (step,) in mentions(trace, at, clause)]
                    right = trace.twin.worlds[-1][name]
                    tags = [trace.twin.worlds[step][trace.schedule[step - 1][1]] for step in adds]
                    is_removed = [(adder.me, adder.count) in right.buried for adder in tags]
                    assert sorted(is_removed) == [False, True], (trace.schedule, cause)


@pytest.mark.everyday
@pytest.mark.parametrize("game", games())
def test_a_printed_win_can_be_pasted(game):
    family, version, replicas, _ = games()[game]
    for trace in wins(games()[game], 5):
        printed = str(Player(family, trace.schedule, replicas, [version]))
        assert Trace(family, version, printed, replicas).schedule == trace.schedule


@pytest.mark.parametrize(
    ("family", "cause"),
    [
        ("or_set", "a's x (add number 10) gets tag 1, which was already removed from b's copy"),
        ("or_set", "a's x gets tag 1, which another x already has"),
        ("causal_context", "b counts a's x with the dot (a, 1) as seen, without having received it"),
    ],
)
def test_the_sentences_of_earlier_releases_can_be_pasted(family, cause):
    printed = f"1. a adds x. broken: a shows nothing. Should be: x. Because in step 1 {cause}."
    assert Trace(family, "fixed", printed).schedule == [("add", "a", "x")]


def cause_of(game, steps):
    family, version, *_ = games()[game]
    (cause,) = Trace(family, version, steps).why(-1).values()
    return cause.replace("\xa0", " ")


def test_two_writes_of_one_title_are_told_apart():
    steps = "write mia Park; mia -> noah; write noah Park; write mia Park; mia -> noah"
    assert says(cause_of("mv_register-game", steps), "Park from step 3 … new Park")


def test_the_item_whose_remove_does_the_harm_is_named():
    steps = "add nora park; add nora lake; add nora lake; rem nora park; omar -> nora"
    assert says(cause_of("or_set-game", steps), "lake … park")


def test_a_value_that_comes_back_is_named_although_the_writer_saw_only_its_successor():
    class DropsOldest(MvRegister):
        def seen(self):
            vector = MvFixed.seen(self)
            return dict(list(vector.items())[1:]) if len(vector) > 1 else vector

    steps = "write mia Park; mia -> noah; write noah Beach; noah -> pia; write pia Zoo; pia -> mia"
    (cause,) = Trace("mv_register", DropsOldest, steps).why(-1).values()
    assert says(cause, "Zoo … Beach … Park")


def test_a_harmless_step_is_not_blamed_because_its_element_has_the_same_name():
    steps = "add ana milk; ana -> ben; rem ben milk; add ben eggs; ana -> ben; rem ben eggs; add ben milk"
    trace = Trace("causal_context", "attempt", steps)
    ((step, cause),) = trace.why(-1).items()
    assert step == 4 and says(cause, "eggs … milk")


def test_an_item_that_was_added_twice_is_missing_only_because_both_adds_are():
    steps = "add ben eggs; add ben eggs; add ben milk; delta ben ana 3; ben -> ana"
    assert says(cause_of("causal_context-broken", steps), "eggs from step 1 … eggs from step 2")


def test_several_wrong_items_with_one_cause_share_its_sentence():
    (cause,) = Trace("causal_context", "attempt", "add a x; add a y; add a z").why(-1).values()
    assert cause.count("cloud") == 1 and says(cause, "x … y … z")


def test_a_cause_that_says_only_what_is_stored_also_names_the_item():
    class Forgets(OrSet):
        def tag(self, replica, element, counter):
            return replica, counter

        def rem(self, element):
            self.live = {pair for pair in self.live if pair[0] != element}

    (cause,) = Trace("or_set", Forgets, "add a milk; a -> b; rem a milk; b -> a").why(-1).values()
    assert "milk" in cause


class NeverCompacts(DeltaFixed):
    """It is right, because it numbers its dots from its cloud."""

    def absorbs(self, counter, known):
        return False

    def add(self, element):
        own = [number for name, number in self.cloud if name == self.me]
        dot = self.me, max(own, default=0) + 1
        return self.delta(Delta(self.me, dots=[(element, *dot)], cloud=[dot]))


class CountsEachElement(BuriesPairs):
    """It is right, because its tombstones have the element as well as the tag."""

    def tag(self, replica, element, counter):
        earlier = [name for name, (adder, _) in self.live | self.buried if (name, adder) == (element, replica)]
        return replica, len(earlier)


RIGHT = [("causal_context", NeverCompacts), ("or_set", CountsEachElement)]


@pytest.mark.everyday
@pytest.mark.parametrize(("family", "version"), RIGHT)
def test_a_right_class_is_told_of_no_mistake_although_it_violates_our_invariant(family, version):
    traces = [Trace(family, version, list(at_random(family, 10, seed)), NAMES) for seed in range(20)]
    assert any(any(trace.violations) for trace in traces)
    for trace in traces:
        assert not trace.fails() and not trace.fails("own") and not all_faults(trace)
    assert "mistake" not in str(Player(family, "add a x; add a y", versions=[version]))
    assert "fault" not in Playground(version, "add ana x\nadd ana y", data_type=family).says.value
    assert hunt(family, version, "own", max_events=3).schedule is None


@pytest.mark.slow
@pytest.mark.parametrize(("family", "version"), RIGHT)
def test_the_search_finds_no_mistake_in_such_a_class(family, version):
    assert seek(family, version).schedule is None

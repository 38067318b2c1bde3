"""A counterexample is true of the objects themselves, and advice is given only if an experiment confirms it."""

import time
from itertools import count

import pytest

from crdtviz import FAMILIES, BreakIt, ScheduleError, Trace, Workshop, hunt, seek, verify
from tests import says
from tests.cases import slow

OR = FAMILIES["or_set"].fixed


class Buffered:
    """Keeps a change that arrives early until those before it are there, as Yjs and Loro do."""

    def __init__(self, me, members):
        self.me, self.done, self.waiting = me, {}, {}

    def live(self):
        removed = {dot for _, dots in self.done.values() for dot in dots}
        return {dot: element for dot, (element, _) in self.done.items() if element and dot not in removed}

    def change(self, element, removed):
        number = 1 + sum(origin == self.me for origin, _ in self.done)
        change = {(self.me, number): (element, removed)}
        self.delta(change)
        return change

    def add(self, element):
        return self.change(element, ())

    def rem(self, element):
        return self.change(None, tuple(dot for dot, held in self.live().items() if held == element))

    def delta(self, change):
        self.waiting.update(change)
        for origin, number in sorted(self.waiting):
            if number == 1 or (origin, number - 1) in self.done:
                self.done[origin, number] = self.waiting.pop((origin, number))

    def merge(self, source):
        self.delta(source.done | source.waiting)

    def view(self):
        return set(self.live().values())


class SavesNoWaitingChanges(Buffered):
    def __getstate__(self):
        return {**vars(self), "waiting": {}}


class SavesNoCounter(OR):
    def __getstate__(self):
        return {**vars(self), "count": 0}


class SavesNoUndo(OR):
    """A second remove needs what the first one has stored."""

    def rem(self, element):
        self.undo = [*self.undo, element] if self.buried else [element]
        super().rem(element)

    def merge(self, source):
        self.undo = []
        super().merge(source)

    def __getstate__(self):
        return {name: value for name, value in vars(self).items() if name != "undo"}


class WaitsForWhatIsNotSaved(OR):
    def add(self, element):
        self.ready = True
        super().add(element)

    def rem(self, element):
        while self.count and not self.ready:
            time.sleep(0.01)
        super().rem(element)

    def __getstate__(self):
        return {**vars(self), "ready": False}


@pytest.mark.parametrize(
    ("family", "version", "law"),
    [
        ("causal_context", SavesNoWaitingChanges, "agrees"),
        ("or_set", SavesNoCounter, "shows"),
        ("or_set", SavesNoUndo, "shows"),
        slow("or_set", WaitsForWhatIsNotSaved, "shows"),
    ],
)
def test_a_class_that_fails_only_when_it_is_copied_gets_no_counterexample(family, version, law, short_limits):
    with pytest.raises(ScheduleError) as caught:
        hunt(family, version, law, seconds=1)
    assert says(str(caught.value), f"{version.__name__} … copying loses data … __getstate__")


def test_the_full_search_and_the_workshop_say_the_same_about_a_copy_that_loses_data():
    with pytest.raises(AssertionError, match="copying loses data"):
        verify("or_set", SavesNoCounter)
    assert "copying loses data" in Workshop("or_set", SavesNoCounter).reason


def test_the_same_class_with_a_complete_copy_passes():
    assert hunt("causal_context", Buffered, "agrees", elements=["x"], max_events=4).schedule is None


def test_a_mistake_that_live_objects_have_too_is_not_blamed_on_their_copies():
    found = hunt("causal_context", SavesNoWaitingChanges)
    assert found.schedule and "copying" not in str(found)


def test_a_class_that_needs_to_share_objects_keeps_its_counterexample():
    class Tag:
        """It is equal only to itself, so it cannot be sent over a network."""

    class TagsAreObjects(OR):
        def tag(self, *_):
            return Tag()

    found = hunt("or_set", TagsAreObjects)
    assert Trace("or_set", TagsAreObjects, found.schedule, found.replicas).fails()
    assert says(found.note, "share objects … machines") and "loses" not in found.note


def test_an_error_that_does_not_happen_again_is_no_counterexample():
    removes = count()

    class FailsOnce(OR):
        def rem(self, element):
            1 / next(removes)
            super().rem(element)

    with pytest.raises(ScheduleError) as caught:
        hunt("or_set", FailsOnce)
    assert says(str(caught.value), "same result every time … a removes x … ZeroDivisionError")


class OperationBased:
    """An add-wins set that is right if operations arrive in causal order."""

    def __init__(self, me, members):
        self.me, self.count, self.live, self.log = me, 0, set(), []

    def operation(self, added, removed):
        self.count += 1
        operation = self.me, self.count, frozenset(added), frozenset(removed)
        self.delta(operation)
        return operation

    def add(self, element):
        return self.operation([(element, self.me, self.count)], [])

    def rem(self, element):
        return self.operation([], [tag for tag in self.live if tag[0] == element])

    def delta(self, operation):
        if operation not in self.log:
            self.log.append(operation)
            self.live = (self.live | operation[2]) - operation[3]

    def merge(self, source):
        for operation in source.log:
            self.delta(operation)

    def view(self):
        return {element for element, *_ in self.live}


class RefusesEarlyOperations(OperationBased):
    def delta(self, operation):
        origin, number, *_ = operation
        assert number <= 1 + sum(known[0] == origin for known in self.log)
        super().delta(operation)


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("version", "law"), [(OperationBased, "shows"), (OperationBased, "agrees"), (RefusesEarlyOperations, "shows")]
)
def test_a_class_that_needs_causal_delivery_is_told_that_it_is_right_with_it(version, law):
    found = seek("causal_context", version, law=law)
    assert found.schedule[-1][0] == "delta" and "right under causal delivery" in found.note


def test_a_class_that_is_wrong_under_causal_delivery_too_is_not_told_that():
    class PassesOnOnlyItsOwnOperations(OperationBased):
        """That goes wrong only with a third replica."""

        def merge(self, source):
            for operation in source.log:
                if operation[0] == source.me:
                    self.delta(operation)

    found = hunt("causal_context", PassesOnOnlyItsOwnOperations, elements=["x"])
    assert found.schedule[-1][0] == "delta" and "causal" not in found.note


@pytest.mark.slow
def test_a_copy_that_loses_data_only_in_a_long_run_with_a_late_state_is_noticed(short_hunts):
    class SavesOnlyFewTombstones(OR):
        def __getstate__(self):
            return {**vars(self), "buried": self.buried if len(self.buried) < 6 else set()}

    with pytest.raises(ScheduleError, match="copying loses data"):
        seek("or_set", SavesOnlyFewTombstones)


def test_the_game_says_so_if_only_copies_lead_to_the_wrong_screen():
    game = BreakIt("or_set", SavesNoCounter, ["ana", "ben"], ["milk"])
    game.go([("add", "ana", "milk"), ("rem", "ana", "milk"), ("add", "ana", "milk"), ("merge", "ana", "ben")])
    assert "copying loses data" in game.says.value


def test_a_state_that_cannot_be_copied_is_not_taken_for_a_random_result():
    class KeepsAGenerator(OR):
        def rem(self, element):
            super().rem(element)
            self.left = (tag for tag in self.live)

    found = hunt("or_set", KeepsAGenerator)
    assert found.schedule[-1][0] == "rem" and says(found.error, "cannot be copied … __getstate__")

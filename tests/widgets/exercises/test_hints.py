"""A learner's mistake gets the hint for that mistake."""

from functools import cache

import pytest

from crdtviz.models import joined
from crdtviz.widgets.exercises.hints import all_hints, folded
from crdtviz.widgets.exercises.workshop import Workshop
from tests.cases import slow


def both_ways(self, source):
    self.adds, self.removes = joined(self.adds, source.adds), joined(self.removes, source.removes)
    source.removes = joined(source.removes, self.removes)


def wrong_way(self, source):
    source.adds, source.removes = joined(self.adds, source.adds), joined(self.removes, source.removes)


def earlier_time(self, source):
    self.adds = {item: min(t[item] for t in (self.adds, source.adds) if item in t) for item in self.adds | source.adds}
    self.removes = joined(self.removes, source.removes)


def copies(self, source):
    self.adds, self.removes = joined(self.adds, source.adds), source.removes


def not_stored(self, source):
    return joined(self.adds, source.adds)


def only_adds(self, source):
    self.adds = joined(self.adds, source.adds)


def only_visible(self, source):
    for item in self.view():
        if item in source.removes:
            self.rem(item, source.removes[item])
    self.adds = joined(self.adds, source.adds)


def update(self, source):
    self.removes = self.removes.update(source.removes)


def merges_back(self, source):
    source.merge(self)


def ones(self):
    return {name: 1 for _, vector in self.siblings for name in vector}


def first_only(self):
    for _, vector in self.siblings:
        return dict(vector)
    return {}


def no_default(self):
    numbers = {}
    for _, vector in self.siblings:
        for name in vector:
            numbers[name] = max(vector[name], numbers[name])
    return numbers


def last_one(self):
    numbers = {}
    for _, vector in self.siblings:
        for name in vector:
            numbers[name] = vector[name]
    return numbers


def no_value(self):
    for _, vector in self.siblings:
        numbers = vector
    return numbers


def quotes(self):
    return {"name": 1}


def too_high(self):
    return {name: number + 1 for _, vector in self.siblings for name, number in vector.items()}


def own_entry(self, change):
    self.up[self.me] += change


def negative_down(self, change):
    table = self.up if change > 0 else self.down
    table[self.me] += change


def shared_entries(self, change):
    table = self.up if change > 0 else self.down
    table["all"] += 1


def skips_one(self, new):
    index = self.right_of(new.after)
    if index < len(self.letters) and self.letters[index].id > new.id:
        index += 1
    return index


def runs_past_the_end(self, new):
    index = self.right_of(new.after)
    while self.letters[index].id > new.id:
        index += 1
    return index


def never_stops(self, new):
    index = self.right_of(new.after)
    return index + sum(other.id > new.id for other in self.letters[index:])


def skips_while(condition):
    """Return a rule that skips letters as long as `condition(other, new)` holds."""

    def place(self, new):
        index = self.right_of(new.after)
        while index < len(self.letters) and condition(self.letters[index], new):
            index += 1
        return index

    return place


MISTAKES = {
    "lww_element_set": [
        (both_ways, "which of your lines changes the other replica"),
        (wrong_way, "which way do your lines send"),
        (earlier_time, "lost it"),
        (copies, "lost it"),
        (not_stored, "`source.adds`"),
        (only_adds, "`source.removes`"),
        (only_visible, "not on its own list"),
        (update, "returns `none`"),
        (lambda self, source: self.remove, "`removes`"),
        (merges_back, "calls a merge"),
    ],
    "or_set": [
        (lambda self, replica, element, counter: (replica[0], counter), "these names"),
        (lambda self, replica, element, counter: (replica, counter % 10), "why does it repeat"),
        (lambda self, replica, element, counter: counter, "on which replicas"),
        (lambda self, replica, element, counter: (replica, element), "from one add to the next"),
        (lambda self, replica, element, counter: replica, "from one add to the next"),
        (lambda self, replica, element, counter: (replica, len(self.live)), "from one add to the next"),
        (lambda self, replica, element, counter: self.counter, "without `self.`"),
        (lambda self, replica, element, counter: [replica, counter], "a list"),
        (lambda self, replica, element, counter: replica + counter, "comma"),
        (lambda self, replica, element, counter: "replica, counter", "quotes"),
    ],
    "mv_register": [
        (ones, "own number"),
        (first_only, "does not cover"),
        (no_default, "`.get(name, 0)`"),
        (too_high, "more than the writer knew"),
        (lambda self: self.siblings[-1][1], "is empty"),
        (last_one, "own number"),
        (no_value, "is empty"),
        (lambda self: max(self.siblings)[1], "is empty"),
        (lambda self: next(iter(self.siblings))[1], "is empty"),
        (quotes, "as a key"),
        (lambda self: dict(name=1), "as a key"),
        (lambda self: [1, 2], "return a dictionary"),
        (lambda self: {name: max(vector) for _, vector in self.siblings for name in vector}, "a number for each name"),
        (lambda self: self.titles, "`self.siblings`"),
    ],
    "causal_context": [
        (lambda self, counter, known: known is None or counter == known + 1, "before it has arrived"),
        (lambda self, counter, known: counter == known + 1, "`(known or 0)`"),
        (lambda self, counter, known: counter == known, "did not advance"),
        (lambda self, counter, known: None if known else counter == 1, "did not advance"),
    ],
    "tombstone_gc": [
        (lambda self, devices, reporters, departed: devices & reporters, "had not acknowledged"),
        (lambda self, devices, reporters, departed: devices | reporters, "never acknowledge"),
        (lambda self, devices, reporters, departed: devices + reporters, "sets of names"),
        (lambda self, devices, reporters, departed: devices.copy().discard(self.me), "`set(devices)`"),
        (lambda self, devices, reporters, departed: reporters.update(devices), "`set(devices)`"),
        (lambda self, devices, reporters, departed: len(devices), "set of the names"),
    ],
    "counter": [
        (own_entry, "an entry goes down"),
        (negative_down, "minus the sum"),
        (shared_entries, "the same number"),
        (lambda self, change: self.counts, "`self.up`"),
    ],
    "text": [
        (skips_one, "the same parent"),
        (skips_while(lambda other, new: other.id[0] > new.id[0]), "the same parent"),
        (skips_while(lambda other, new: other.after == new.after and other.id > new.id), "different parents"),
        (never_stops, "the same parent"),
        (skips_while(lambda other, new: other.id < new.id), "where it was typed"),
        (skips_while(lambda other, new: other.id[1] > new.id[1]), "where it was typed"),
        (skips_while(lambda other, new: other.after > new.after), "compare an id with an id"),
        (skips_while(lambda other, new: other.time > new.time), "each has an `id`"),
        (runs_past_the_end, "at the very end"),
        (lambda self, new: self.right_of(new.id), "not there yet"),
    ],
}
# For each data type, the first mistake is a quick case.
CASES = [(family, *mistakes[0]) for family, mistakes in MISTAKES.items()]
CASES += [slow(family, *mistake) for family, mistakes in MISTAKES.items() for mistake in mistakes[1:]]


@cache
def judged(family, rule):
    return Workshop(family, rule, ["ana", "ben"], ["milk", "eggs", "tea"])


@pytest.mark.everyday
@pytest.mark.parametrize(("family", "rule", "hint"), CASES)
def test_a_mistake_gets_its_hint(family, rule, hint):
    workshop = judged(family, rule)
    assert hint in workshop.hints[0].lower() and "<details>" in workshop._repr_mimebundle_()["text/html"]


@pytest.mark.slow
def test_there_is_no_hint_that_none_of_these_mistakes_gets():
    got = {tuple(judged(family, rule).hints) for family, rules in MISTAKES.items() for rule, _ in rules}
    assert {tuple(one["steps"]) for hints in all_hints().values() for one in hints} - got == set()


def test_steps_open_one_after_the_other_and_stay_text():
    page = folded(["Look at `a < b`.", "Write `b`."])
    assert page.index("Hint 1") < page.index("<code>a &lt; b</code>") < page.index("Hint 2") < page.index("<code>b")
    assert page.endswith("</details></details>")


def test_a_hint_does_not_depend_on_the_names_in_a_sentence():
    odd = Workshop("lww_element_set", only_adds, ["changes", "forgets"], ["TypeError"])
    assert odd.hints == Workshop("lww_element_set", only_adds).hints != []


@pytest.mark.parametrize(
    ("family", "rule", "explanation", "details"),
    [
        ("or_set", lambda self, replica, element, counter: [replica, counter], "list", "TypeError"),
        ("or_set", lambda self, replica, element, counter: (replica, {counter: 1}), "dictionary", "TypeError"),
        ("tombstone_gc", lambda self, devices, *_: devices.pop(), "`set(devices)`", "AttributeError"),
    ],
)
def test_a_mistake_in_python_is_explained_first_and_not_folded(family, rule, explanation, details):
    workshop = Workshop(family, rule)
    assert explanation in workshop.reason
    assert details not in workshop.reason
    assert details in workshop.report.remarks[0]
    assert workshop.reason not in workshop.report.hints

"""Explanations stay true when a story or a class changes a little. The stories are random, with fixed seeds."""

import re
from collections import Counter, defaultdict
from contextlib import suppress
from functools import cache
from itertools import product

import pytest

from crdtviz import FAMILIES, ScheduleError, Trace, Workshop
from crdtviz.models import TextFixed
from crdtviz.pictures.graphs.captions import captions, step_caption
from crdtviz.pictures.graphs.model import StateGraph
from crdtviz.pictures.player.rules import Rules
from crdtviz.pictures.timelines.states_content import StateTimeline
from crdtviz.runs.calls import RecordedTrace
from crdtviz.runs.diagnosis import all_faults, diagnose
from crdtviz.runs.merge_laws import violated_law
from crdtviz.runs.states import state_of
from crdtviz.runs.verdicts import verdict
from crdtviz.types import KNOWN
from tests import says
from tests.cases import everyday_except, slow_except
from tests.runs.random_schedules import at_random

FIVE = LWW, OR, MV, DELTA, GC = list(FAMILIES)[:5]
REPLICAS = ["ana", "ben", "cleo"]
ELEMENTS = {"w": "eggs", "x": "milk", "y": "rice", "z": "tea"}

five_models = pytest.mark.parametrize("family", FIVE)
five_models_mostly_slow = pytest.mark.parametrize("family", everyday_except(FIVE, OR))
wrong_versions = pytest.mark.parametrize("version", ["broken", "attempt"])


def renamed(schedule, names):
    return [tuple(names.get(part, part) for part in event) for event in schedule]


@cache
def stories(family, count=30):
    steps = 22 if family == GC else 12  # it has more kinds of events
    return [renamed(at_random(family, steps, seed, REPLICAS), ELEMENTS) for seed in range(count)]


def boxes(trace):
    """The boxes of the timeline with states, by step and replica."""
    steps = StateTimeline([trace]).steps
    return {(step.number, card.replica): box for step in steps for card in step.cards for box in card.boxes}


def causes(trace):
    """All causes that are given after any step, each with the step at fault."""
    return {fault for k in range(len(trace) + 1) for fault in diagnose(trace, k, True).faults.items()}


def explanations(trace):
    """All that the phones, the merge graph and the timeline say."""
    texts = [" ".join(verdict(trace, k)) for k in range(len(trace) + 1)]
    texts += [f"{caption.result} {caption.fault}" for caption in captions(StateGraph(trace))]
    return "\n".join([*texts, StateTimeline([trace]).alt_text()])


def outlines(trace):
    return [(box.stored.outlined, box.missing.outlined) for box in boxes(trace).values()]


def with_rule_of(family, version, **methods):
    """A subclass as a student writes it: it has a rule of its own, which is a copy of one of ours."""
    data_type = FAMILIES[family]
    rule = getattr(data_type.versions[version], data_type.rule)
    return type("Mine", (data_type.base,), {data_type.rule: rule, **methods})


def outlined_as_missing(trace):
    """The replicas whose missing data is outlined, by step."""
    names = defaultdict(list)
    for (k, name), box in boxes(trace).items():
        if box.missing.outlined:
            names[k].append(name)
    return names


def ignores_adds(self, source):
    self.removes = source.removes | self.removes


# The wrong versions of the OR-set and the delta set are left out: an add would change their tags and dots, and their
# mistake is a wrong tag or dot in any case. The attempt of lesson 05 keeps too much, so it never lacks data.
@pytest.mark.everyday
@pytest.mark.parametrize(
    ("family", "version"),
    [(LWW, "broken"), (LWW, "attempt"), (LWW, ignores_adds), (GC, "broken")],
)
def test_an_unrelated_update_does_not_turn_missing_data_into_wrong_data(family, version):
    updates = [("add", "soap", 1), ("rem", "soap", 1)] if family == LWW else [("add", "soap")]
    compared = 0
    for story in stories(family):
        trace = Trace(family, version, story, REPLICAS)
        for k, names in outlined_as_missing(trace).items():
            for replica in filter(None, trace.parties(k)):
                for kind, *arguments in updates:
                    longer = [*story[: k - 1], (kind, replica, *arguments), *story[k - 1 :]]
                    changed = boxes(Trace(family, version, longer, REPLICAS))
                    assert not any(changed[k + 1, name].stored.outlined for name in names), longer
                    compared += 1
    assert compared


def is_about(item, trace, step):
    """Whether the cause that is given for a step at the end of a run is about an item."""
    cause = all_faults(trace)[step]
    if item in cause:
        return True
    _, replica = trace.parties(step)
    if trace.family is FAMILIES[MV]:  # it may name a value that had replaced the item
        received = [trace.schedule[k - 1][2] for k in trace.received_steps(step, replica)]
        return item in received and item not in trace.view(step - 1, replica)
    if trace.version is FAMILIES[DELTA].versions["attempt"]:  # it names the earlier add whose dot the item reuses
        return ("add", replica, item) in trace.schedule
    return False


@pytest.mark.everyday
@five_models_mostly_slow
@wrong_versions
def test_each_wrong_item_has_a_cause_about_it_also_after_a_repair(family, version):
    for story in stories(family, 150):
        trace = Trace(family, version, story, REPLICAS)
        for k, screens in enumerate(trace.screens):
            for name, views in screens.items():
                seen, right = map(Counter, views)
                steps = trace.why(k, replicas=[name])
                for item in (seen - right) + (right - seen):
                    assert any(is_about(item, trace, step) for step in steps), (story[:k], name, item)


@pytest.mark.everyday
@five_models_mostly_slow
@wrong_versions
def test_other_names_in_the_same_order_change_only_the_names(family, version):
    names = dict(zip([*REPLICAS, *ELEMENTS.values()], "dora emil finn apples beans corn dates".split()))
    for story in stories(family, 10):
        trace = Trace(family, version, story, REPLICAS)
        other = Trace(family, version, renamed(story, names), [names[name] for name in REPLICAS])
        expected = re.sub(r"\w+", lambda word: names.get(word[0], word[0]), explanations(trace))
        assert explanations(other) == expected
        assert outlines(other) == outlines(trace)


def harmless_methods(family):
    """Yield methods that change nothing: one that adds an unused field, and each update or merge in a wrapper."""
    base = FAMILIES[family].base

    def with_unused_field(self, me, members):
        base.__init__(self, me, members)
        self.name = me

    def wrapped(name):
        return lambda self, *arguments: getattr(base, name)(self, *arguments)

    yield {"__init__": with_unused_field}
    for name in [*FAMILIES[family].updates, "merge", "view"]:
        if hasattr(base, name):
            yield {name: wrapped(name)}


@five_models_mostly_slow
@pytest.mark.parametrize("version", slow_except(["broken", "attempt", "fixed"], "broken"))
def test_a_harmless_subclass_has_the_same_views_and_no_other_causes(family, version):
    for story in stories(family, 5):
        parent = Trace(family, version, story, REPLICAS)
        parent_causes = causes(parent)
        parent_places = StateGraph(parent).places
        parent_faults = all_faults(parent)
        for methods in harmless_methods(family):
            copy = Trace(family, with_rule_of(family, version, **methods), story, REPLICAS)
            assert copy.screens == parent.screens
            assert causes(copy) <= parent_causes, story
            if parent.fails():  # otherwise, its own method might make up for the rule
                assert causes(copy) == parent_causes, story
            assert StateGraph(copy).places == parent_places, story
            if "__init__" in methods:
                assert violated_law(copy) == violated_law(parent), story

            # The invariant is not applied to it, so a step that repeats a mistake can be named instead of the first.
            child = Trace(family, type("Mine", (parent.version,), methods), story, REPLICAS)
            assert child.screens == parent.screens
            assert all(step in parent_faults or parent.violations[step] for step in all_faults(child)), story


def does_nothing(self, *arguments):
    pass


def overwrites_the_time(self, element, time):
    self.adds = self.adds | {element: time}


def ignores_tombstones(self, source):
    self.live |= source.live


def does_not_count(self, element):
    self.live.add((element, self.tag(self.me, element, self.count)))


def appends(self, value):
    vector = dict(self.seen())
    vector[self.me] = vector.get(self.me, 0) + 1
    self.siblings.append((value, vector))


def takes_the_siblings(self, source):
    self.siblings = list(source.siblings)


def ignores_the_cloud(self, replica, counter):
    return counter <= self.vector.get(replica, 0)


def purges_all(self):
    self.tombstones = set()


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("family", "name", "method"),
    [
        (LWW, "rem", does_nothing),
        (LWW, "add", overwrites_the_time),
        (OR, "merge", ignores_tombstones),
        (OR, "add", does_not_count),
        (MV, "write", appends),
        (MV, "merge", takes_the_siblings),
        (DELTA, "claims", ignores_the_cloud),
        (GC, "merge", ignores_tombstones),
        (GC, "purge", purges_all),
    ],
)
def test_a_right_rule_is_not_blamed_for_a_mistake_in_another_method(family, name, method):
    version = with_rule_of(family, "fixed", **{name: method})
    blamed = 0
    late_delta = "add ana milk; add ana milk; delta ana ben 2; rem ben milk; delta ana ben 2"  # rare in random ones
    for story in [late_delta, *stories(family)] if family == DELTA else stories(family):
        trace = RecordedTrace(family, version, story, REPLICAS)
        for step, cause in causes(trace):
            assert "rule" not in cause, story
            if method not in (does_not_count, purges_all):  # what these do to the data is tested below
                assert not any(violation in cause for _, violation in trace.violations[step]), story
            blamed += 1
        for (calls,) in Rules([trace], source=False, faults=True).calls:
            assert not any(call.at_fault for call in calls), story
    assert blamed  # the steps are still named


def forgets_what_it_saw(self, value):
    self.siblings = [(value, {self.me: self.seen().get(self.me, 0) + 1})]


@pytest.mark.parametrize(
    ("family", "methods", "steps", "fact"),
    [
        (OR, {"add": does_not_count}, "add a x; add a y", "y gets tag (a, 0) … x already has"),
        (OR, {"add": does_not_count}, "add a x; rem a x; add a y", "y gets tag (a, 0) … removed"),
        (GC, {"purge": purges_all}, "add a x; a -> b; rem a x; purge a", "without an acknowledgement from b"),
        (GC, {"purge": does_nothing}, "add a x; rem a x; a -> b; ack b a; purge a", "although b acknowledged"),
        (MV, {"write": forgets_what_it_saw}, "write a x; a -> b; write b y", "y does not record that b saw x"),
    ],
)
def test_a_true_fact_about_the_data_is_told_although_the_rule_is_right(family, methods, steps, fact):
    trace = Trace(family, with_rule_of(family, "fixed", **methods), steps)
    assert says(all_faults(trace)[len(trace)], fact)


def only_counts_a_second_add(self, element):
    self.count += 1
    if element not in self.view():
        self.live.add((element, self.tag(self.me, element, self.count)))


def writes_once(self, value):
    self.siblings = self.siblings or [(value, {self.me: 1})]


@pytest.mark.parametrize(
    ("family", "methods", "steps"),
    [
        (OR, {"add": only_counts_a_second_add}, "add a x; add a x"),
        (MV, {"write": writes_once}, "write a x; write a y"),
        (GC, {"ack": does_nothing, "purge": purges_all}, "add a x; rem a x; a -> b; ack b a; purge a"),
    ],
)
def test_a_violation_that_assumes_a_replaced_method_is_not_told(family, methods, steps):
    trace = Trace(family, with_rule_of(family, "fixed", **methods), steps)
    (_, violation), *_ = trace.violations[-1]
    assert violation not in explanations(trace)


def test_a_write_that_keeps_old_values_is_named_but_not_said_to_reuse_a_vector():
    trace = Trace(MV, with_rule_of(MV, "fixed", write=appends), "write a x; write a y")
    assert list(trace.why(2)) == [2] and not any(trace.violations)


@pytest.mark.parametrize(("family", "methods"), [(MV, {"write": appends}), (OR, {"add": does_not_count})])
def test_an_exercise_gives_no_hint_about_a_rule_that_is_right(family, methods):
    workshop = Workshop(family, with_rule_of(family, "fixed", **methods))
    assert not workshop.solved and not workshop.hints
    assert f"`{FAMILIES[family].rule}`" not in str(workshop.report)


def ignores_times(self):
    return sorted(self.adds.keys() - self.removes.keys())


@pytest.mark.parametrize("inherits_rule", [False, True])
def test_a_wrong_view_of_right_data_is_named_and_shown(inherits_rule):
    version = with_rule_of(LWW, "fixed", view=ignores_times)
    if inherits_rule:
        version = type("Mine", (FAMILIES[LWW].fixed,), {"view": ignores_times})
    trace = RecordedTrace(LWW, version, "add a x 1; rem a x 2; add a x 3; a -> b")
    graph = StateGraph(trace)
    assert not all_faults(trace) and not any(caption.step for caption in captions(graph))
    told = verdict(trace, 4).cause, captions(graph)[4].fault, step_caption(graph, 2).fault
    assert all("method view" in text for text in [*told, StateTimeline([trace]).alt_text()])
    code = " ".join(line.text for line in Rules([trace], source=True, faults=True).methods[0][4])
    assert "ignores_times" in code and "merge" not in code
    assert not verdict(trace, 4, faults=False).cause


@pytest.mark.everyday
@pytest.mark.parametrize("family", [*FIVE, "counter", "text"])
def test_no_step_is_at_fault_if_only_the_view_is_wrong(family):
    def view(self):
        right = FAMILIES[family].base.view(self)
        return min(right, 0) if family == "counter" else right[:1]

    version = with_rule_of(family, "fixed", view=view)
    traces = [Trace(family, version, list(at_random(family, 12, seed))) for seed in range(20)]
    assert any(trace.fails() for trace in traces)
    for trace in traces:
        assert not all_faults(trace), trace.schedule
        assert ("method view" in explanations(trace)) == trace.fails()


@pytest.mark.parametrize("inherits_rule", [False, True])
def test_a_right_view_is_not_blamed_for_a_method_that_it_calls(inherits_rule):
    methods = {"visible": lambda self: list(self.letters), "view": lambda self: TextFixed.view(self)}
    version = type("Mine", (TextFixed,), methods) if inherits_rule else with_rule_of("text", "fixed", **methods)
    trace = Trace("text", version, "insert a 0 x; delete a 0")
    assert trace.wrong(2) and not all_faults(trace)
    assert "method view" not in explanations(trace)


@pytest.mark.parametrize("version", ["broken", "attempt", "plain fixed"])
@pytest.mark.parametrize(
    ("family", "steps"),
    [
        ("lww_element_set:remove-wins", "add a x 1; rem b x 1; a -> b"),
        ("mv_register:once", "write a x; write b x; a -> b"),
    ],
)
def test_a_view_with_other_semantics_is_blamed_instead_of_a_step(family, steps, version):
    if version == "plain fixed":
        version = FAMILIES[family.partition(":")[0]].fixed
    trace = Trace(family, version, steps)
    assert trace.wrong(3) == ["b"] and not all_faults(trace)
    assert not any(caption.step for caption in captions(StateGraph(trace)))
    assert "method view" in explanations(trace)
    assert not any(box.stored.outlined or box.missing.rows for box in boxes(trace).values())


def stored_data(trace):
    return [state_of(world[name], trace.family) for world in trace.worlds for name in trace.replicas]


@pytest.mark.everyday
@pytest.mark.parametrize("family", ["lww_element_set", "mv_register", "lww_map", "playlist"])
def test_with_other_semantics_a_wrong_screen_is_blamed_on_a_step_exactly_if_the_data_was_wrong(family):
    checked = 0
    for semantics, seed in product(KNOWN[family].promises, range(30)):
        schedule = list(at_random("or_set" if family == "playlist" else family, 14, seed))
        with suppress(ScheduleError):  # with these semantics, there can be nothing to remove
            trace = Trace(f"{family}:{semantics}", KNOWN[family].fixed, schedule)
            if trace.fails():
                assert bool(all_faults(trace)) == (stored_data(trace) != stored_data(trace.twin)), schedule
                checked += 1
    assert checked


def test_an_add_that_stores_other_data_than_its_variant_is_at_fault():
    steps = "add a x; add a x; delta a b 1; delta a c 2; rem c x; delta a b 2; delta c b 1"
    trace = Trace("causal_context:add-replaces", FAMILIES["causal_context"].fixed, steps)
    assert trace.wrong(7) == ["b"] and list(all_faults(trace)) == [2]


def test_a_wrong_merge_is_still_at_fault_beside_a_wrong_view():
    steps = "add a y 1; a -> b; rem b y 2; b -> a; add a x 3; rem a x 4; add a x 5"
    trace = Trace(LWW, with_rule_of(LWW, "broken", view=ignores_times), steps)
    assert list(all_faults(trace)) == [4]


@pytest.mark.everyday
@five_models
@wrong_versions
def test_a_caption_mentions_no_box_because_code_and_phones_have_it_too(family, version):
    for story in stories(family, 10):
        for caption in captions(StateGraph(Trace(family, version, story, REPLICAS))):
            assert "box" not in caption.result + caption.fault


@five_models
def test_a_wrong_view_does_not_change_what_is_drawn_as_stored(family):
    version = with_rule_of(family, "fixed", view=lambda self: [])
    trace = Trace(family, version, stories(family)[0], REPLICAS)
    drawn = boxes(trace)
    for place, right in boxes(trace.twin).items():
        assert drawn[place].stored_text == right.stored_text
        assert len(drawn[place].stored.rows) == len(right.stored.rows)

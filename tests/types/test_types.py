"""The data types: the published answers, and the fixed versions against what the answers mean."""

import pickle
import random
from dataclasses import replace

import pytest

from crdtviz import Trace
from crdtviz.base.errors import ScheduleError
from crdtviz.base.words import shown
from crdtviz.models import joined
from crdtviz.pictures.player.screens import storage
from crdtviz.records.cases import RECORDS, fixtures, solve
from crdtviz.runs.network import Network
from crdtviz.runs.possible import following
from crdtviz.types import FAMILIES, find
from crdtviz.types.roles import OUTSIDER
from crdtviz.types.tombstone_gc import confirmed_removals
from tests.cases import slow_except
from tests.meaning import EVENTS, History, possible
from tests.runs.random_schedules import NAMES, at_random

VALUES = ["red", "blue"]  # equal ones as well


@pytest.mark.parametrize("family", FAMILIES)
def test_the_versions_have_the_rule_and_what_they_share_lacks_it(family):
    kind = FAMILIES[family]
    assert all(kind.rule in vars(version) for version in kind.versions.values()) and not hasattr(kind.base, kind.rule)


@pytest.mark.parametrize("family", RECORDS)
def test_every_version_gives_its_published_answers(family):
    published = fixtures(family)
    assert len(published) >= 40 and set(FAMILIES[family].versions) == set(published[0].actual)
    for one in published:
        for version, answer in one.actual.items():
            assert solve(family, version, *one.args) == answer, (one.case, one.variant, version)
        assert solve(family, "fixed", *one.args) == one.expected


def begin(family, names):
    return History(family, names), {name: FAMILIES[family].fixed(name, names) for name in names}


def judged(history, world, event, family, schedule):
    """Lets `event` happen on both sides and compares what everybody shows."""
    history.do(event)
    Network(FAMILIES[family], world).play(event)
    for name in history.names:
        if name not in history.left:
            assert FAMILIES[family].view(world[name]) == history.view(name), (*schedule, event)


@pytest.mark.parametrize("family", slow_except(EVENTS, "or_set"))
def test_fixed_shows_what_the_history_means_on_every_short_schedule(family):
    depth = (
        5 if len(FAMILIES[family].events) < 3 or family in ("counter", "text") else 4
    )  # the fewer there are to choose from
    elements = ["x"] if "t" in EVENTS[family]["rem" if "rem" in EVENTS[family] else "merge"] else ["x", "y"]
    tried = 0

    def go_on(history, world, schedule):
        nonlocal tried
        events = list(possible(history, elements))
        # what can happen next depends on the history alone, and both sides agree on it
        offered = list(possible(history, elements, people=True))
        assert offered == list(following(world, FAMILIES[family], elements, times=(0, 1))), schedule
        for event in events:
            then, after = history.copy(), pickle.loads(pickle.dumps(world))
            judged(then, after, event, family, schedule)
            tried += 1
            if len(schedule) + 1 < depth:
                go_on(then, after, [*schedule, event])

    go_on(*begin(family, ["a", "b"]), [])
    assert tried > 1000


@pytest.mark.everyday
@pytest.mark.parametrize("family", slow_except(EVENTS, "or_set", "causal_context", "tombstone_gc"))
def test_fixed_shows_what_the_history_means_on_long_schedules(family):
    chance, elements = random.Random(1), ["u", "v", "w", "x", "y", "z"]
    for _ in range(60):
        (history, world), schedule = begin(family, ["d", "b", "c", "a"]), []
        while len(schedule) < 30:
            events = list(possible(history, elements, times=(0, 1, 2, 3), values=VALUES))
            kinds = sorted({event[0] for event in events} - ({"depart"} if chance.random() < 0.9 else set()))
            kind = chance.choice(kinds)
            event = chance.choice([event for event in events if event[0] == kind])
            judged(history, world, event, family, schedule)
            schedule.append(event)


@pytest.mark.everyday
@pytest.mark.parametrize("family", slow_except(EVENTS, "mv_register"))
def test_fixed_shows_what_the_history_means_after_a_replica_lost_its_data(family):
    chance, names, resets = random.Random(2), ["d", "b", "c", "a"], 0
    for _ in range(150):
        history, schedule = History(family, names), []
        while len(schedule) < 25:
            events = list(possible(history, ["x", "y", "z"], (0, 1, 2)))
            kind = chance.choice(
                sorted({event[0] for event in events} - ({"depart"} if chance.random() < 0.9 else set()))
            )
            lost, here = chance.random() < 0.15, [name for name in names if name not in history.left]
            event = ("reset", chance.choice(here)) if lost else chance.choice([e for e in events if e[0] == kind])
            history.do(event)
            schedule.append(event)
            resets += lost
        trace = Trace(family, "fixed", schedule, names)
        for name in [name for name in names if name not in history.left]:
            assert trace.view(len(trace), name) == history.view(name), schedule
        assert not trace.fails("own"), (schedule, trace.violations)
    assert resets > 300


@pytest.mark.parametrize("family", slow_except(FAMILIES, "or_set", "tombstone_gc"))
def test_fixed_never_breaks_its_law_and_wrong_versions_do(family):
    schedules = [list(at_random(family, 12, seed)) for seed in range(60)]
    for version in FAMILIES[family].versions:
        broken = [Trace(family, version, schedule, NAMES).fails("own") for schedule in schedules]
        assert any(broken) == (version != "fixed"), version


def test_a_tombstone_is_collected_as_soon_as_that_is_known_to_be_safe():
    trace = Trace("tombstone_gc", "fixed", "add a x\nmerge a b\nrem a x\nmerge a b\nack b a\npurge a", ["a", "b"])
    assert [len(world["a"].tombstones) for world in trace.worlds] == [0, 0, 0, 1, 1, 1, 0]
    assert trace.worlds[6]["a"].acks == {"b": {"a": 2}}, "an add and a remove were delivered"
    trace = Trace("tombstone_gc", "fixed", "add a x\nadd a y\nmerge a b\nrem b x", ["a", "b"])
    assert trace.worlds[4]["b"].delivered == {"a": 2, "b": 1}


def test_nobody_asked_purges_nothing():
    cls = type("Nobody", (FAMILIES["tombstone_gc"].base,), {"acknowledgers": lambda *_: frozenset()})
    assert solve("tombstone_gc", cls, [["x", "a", 1]], {}, ["a"], []) == {"purged": [], "kept": ["x"]}
    acks = {"a": {"a": 1}, "b": {"a": 1}}
    assert solve("tombstone_gc", cls, [["x", "a", 1]], acks, ["a", "b"], []) == {"purged": [], "kept": ["x"]}


def test_a_merge_keeps_timestamp_zero():
    # once, a missing entry counted as 0, and a merge lost it
    trace = Trace("lww_element_set", "fixed", "add a x 0\nmerge a b", ["a", "b"])
    assert trace.view(2, "b") == ["x"]


def test_tables_are_joined_and_shown_in_one_order():
    names = ["d", "b", "a", "c", "e"]
    one, other = {name: 1 for name in names}, {name: 2 for name in reversed(names[:2])}
    assert list(joined(one, other).items()) == [("a", 1), ("b", 2), ("c", 1), ("d", 2), ("e", 1)]
    assert shown(one) == shown({name: 1 for name in sorted(names)}) == "{a: 1, b: 1, c: 1, d: 1, e: 1}"
    assert shown({("d", 1), ("b", 2), ("a", 3), ("c", 4)}) == "(a, 3), (b, 2), (c, 4), (d, 1)"
    assert shown(set()) == shown({}) == "nothing"


def test_no_address_is_ever_shown():
    class Theirs:
        def __init__(self):
            self.part = object()

    assert shown(Theirs()) == "{part: object}"


def test_a_family_is_found_by_its_name_and_may_promise_something_else():
    other = find("lww_element_set:remove-wins")
    assert find(other) is other and find("lww_element_set") is FAMILIES["lww_element_set"]
    trace = Trace(other, "fixed", "add a x 1\nrem a x 1", ["a"])
    assert trace.view(2, "a") == [] and other.versions["broken"] is find("lww_element_set").versions["broken"]
    assert other.knows(other.fixed) and other.knows(type("Theirs", (other.fixed,), {}))
    for odd in (7, ["or_set"]):
        with pytest.raises(ScheduleError, match="data type"):
            find(odd)


@pytest.mark.parametrize(
    ("promise", "schedule"),
    [
        ("lww_element_set:remove-wins", "add d z 0\nadd b x 0\nadd a w 0\nadd c y 0\nadd e v 0\nrem e v 0"),
        ("mv_register:once", "write d z\nwrite b x\nwrite a w\nwrite c y\nwrite e x"),
    ],
)
def test_other_promises_show_things_in_order_and_once(promise, schedule):
    names = list("edbac")
    trace = Trace(promise, "fixed", schedule + "".join(f"\nmerge {name} e" for name in "dbac"), names)
    assert trace.views(len(trace))[0] == trace.right(len(trace))[0] == ["w", "x", "y", "z"]


def stored(family, version, schedule, name, k):
    """What a replica stores after k events, as rows (label, boxes)."""
    return storage(Trace(family, version, schedule, ["a", "b"]), k)["ab".index(name)]


def marked(state, *run):
    """The texts of the boxes that have a state."""
    return [box.text for _, boxes in stored(*run) for box in boxes if box.has(state)]


def acknowledged(*run):
    """The state of each device, a or b, in the rows about removals."""
    rows = [boxes for _, boxes in stored(*run) if boxes[0].text in ("a", "b")]
    return [{text: state for text, state, _ in boxes} for boxes in rows]


def test_the_times_that_an_event_changes_are_marked():
    run = "lww_element_set", "fixed", "add a x 1\nadd a y 2\nmerge a b\nrem b x 3"
    assert [marked("new", *run, "a", k) for k in (1, 2, 3)] == [["x", "t=1"], ["y", "t=2"], []]
    assert [marked("new", *run, "b", k) for k in (3, 4)] == [["x", "t=1", "y", "t=2"], ["x", "rem t=3"]]


def test_who_has_confirmed_a_removal_is_stored_where_it_can_be_purged():
    run = "tombstone_gc", "fixed", "add a x\nmerge a b\nrem a x\nmerge a b\nack b a\npurge a\npurge b"
    no, yes, off = ([{"b": state}] for state in ("no", "yes", "off"))
    assert [acknowledged(*run, "a", k) for k in (2, 3, 4, 5, 6, 7)] == [[], no, no, yes, yes, []]
    assert [acknowledged(*run, "b", k) for k in (2, 3, 4, 7)] == [[], [], [], []]
    assert ["does not know" in str(stored(*run, "b", k)) for k in (2, 3, 4)] == [False, True, False]
    heard = "tombstone_gc", "fixed", "add a x\nmerge a b\nrem a x\nmerge a b\nack a b\ndepart a\npurge b"
    assert [acknowledged(*heard, "b", k) for k in (5, 7)] == [[{"a": "yes"}], [{"a": "off"}]]
    alone = "tombstone_gc", "fixed", "add a x\nrem a x\nmerge a b\ndepart a\npurge b"
    assert acknowledged(*alone, "b", 5) == [{"a": "off"}]
    lost = "tombstone_gc", "broken", "add a x\nmerge a b\nrem a x\npurge a\nmerge b a"
    assert [acknowledged(*lost, "a", k) for k in (3, 4, 5)] == [off, off, []]
    assert "has forgotten" in str(stored(*lost, "a", 5))


def test_a_shared_number_is_marked_only_where_it_arrived():
    run = "causal_context", "attempt", "add a x\nadd a y"
    assert marked("bad", *run, "a", 2) and stored(*run, "b", 2) == []


def test_the_attempt_counts_its_own_writes():
    trace = Trace("mv_register", "attempt", "write a x\nmerge a b\nwrite b y", ["a", "b"])
    assert trace.worlds[3]["b"].siblings == [("y", {"b": 1})]


def test_a_copy_of_a_data_type_keeps_its_picture_or_gets_the_default_one():
    same, none = (replace(FAMILIES["or_set"], **change) for change in ({"title": "A set"}, {"picture": None}))
    assert storage(Trace(same, "fixed", "add a x", ["a"]), 1) == storage(Trace("or_set", "fixed", "add a x", ["a"]), 1)
    assert storage(Trace(none, "fixed", "add a x", ["a"]), 1)


def test_an_unknown_version_is_named():
    with pytest.raises(ScheduleError, match='"brokn".*"broken", "attempt", "fixed"'):
        FAMILIES["or_set"].version("brokn")


@pytest.mark.parametrize(("second", "kind"), [("a", "tag-reused"), ("b", "tag-collision")])
def test_a_tag_of_the_same_replica_is_reused_and_that_of_another_collides(second, kind):
    family = FAMILIES["or_set"]
    constant = type("Constant", (family.base,), {"tag": lambda *_: 1})
    trace = Trace(family, constant, f"add a x; add {second} y", ["a", "b"])
    [(_, message)] = family.violations(constant, trace.schedule[1], *trace.worlds[1:])
    assert message.parts[0][1] == kind


def test_a_tag_that_is_not_unique_has_the_number_of_its_add_once_that_is_hard_to_count():
    schedule = [("add", name, f"item-{number}") for name in ("ana", "ben") for number in range(10)]
    *_, [(_, ninth)], [(_, tenth)] = Trace("or_set", "broken", schedule, ["ana", "ben"]).violations
    assert "number" not in ninth and "number 10" in tenth


def test_purges_are_tried_with_each_kind_of_remover_with_an_outsider_and_after_a_leave():
    schedules = [*confirmed_removals(["a", "b"], "x")]
    kinds = [[event[0] for event in schedule] for schedule in schedules]
    plain = [schedule for schedule in schedules if schedule[0][0] == "add"]
    assert {event[1] for schedule in plain for event in schedule if event[0] == "rem"} == {"a", "b"}
    assert {("observe", "add"), ("depart", "add"), ("ack", "depart")} <= {(*each[:2],) for each in kinds}
    for replicas in (["a", "b"], ["a"], ["a", OUTSIDER]):
        for schedule in confirmed_removals(replicas, "x"):
            trace = Trace("tombstone_gc", "fixed", schedule, replicas)
            assert not trace.worlds[-1][schedule[-1][1]].tombstones


def test_the_view_of_a_map_can_be_a_dictionary_but_only_of_visible_values():
    def view_of(table):
        version = type("Map", (FAMILIES["lww_map"].fixed,), {"view": lambda self: table})
        return Trace("lww_map", version, [], ["a"]).view(0, "a")

    assert view_of({"title": "b", "note": "a"}) == ["note: a", "title: b"]
    with pytest.raises(TypeError, match="visible value"):
        view_of({"title": "b", "note": ("a", 5)})

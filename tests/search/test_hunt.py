"""The hunt: its answers are the shortest there are, also for classes that mind what a search may forget."""

import re
import time
import zlib
from concurrent.futures import ThreadPoolExecutor
from itertools import count, islice
from random import Random

import pytest
import yaml

from crdtviz import Family, Found, ScheduleError, Trace, hunt, read_schedule, seek, shrink
from crdtviz.models import MvFixed
from crdtviz.runs.network import Network
from crdtviz.runs.possible import clock, following, ticks
from crdtviz.runs.properties import LAWS
from crdtviz.runs.world import copied
from crdtviz.schedules.events import grammar
from crdtviz.search.found import mistake
from crdtviz.search.hunt import SHORTEST
from crdtviz.search.random_runs import random_schedules
from crdtviz.search.shrink import blind, without
from crdtviz.types import FAMILIES
from crdtviz.user_code.copies import Freezer
from tests import says
from tests.cases import everyday, slow, slow_except
from tests.meaning import EVENTS, History, first_wrong_text, possible
from tests.search.faulty import DELTA, GC, LWW, MV, OR, KeepsItsSourcesSets, TiesToTheRemove

PEOPLE = ["ana", "ben", "cem"]


@pytest.mark.parametrize(
    ("family", "version", "seen", "law"),
    [
        ("lww_element_set", "broken", 3, 3),
        ("lww_element_set", "attempt", 3, 3),
        ("or_set", "broken", 4, 2),
        ("or_set", "attempt", 4, 2),
        ("mv_register", "broken", 5, 4),
        ("mv_register", "attempt", 4, 3),
        ("causal_context", "broken", 4, 3),
        ("causal_context", "attempt", 2, 1),
        ("tombstone_gc", "broken", 5, 3),
        everyday("tombstone_gc", "attempt", None, 5),  # never wrong on the screen, only never tidy
        ("lww_map", "broken", 3, 2),
        ("lww_map", "attempt", 3, 2),
    ],
)
def test_the_shortest_schedules_have_these_lengths(family, version, seen, law):
    for length, found in ((seen, hunt(family, version)), (law, hunt(family, version, "own"))):
        assert (found.schedule and len(found.schedule)) == length, str(found)


def test_a_find_is_told_in_the_words_of_whoever_asks():
    found = hunt("lww_element_set", "broken", replicas=("ana", "ben"), elements=("milk",))
    assert says(
        str(found), "ana adds milk at time\xa01; ana removes milk at time\xa02; ben merges ana's copy … ben shows milk"
    )
    assert says(str(hunt("mv_register", "fixed", max_events=2)), "2 steps")


def test_what_else_was_noticed_stands_behind_a_find():
    found = Found((("add", "a", "x"),), 5, ("a", "b"))
    noted, stopped = found._replace(note="But …"), found._replace(error="It stopped.")
    assert [*map(str, (found, noted, stopped))] == ["a adds x", "a adds x. But …", "a adds x. It stopped."]
    assert (
        len(found.summary()) == 1
        and says(found.summary()[0], "after 1 step:")
        and noted.summary()[:1] == found.summary()
    )
    assert noted.summary()[1:] == ["But …"]
    assert stopped.summary()[0] == "It stopped." and says(stopped.summary()[1], "a adds x")
    assert says(found._replace(schedule=()).summary()[0], "before")
    assert str(stopped._replace(schedule=None, most=0)) == str(stopped._replace(schedule=())) == "It stopped."


def enumerated(family, version, elements, depth, replicas=("a", "b"), laws=LAWS):
    """For each law the shortest schedule that breaks it, by trying every one: nothing is looked up or taken for the
    same, and the history judges. People remove what they see; for "agrees", that is what the version shows them.
    """
    kind, found, freezer = FAMILIES[family], dict.fromkeys(laws), Freezer()
    version = kind.version(version)
    layer = [((), {name: version(name, replicas) for name in replicas}, History(family, replicas), {*laws})]
    texts = {(): [dict.fromkeys(replicas, "")]}  # of a text, by schedule: what the replicas showed after each event
    for length in range(1, depth + 1):
        nearer, layer = layer, []
        for past, world, history, open_laws in nearer:
            for event in possible(history, elements, times=ticks(past, kind) if family == "lww_map" else clock(length)):
                able = {law for law in open_laws if not found[law]}
                if event[0] == "rem":
                    able -= {"shows", "own"} if not history.sees(*event[1:3]) else set()
                    able -= {"agrees"} if not kind.shows(world[event[1]].view(), event[2]) else set()
                if not able:
                    continue
                after, then, path = copied(world, freezer=freezer), history.copy(), (*past, event)
                Network(kind, after).play(event)
                then.do(event)
                shown = {name: kind.view(after[name]) for name in replicas}
                wrong = any(shown[name] != then.view(name) for name in replicas if name not in then.left)
                if family == "text":  # other orders are right as well
                    texts[path] = [*texts[past], {name: after[name].view() for name in replicas}]
                    wrong = first_wrong_text(path, texts[path])
                breaks = {
                    "shows": wrong,
                    "own": kind.violations(version, event, world, after),
                    "agrees": then.known["a"] == then.known["b"] and shown["a"] != shown["b"],
                }
                found |= {law: path for law in able if breaks[law]}
                if length < depth:
                    layer.append((path, after, then, able))
    return found


class MindsOrder(OR):
    """Loses x where y was added before it."""

    def __init__(self, me, members):
        super().__init__(me, members)
        self.order = []

    def add(self, element):
        super().add(element)
        self.order.append(element)

    def merge(self, source):
        super().merge(source)
        if source.order == ["y", "x"]:
            super().rem("x")


class MindsNames(OR):
    """Takes over what is live only from those that come before it."""

    def merge(self, source):
        if source.me > self.me:
            self.buried |= source.buried
        else:
            super().merge(source)


class ForgetsTimeZero(LWW):
    def merge(self, source):
        super().merge(source)
        self.adds = {element: time for element, time in self.adds.items() if time}


class ShowsOne(MV):
    def merge(self, source):
        super().merge(source)
        self.siblings = self.siblings[-1:]


class BuriesNothing(OR):
    def rem(self, element):
        self.live = {(name, tag) for name, tag in self.live if name != element}


class NeverCompacts(DELTA):
    def absorbs(self, counter, known):
        return False


class AsksItself(GC):
    def acknowledgers(self, devices, reporters, departed):
        return {self.me}


THEIRS = [
    ("or_set", MindsOrder), ("or_set", MindsNames), ("or_set", KeepsItsSourcesSets), ("or_set", BuriesNothing),
    ("lww_element_set", ForgetsTimeZero), ("lww_element_set", TiesToTheRemove), ("mv_register", ShowsOne),
    ("causal_context", NeverCompacts), ("tombstone_gc", AsksItself),
]  # fmt: skip
OURS = [(family, version) for family in EVENTS for version in ("broken", "attempt")]


@pytest.mark.slow
@pytest.mark.parametrize(("family", "version"), THEIRS + OURS, ids=str)
def test_it_finds_what_plain_enumeration_finds(family, version):
    laws = LAWS if (family, version) in OURS else ["shows", "agrees"]  # the invariant is known only for our versions
    for elements, depth in ((("x", "y"), 3), (("x",), 4)):
        for law, expected in enumerated(family, version, elements, depth, laws=laws).items():
            found = hunt(family, version, law, elements=elements, max_events=depth).schedule
            # there the hunt tells of different values where it can, and of merges first
            if family in ("mv_register", "lww_map", "text") and found:
                assert len(found) == len(expected) and Trace(family, version, found, ["a", "b"]).fails(law)
            else:
                assert found == expected, law


@pytest.mark.parametrize("version", [slow("broken"), "attempt", slow(ForgetsTimeZero), slow(TiesToTheRemove)])
def test_replicas_that_cannot_know_who_they_are_change_places_and_the_first_schedule_stays(version):
    found = hunt("lww_element_set", version, replicas="c a b".split(), elements=["x"], max_events=3).schedule
    assert found == enumerated("lww_element_set", version, ["x"], 3, ("c", "a", "b"), ["shows"])["shows"]


def test_a_hunt_tells_how_far_it_is():
    told = []
    assert (
        hunt("mv_register", "fixed", elements=["x"], max_events=2, progress=lambda *now: told.append(now)).schedule
        is None
    )
    assert told == [(1, 0, 1, 0), (2, 0, 2, 4), (2, 1, 2, 8)]  # four events are possible, and two of them write


class NeedsWhatItRemoves(OR):
    """Two replicas may see x here, and the fixed version not, or the other way round."""

    def rem(self, element):
        if element not in self.view():
            raise KeyError(element)
        self.buried.add(element)

    def view(self):
        return [element for element in super().view() if element not in self.buried]


@pytest.mark.everyday
def test_nobody_removes_what_a_class_of_other_semantics_does_not_show():
    found = hunt("or_set", NeedsWhatItRemoves, "agrees")
    assert (found.schedule, found.error) == (None, "")


class ShowsWhatTwoHave(OR):
    """An element appears once two replicas know of it."""

    def __init__(self, me, members):
        super().__init__(me, members)
        self.heard = set()

    def merge(self, source):
        super().merge(source)
        self.heard |= {name for name, _ in self.live}

    def view(self):
        return [name for name in super().view() if name in self.heard]


class SellsMilkAndEggs(OR):
    def add(self, element):
        super().add({"milk": "milk", "eggs": "eggs"}[element])


def test_a_class_of_other_semantics_can_be_asked_whether_its_replicas_agree():
    assert (
        hunt("or_set", type("Full", (OR,), {"view": lambda self: ["a", *super(OR, self).view()]}), "agrees").schedule
        is None
    )
    assert hunt("or_set", ShowsWhatTwoHave, "agrees").schedule == (("add", "a", "x"), ("merge", "a", "b"))
    assert hunt("or_set", SellsMilkAndEggs, "agrees", elements=["milk", "eggs"], max_events=3).schedule is None
    assert hunt("or_set", SellsMilkAndEggs, elements=["milk", "eggs"], max_events=3).schedule is None
    assert hunt("or_set", type("ShowsItsName", (OR,), {"view": lambda self: [self.me]}), "agrees").schedule == ()
    with pytest.raises(ScheduleError, match="self"):
        hunt("or_set", type("Nothing", (OR,), {"view": lambda self: []}), "agrees")


class TiesToTheRemoveLater(LWW):
    """Right at time 0 only."""

    def view(self):
        ties = {element for element, time in self.adds.items() if time == self.removes.get(element) and time}
        return [element for element in super().view() if element not in ties]


def test_times_can_be_equal_and_not_0():
    assert len(hunt("lww_element_set", TiesToTheRemoveLater).schedule) == 2


@pytest.mark.parametrize(
    "bound",
    [
        {"seconds": True},
        {"seconds": 0},
        {"seconds": -1},
        {"seconds": "5"},
        {"max_events": "5"},
        {"max_events": 2.0},
        {"law": "all"},
    ],
)
def test_a_bound_that_makes_no_sense_is_named(bound):
    assert hunt("or_set", "broken", max_events=0, seconds=0.5)[:2] == (None, 0)
    ((name, value),) = bound.items()
    with pytest.raises(ScheduleError) as caught:
        hunt("or_set", "fixed", **bound)
    assert name in str(caught.value) and str(value) in str(caught.value)


def test_a_find_says_what_is_wrong_at_its_end():
    assert hunt("lww_element_set", "broken").result == "b shows x. Should be: nothing."
    assert says(hunt("or_set", "broken", "own").result, "b's x … tag 1 … a's x")
    agrees = hunt("or_set", ShowsWhatTwoHave, "agrees", replicas=("c", "a", "b"))
    assert agrees.schedule == (("add", "c", "x"), ("merge", "c", "a"))
    assert says(agrees.result, "c and a … c shows nothing; a shows x")
    trace = Trace("or_set", ShowsWhatTwoHave, "add a x\nmerge a b", ["c", "a", "b"])
    assert says(mistake(trace, "agrees"), "a and b … a shows nothing; b shows x")


def test_writes_get_different_values_as_far_as_the_fault_survives_that():
    class MergesEqualValues(MvFixed):
        def view(self):
            values = super().view()
            return sorted(set(values)) if len(values) == 3 else values

    found = hunt("mv_register", MergesEqualValues, replicas=["a", "b", "c"], elements=["Park"], max_events=5)
    values = [event[2] for event in found.schedule if event[0] == "write"]
    assert len(values) == 3 and len(set(values)) == 2
    assert Trace("mv_register", MergesEqualValues, *found.case).wrong(-1)


def test_a_hunt_counts_the_schedules_that_it_tries():
    assert hunt("or_set", "fixed", elements=["x"], max_events=1).tried == 4, "two adds and two merges"
    assert hunt("or_set", type("Invents", (OR.__base__,), {"tag": OR.tag, "view": lambda self: ["x"]})).tried == 0


def test_two_replicas_share_an_element_rather_than_add_it_by_chance():
    class BothWays(LWW):
        def merge(self, source):
            super().merge(source)
            source.removes = dict(self.removes)

    add, merge, *_ = hunt("lww_element_set", BothWays).schedule
    assert (add, merge) == (("add", "a", "x", 1), ("merge", "a", "b"))


def test_a_mistake_that_no_screen_shows_yet_is_easier_to_follow():
    class TakesTheLast(MV.__base__):
        def seen(self):
            return {name: count for _, vector in self.siblings for name, count in vector.items()}

    found = seek("mv_register", TakesTheLast, elements=["v", "w", "x", "y"])
    assert says(found.how, "there is a mistake")
    trace = Trace("mv_register", TakesTheLast, found.schedule, found.replicas)
    assert trace.fails("own") and not trace.fails() and len(trace) <= 6
    values = [event[2] for event in trace.schedule if event[0] == "write"]
    assert values == ["v", "w", "x", "y"][: len(values)]


def test_timestamps_repeat_and_go_back():
    assert [*map(clock, (1, 2, 5))] == [(1, 0), (2, 1, 0), (5, 4, 0)]
    story = next(random_schedules(FAMILIES["lww_element_set"], ["a", "b"], ["x"]))
    assert all(event[3] in clock(k) for k, event in enumerate(story, 1) if len(event) > 3)
    assert any(event[3] == k for k, event in enumerate(story, 1) if len(event) > 3)


class RemovesWin(OR):
    """Another meaning: what was ever removed by anybody stays out."""

    def rem(self, element):
        self.buried.add(element)

    def view(self):
        return [element for element in super().view() if element not in self.buried]


def test_a_hunt_goes_as_far_as_it_says_and_knows_people_by_their_whole_names():
    assert [hunt("or_set", "broken", max_events=most).schedule is None for most in (3, 4)] == [True, False]
    found = hunt("or_set", "broken", replicas=("ana", "abe"), elements=("tea",))
    assert (len(found.schedule), found.most, found.replicas, found.note) == (4, 5, ("ana", "abe"), "")


@pytest.mark.everyday
def test_a_class_that_means_something_else_is_told_so_and_one_that_disagrees_is_not():
    found = hunt("or_set", RemovesWin)
    assert '"agrees"' in found.note and found.most == 5
    assert "agrees" not in hunt("or_set", MindsNames).note and hunt("or_set", RemovesWin, "agrees").schedule is None
    with pytest.raises(ScheduleError, match="RemovesWin"):
        hunt("or_set", RemovesWin, "own")


def test_results_contain_only_plain_strings_which_any_library_can_store():
    assert "agrees" in yaml.safe_dump(hunt("or_set", RemovesWin)._asdict())
    assert "tag 1" in yaml.safe_dump(Trace("or_set", "broken", "add a x\nadd b x", ["a", "b"]).violations)


def test_advice_can_be_left_out_by_its_kind():
    assert seek("or_set", RemovesWin).note and not seek("or_set", RemovesWin, omit_advice=["intended"]).note


def test_what_is_wrong_from_the_start_needs_no_event():
    invents = type("Invents", (OR.__base__,), {"tag": OR.tag, "view": lambda self: ["x"]})
    assert hunt("or_set", invents).schedule == ()


def test_classes_that_mind_order_and_names_are_caught():
    assert [len(hunt("or_set", theirs).schedule) for theirs in (MindsOrder, MindsNames)] == [3, 2]
    assert len(hunt("lww_element_set", ForgetsTimeZero).schedule) == 2


def test_what_a_class_raises_is_a_find_and_an_interrupt_says_where_it_came():
    class Stops(OR.__base__):
        tag, raised = OR.tag, KeyError

        def rem(self, element):
            raise self.raised(element)

    way = (("add", "ana", "milk"), ("rem", "ana", "milk"))
    found = hunt("or_set", Stops, replicas=("ana", "ben"), elements=("milk",))
    assert found.schedule == way
    assert says(found.error, f"KeyError: 'milk' … {found.line}")
    assert says(found.line, "line … test_hunt.py: raise self.raised(element)")
    Stops.raised = KeyboardInterrupt
    with pytest.raises(KeyboardInterrupt) as caught:
        hunt("or_set", Stops, replicas=("ana", "ben"), elements=("milk",))
    assert caught.value.schedule == way
    assert caught.type is KeyboardInterrupt, "with a subclass, a script would exit with status 1"


@pytest.mark.parametrize("law", ["shows", "own"])
@pytest.mark.parametrize("family", slow_except(FAMILIES, "lww_element_set", "causal_context"))
def test_what_was_shrunk_still_fails_and_needs_each_of_its_events(family, law):
    """The shortest story is hidden among what cem does, who only reads the others."""
    kind, chance, story = FAMILIES[family], Random(1), []
    shortest = hunt(family, "broken", law, PEOPLE).schedule
    model = Network(kind, {name: kind.fixed(name, PEOPLE) for name in PEOPLE})
    for found in shortest:
        for _ in range(5):
            able = following(model.world, kind, [f"e{len(story)}"], [1])
            story.append(chance.choice([event for event in able if event[0] != "depart" and who(event, kind) == "cem"]))
            model.play(story[-1])
        story.append(found)
        model.play(found)
    short = shrink(family, ["broken"], story, PEOPLE, law)
    assert goes_wrong(family, short, law) and len(shortest) <= len(short) < 8
    for place in range(len(short)):
        assert not goes_wrong(family, without(short, range(place, place + 1), kind), law), (short, place)


def who(event, kind):
    """Whose copy an event changes."""
    roles = dict(zip(kind.events[event[0]], event[1:]))
    return roles.get("destination") or roles["replica"]


def goes_wrong(family, story, law):
    try:
        trace = Trace(family, "broken", story, PEOPLE)
    except ScheduleError:
        return False
    return trace.fails(law) and not blind(trace)


def test_a_delta_keeps_to_its_change():
    story = [("add", "a", "x"), ("add", "a", "y"), ("delta", "a", "b", 2), ("delta", "a", "b", 1)]
    assert without(story, range(0, 1), FAMILIES["causal_context"]) == [("add", "a", "y"), ("delta", "a", "b", 1)]


def test_shrinking_ends_when_its_tries_do():
    story = [("add", "a", "x", 1), ("rem", "a", "x", 2), ("merge", "a", "b"), ("add", "b", "y", 3)]
    assert shrink("lww_element_set", ["broken"], story, ["a", "b"], tries=0) == story


def test_shrinking_takes_one_version_and_a_text_and_names_what_it_does_not_know():
    story = "add a x 1\nadd b y 1\nmerge a b\nrem b x 2\nmerge b a"
    assert len(shrink("lww_element_set", "broken", story, ["a", "b"])) == 4
    with pytest.raises(ScheduleError, match="brokn"):
        shrink("lww_element_set", ["brokn"], story, ["a", "b"])


def test_what_can_only_go_after_an_earlier_event_went():
    story = "add ana tea 3; rem ana tea 4; merge cem ana; merge ana cem; add ana milk 5".replace("; ", "\n")
    events, _ = read_schedule(story, PEOPLE, FAMILIES["lww_element_set"].events)
    assert shrink("lww_element_set", ["attempt"], events, PEOPLE) == [*events[:2], events[3]]


@pytest.mark.everyday
def test_what_two_people_can_do_is_told_of_two():
    first = type("First", (MV.__base__,), {"seen": lambda self: self.siblings[-1][1] if self.siblings else {}})
    found = seek("mv_register", first, PEOPLE, ["x", "y", "z"])
    assert len(found.schedule) == 7 and not any("cem" in event for event in found.schedule)


def test_a_longer_schedule_writes_other_values_too():
    class LosesTheSixthWrite(MV):
        def write(self, value):
            super().write(value)
            if self.siblings[0][1][self.me] > 5:
                self.siblings = []

    found = seek("mv_register", LosesTheSixthWrite, elements=["x", "y"])
    assert [event[2] for event in found.schedule] == ["x", "y", "x2", "y2", "x3", "y3"]


@pytest.mark.parametrize("family", FAMILIES)
def test_long_stories_can_happen_differ_and_are_the_same_in_every_run(family):
    kind = FAMILIES[family]
    told = [list(islice(random_schedules(kind, list("dbac"), ["x", "y"]), 4)) for _ in range(2)]
    assert told[0] == told[1] and len(set(map(str, told[0]))) == 4
    traces = [Trace(family, "fixed", story, list("dbac")) for story in told[0]]
    happened = [(trace, k, event) for trace in traces for k, event in enumerate(trace.schedule)]
    assert {*map(len, traces)} == {20} and {event[0] for *_, event in happened} >= {*kind.events} - {"depart"}
    timed = "timestamp" in kind.events.get(
        "rem", ()
    )  # there removes may come first, and times can be equal and go back
    assert not timed or {k + 1 - event[-1] for _, k, event in happened if event[0] != "merge"} > {0, 1}
    unseen = [
        event for trace, k, event in happened if event[0] == "rem" and not kind.shows(trace.view(k, event[1]), event[2])
    ]
    assert timed == bool(unseen)


class Deep(OR):
    """Does what it should until a replica makes its ninth add, which only random schedules reach."""

    right_adds = 8

    def add(self, element):
        super().add(element)
        if self.count > self.right_adds:
            self.go_wrong()


class LosesTheNinth(Deep):
    def go_wrong(self):
        self.live.clear()


class LosesTheSixth(LosesTheNinth):
    right_adds = 5


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("family", "version", "steps", "replicas", "said"),
    [
        ("or_set", "broken", 4, 2, "after 4 steps"),
        ("or_set", LosesTheNinth, 9, 2, "random … after 9 steps"),
        slow("tombstone_gc", "attempt", 5, 2, "after 5 steps"),
        ("or_set", "fixed", 0, 2, "5 steps … longer random"),
    ],
)
def test_whatever_breaks_a_version_is_sought_in_three_ways(family, version, steps, replicas, said):
    found = seek(family, version, elements=["x"])
    assert (len(found.schedule or ()), len(found.replicas)) == (steps, replicas)
    assert says(found.summary()[0], said) and bool(found.how) == bool(found.schedule) == bool(found.result)
    assert (found.how == SHORTEST) == (version == "broken"), "only there it is the shortest"


@pytest.mark.everyday
def test_every_part_of_a_search_is_counted(few_runs):
    found = seek("or_set", "fixed", ["a", "b"], ["x"])
    parts = [("shows", 5), ("shows", 7), ("own", 7)]
    in_hunts = sum(hunt("or_set", "fixed", law, elements=["x"], max_events=most).tried for law, most in parts)
    at_random = int(re.search(r"(\d+) longer random", found.note)[1])
    assert in_hunts + at_random <= found.tried < in_hunts + 2 * at_random


def test_a_longer_schedule_of_two_is_sought_before_random_ones():
    found = seek("or_set", LosesTheSixth, PEOPLE, ["x"])
    assert [event[:2] for event in found.schedule] == [("add", "ana")] * 6
    assert (found.replicas, found.how == SHORTEST) == (tuple(PEOPLE[:2]), False)
    parts = {"replicas": PEOPLE}, {"replicas": PEOPLE[:2], "max_events": 6}
    assert found.tried == sum(hunt("or_set", LosesTheSixth, elements=["x"], **part).tried for part in parts)


@pytest.mark.slow
def test_what_lies_too_deep_for_a_hunt_ends_in_a_sentence_too(short_limits, short_hunts):
    found = seek("or_set", type("Raises", (Deep,), {"go_wrong": lambda self: 1 / 0}), elements=["x"])
    assert len(found.schedule) == 9 and "ZeroDivisionError: division by zero, in line" in found.error
    tags = {"tag": lambda self, replica, element, counter: (replica, counter, 1 / (9 - counter))}
    assert "ZeroDivisionError" in seek("or_set", type("Tags", (OR.__base__,), tags), elements=["x"]).error
    found = seek(
        "or_set", type("Sleeps", (Deep,), {"go_wrong": lambda self: time.sleep(99)}), elements=["x"], seconds=0.2
    )
    assert found.schedule[-1][0] == "add" and says(found.error, "infinite loop")
    calls = count()
    at_first = type("AtFirst", (Deep,), {"go_wrong": lambda self: next(calls) < 10 and self.live.clear()})
    with pytest.raises(ScheduleError, match="AtFirst"):
        seek("or_set", at_first, elements=["x"])


@pytest.mark.slow
def test_a_loop_ends_and_says_only_what_was_tried(short_limits):
    class Loops(OR):
        def rem(self, element):
            while True:
                pass

    found = str(seek("or_set", Loops, seconds=0.2))
    assert says(found, "a adds x; a removes x. … time limit")
    found = str(hunt("or_set", type("Stands", (OR,), {"merge": Loops.rem}), seconds=0.2))
    assert says(found, "a adds x; b merges a's copy. … time limit")


@pytest.mark.slow
def test_a_slow_class_is_not_taken_for_a_loop():
    class Slow(OR):
        def merge(self, source):
            time.sleep(0.05)
            super().merge(source)

    found = hunt("or_set", Slow, seconds=0.3)
    assert says(found.error, "time limit … slow") and found.tried > 0
    assert hunt("or_set", Slow, max_events=None, seconds=0.3).error == ""


@pytest.mark.slow
def test_without_a_greatest_length_a_hunt_goes_on_until_its_time_ends():
    told = []
    found = hunt(
        "mv_register", "fixed", max_events=None, seconds=0.5, progress=lambda a, b, c, d: told.append((a, b, c, d))
    )
    assert (found.schedule, found.error) == (None, "") and found.most > 2
    assert says(found.note, f"{found.tried:,} … 2 replicas … 2 elements")
    assert found.tried >= hunt("mv_register", "fixed", max_events=found.most).tried
    lengths, tries = [now[0] for now in told], [now[3] for now in told]
    assert lengths == sorted(lengths) and tries == sorted(tries)
    assert lengths[-1] in (found.most, found.most + 1)  # the time can also end between two lengths
    assert len(hunt("or_set", LosesTheSixth, elements=["x"], max_events=None).schedule) == 6


@pytest.mark.everyday
def test_a_hunt_without_a_greatest_length_ends_in_another_thread_too():
    with ThreadPoolExecutor(1) as pool:
        found = pool.submit(hunt, "or_set", "fixed", max_events=None, seconds=0.5).result(timeout=60)
    assert found.most > 0 and found.error == ""


def test_a_hunt_ends_where_nothing_new_can_happen():
    found = hunt("tombstone_gc", "fixed", replicas=["a"], elements=["x"], max_events=None)
    assert says(found.note, "1 replica and 1 element … no new state") and found.most < 10


def test_a_hunt_stops_before_the_memory_is_full(limit_memory):
    limit_memory(10**5)
    found = hunt("or_set", "fixed", max_events=None)
    assert 0 < found.most < 5 and says(found.note, "memory") and found.error == ""
    assert says(hunt("or_set", "fixed").error, "memory")


@pytest.mark.slow
def test_a_hunt_with_a_greatest_length_keeps_its_time_limit_in_another_thread():
    with ThreadPoolExecutor(1) as pool:
        finished = pool.submit(hunt, "or_set", "fixed", max_events=2).result(timeout=60)
        stopped = pool.submit(hunt, "or_set", "fixed", max_events=20, seconds=0.2).result(timeout=60)
    assert (finished.most, finished.error) == (2, "") and "no new state" not in finished.note
    assert stopped.schedule is None and says(stopped.error, "time limit")


@pytest.mark.slow
def test_a_hunt_without_a_greatest_length_may_take_longer_than_a_second():
    calls = count()

    def wait_once(*_):
        if next(calls) == 0:
            time.sleep(1.1)

    assert len(hunt("or_set", "broken", elements=["x"], max_events=None, progress=wait_once).schedule) == 4


def test_a_hunt_that_stopped_does_not_say_what_it_tried_as_if_it_had_ended(limit_memory):
    limit_memory(10**4)
    assert "Tried with" not in hunt("or_set", "fixed").note


def test_a_data_type_without_elements_counts_only_its_replicas():
    counts = type("Counts", (OR,), {"count_one": lambda self: self.add("x")})
    versions = dict.fromkeys(["broken", "fixed"], type("Fixed", (counts,), {}))
    events = grammar("count_one: replica; merge: source, destination")
    note = hunt(Family("Counter", events, "tag", versions, lambda *_: ()), "fixed", max_events=2).note
    assert "2 replicas" in note and "element" not in note


def test_random_schedules_stay_the_same_because_homework_earns_points_for_them():
    first = next(random_schedules(FAMILIES["or_set"], ["a", "b"], ["x", "y"]))
    assert zlib.crc32(repr(first).encode()) == 2189697669


def test_a_change_that_is_sent_may_be_anything():
    class SendsTuples(DELTA):
        def add(self, element):
            return (super().add(element),)

        def rem(self, element):
            return (super().rem(element),)

        def delta(self, change):
            return super().delta(change[0] if isinstance(change, tuple) else change)

    assert hunt("causal_context", SendsTuples, elements=["x"], max_events=2).schedule is None


@pytest.mark.slow
def test_a_long_story_is_told_of_those_who_were_named(small_search):
    assert seek("or_set", LosesTheNinth, ["ana"], ["x"]).replicas == ("ana",)
    right = type("Right", (OR,), {})
    assert says(seek("or_set", right, ["ana"], ["x"]).note, "longer random … 1 replica")


def test_a_member_called_printer_is_not_taken_for_an_observer_in_random_schedules():
    replicas = "printer", "b", "c"
    for schedule in islice(random_schedules(FAMILIES["tombstone_gc"], replicas, ["x", "y"]), 50):
        assert not Trace("tombstone_gc", "fixed", schedule, replicas).fails()

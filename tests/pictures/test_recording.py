"""A recording behaves like plain objects, and its pictures show only what these did."""

import copy
import pickle
from dataclasses import dataclass, field
from itertools import count
from random import Random
from uuid import uuid4

import pytest

from crdtviz import (
    FAMILIES,
    Player,
    Recording,
    ScheduleError,
    ScheduleWarning,
    Trace,
    Walkthrough,
    draw_merge_graph,
    merge_graph,
    timeline,
)
from crdtviz.models import DeltaBroken, DeltaFixed, GcFixed, MvFixed, OrBroken, OrFixed
from crdtviz.pictures import recording
from tests import says
from tests.meaning import History, possible
from tests.pictures.examples import shared_milk

NAMES = ["ana", "ben", "cleo"]
PICTURES = {  # each returns what it shows
    "timeline": lambda run: timeline(run).get_label(),
    "draw_merge_graph": lambda run: draw_merge_graph(run).get_label(),
    "merge_graph": lambda run: list(merge_graph(run, nodes="states").edges(data=True)),
    "Player": lambda story: Player(story, graph=True, code=True).html(),
    "Walkthrough": lambda story: Walkthrough(story).player.html(),
    "last line": lambda story: story._repr_mimebundle_(),
}


def lost_delta():
    story = Recording("causal_context", DeltaBroken, ["ana", "ben"])
    ana, ben = story.replicas
    ana.add("pills")
    ben.merge(ana.add("food"))
    ana.merge(ben)
    return story


class Student:
    """Somebody who carries out events as calls, and keeps all deltas and earlier states."""

    def __init__(self, replicas):
        self.replicas = dict(zip(NAMES, replicas))
        self.deltas = {name: [] for name in NAMES}
        self.states = []

    def do(self, kind, name, *rest):
        replicas = self.replicas
        self.states.append(copy.deepcopy(replicas))
        if kind == "deliver":
            replicas[rest[0]].merge(self.states[rest[1]][name])
        elif kind == "delta":
            replicas[rest[0]].merge(self.deltas[name][rest[1] - 1])
        elif kind in ("merge", "ack"):
            getattr(replicas[rest[0]], kind)(replicas[name])
        elif kind == "observe":
            replicas[rest[0]].observe(name)
        elif kind == "depart":
            for replica in replicas.values():
                replica.depart(name)
        else:
            self.deltas[name].append(getattr(replicas[name], kind)(*rest))


def random_event(history, random):
    """Choose a kind of event, and then one of that kind that can come next."""
    events = list(possible(history, ["x", "y", "z"], times=(0, 1, 2)))
    for kind, *parties in list(events):
        if kind == "merge":
            events.append(("deliver", *parties, random.randint(0, len(history.past))))
    kind = random.choice(sorted({event[0] for event in events}))
    return random.choice([event for event in events if event[0] == kind])


@pytest.mark.everyday
@pytest.mark.parametrize("version", ["broken", "attempt", "fixed"])
@pytest.mark.parametrize("name", FAMILIES)
def test_plain_and_recorded_replicas_have_the_drawn_views_after_every_random_call(name, version):
    family = FAMILIES[name]
    tried = set()
    for seed in range(10):
        random, history = Random(seed), History(name, NAMES)
        story = Recording(name, version, NAMES)
        plain = Student(family.versions[version](me, NAMES) for me in NAMES)
        recorded = Student(story.replicas)
        events = []
        views = {plain: [], recorded: []}
        for _ in range(15):
            event = random_event(history, random)
            history.do(event)
            events.append(event)
            tried.add(event[0])
            for student, seen in views.items():
                student.do(*event)
                seen.append([family.view(replica) for replica in student.replicas.values()])
        (drawn,) = Player(story).traces
        assert story.schedule == drawn.schedule == events
        assert views[plain] == views[recorded] == [drawn.views(k + 1) for k in range(len(events))]
    assert tried == {*family.events, "deliver"}


# Pictures


@pytest.mark.parametrize("picture", ["timeline", "draw_merge_graph", "merge_graph"])
def test_a_recording_is_drawn_like_the_trace_of_its_schedule(picture):
    steps = "add ana pills; add ana food; delta ana ben 2; ben -> ana"
    assert PICTURES[picture](lost_delta()) == PICTURES[picture](Trace("causal_context", DeltaBroken, steps))


def test_a_player_shows_the_recorded_version_unless_others_are_named():
    story = lost_delta()
    assert Player(story).html() == Player("causal_context", story.schedule, versions=DeltaBroken).html()
    assert story._repr_mimebundle_()["text/plain"] == str(Player(story))
    assert [trace.fails() for trace in Player(story, versions=["broken", "fixed"]).traces] == [True, False]


@pytest.mark.parametrize("picture", [Player, Walkthrough])
def test_versions_in_the_place_of_the_schedule_are_not_ignored(picture):
    with pytest.raises(ScheduleError, match="versions="):
        picture(lost_delta(), ["broken", "fixed"])


def test_a_walkthrough_has_the_three_versions_and_the_students_own_also_after_an_edit():
    def fixed(self, replica, element, counter):  # a name that one of ours has too
        return 0

    assert Walkthrough(shared_milk(OrBroken)).player.versions == ["broken", "attempt", "fixed"]
    walkthrough = Walkthrough(shared_milk(fixed))
    assert [trace.view(4, "ben") for trace in walkthrough.player.traces] == [[], ["eggs"], ["eggs"], []]
    walkthrough.steps.value += "; ben -> ana"
    assert [trace.view(5, "ana") for trace in walkthrough.player.traces] == [[], ["eggs"], ["eggs"], []]
    assert "return 0" in walkthrough.player.html()


@pytest.mark.parametrize("picture", PICTURES)
def test_a_recording_can_be_drawn_before_its_first_step_and_then_go_on(picture):
    story = Recording("or_set", "fixed", NAMES)
    empty = PICTURES[picture](story)
    story.replicas[0].add("milk")
    assert PICTURES[picture](story) != empty


def test_the_alt_text_has_what_the_timeline_shows():
    data, metadata = timeline(lost_delta())._repr_mimebundle_()
    assert data["image/png"] and metadata["image/png"]["alt"] == data["text/plain"]
    _, first, _, third, fourth = data["text/plain"].splitlines()
    assert says(first, "ana adds pills … ben … lost")
    assert says(third, "ben shows food … fault") and says(fourth, "ana shows food … wrong")


# Calls


def test_named_arguments_and_the_method_delta_are_recorded():
    story = Recording("causal_context", "fixed", NAMES)
    ana, ben, cleo = story.replicas
    change = ana.add(element="x")
    ben.delta(change)
    cleo.merge(source=change)
    assert story.schedule == [("add", "ana", "x"), ("delta", "ana", "ben", 1), ("delta", "ana", "cleo", 1)]


def test_one_call_of_depart_tells_all_replicas():
    story = Recording("tombstone_gc", "fixed", NAMES)
    story.replicas[0].depart("cleo")
    assert [replica.departed for replica in story.replicas] == [{"cleo"}] * 3


def test_a_copy_that_a_wrong_merge_has_changed_can_arrive_again():
    story = Recording("lww_element_set", "attempt", ["ana", "ben"])
    ana, ben = story.replicas
    late = copy.deepcopy(ana)
    ben.rem("milk", 1)
    ben.merge(late)
    ben.merge(late)
    assert late.removes and story.replay().schedule[1:] == [("deliver", "ana", "ben", 0)] * 2


@pytest.mark.parametrize(
    ("family", "call", "message"),
    [
        ("or_set", "ana.add(1)", "element … string"),
        ("tombstone_gc", "ana.ack(ana)", "same"),
        ("or_set", "ana.merge('ben')", "replicas … deepcopy"),
        ("or_set", "ana.merge(stranger)", "this recording"),
        ("or_set", "ana.merge(copy.copy(ben))", "deepcopy"),
        ("or_set", "old = copy.deepcopy(ben); old.add('x'); ana.merge(old)", "changed"),
        ("lww_element_set", "ana.add('x', 1.5)", "integer"),
        ("lww_element_set", "ana.add('x')", "add(element, time)"),
        ("causal_context", "ana.merge(stranger.add('x'))", "this recording … delta"),
        ("causal_context", "ana.delta(ben)", "only a delta"),
        ("causal_context", "ana.delta(copy.deepcopy(ben))", "only merge … a delta"),
        ("tombstone_gc", "ana.rem('tom')", "does not see tom"),
        ("tombstone_gc", "ana.ack(copy.deepcopy(ben))", "only merge … replicas"),
        ("tombstone_gc", "ana.ack('ben')", '"ben" … objects'),
        ("tombstone_gc", "ana.merge(None)", "None … deepcopy"),
        ("tombstone_gc", "ana.depart(ben)", 'name … "ben"'),
        ("tombstone_gc", "ana.depart('dora')", "unknown replica"),
        ("tombstone_gc", "ana.observe('ben')", "member"),
        ("text", "ana.insert(3, 'x')", "position"),
        ("text", "ana.insert(0, 'word')", "one letter"),
    ],
)
def test_a_call_that_cannot_be_a_step_is_refused_and_changes_nothing(family, call, message):
    story = Recording(family, "fixed", ["ana", "ben"])
    ana, ben = story.replicas
    _, stranger = Recording(family, "fixed", ["ana", "ben"]).replicas
    before = repr(story.replicas)
    with pytest.raises(ScheduleError) as error:
        exec(call, {"ana": ana, "ben": ben, "stranger": stranger, "copy": copy})
    assert says(str(error.value), f"ana … step 1 … {message}")
    assert repr(story.replicas) == before
    ben.merge(ana)
    assert story.replay().schedule == [("merge", "ana", "ben")]


@pytest.mark.parametrize("family", ["or_set", "causal_context", "tombstone_gc"])
def test_a_replica_can_merge_its_own_data_if_that_changes_nothing(family):
    story = Recording(family, "fixed", ["ana", "ben"])
    ana, ben = story.replicas
    delta = ana.add("x")
    old = copy.deepcopy(ana)
    ana.rem("x")
    for own in filter(None, [ana, old, delta]):
        ana.merge(own)
    ben.merge(old)
    assert story.replay().schedule == [("add", "ana", "x"), ("rem", "ana", "x"), ("deliver", "ana", "ben", 1)]


def test_a_merge_of_own_data_that_would_change_a_replica_is_refused_with_that_change():
    (ana,) = Recording("counter", "attempt", ["ana"]).replicas
    ana.increment()
    old = copy.deepcopy(ana)
    ana.decrement()
    with pytest.raises(ScheduleError) as error:
        ana.merge(old)
    assert says(str(error.value), "step 3 … up … ana: 0 … ana: 1")
    assert ana.view() == 0


def test_a_refused_remove_of_an_element_that_came_back_speaks_of_the_fixed_version():
    class Forgets(GcFixed):
        def merge(self, source):
            self.tombstones.clear()
            super().merge(source)

    door, laptop = Recording("tombstone_gc", Forgets, ["door", "laptop"]).replicas
    door.add("tom")
    laptop.merge(door)
    laptop.rem("tom")
    laptop.merge(door)
    assert laptop.view() == ["tom"]
    with pytest.raises(ScheduleError, match="in the fixed version"):
        laptop.rem("tom")


def test_a_joined_delta_is_not_drawn_as_its_first_part():
    ana, ben, _ = Recording("causal_context", "fixed", NAMES).replicas
    first = ana.add("x")
    first.merge(ana.add("y"))
    with pytest.raises(ScheduleError, match="one at a time"):
        ben.merge(first)
    assert ben.view() == []


def test_a_recording_is_no_longer_than_a_schedule(monkeypatch):
    monkeypatch.setattr(recording, "EVENTS", 3)
    (ana,) = Recording("counter", "fixed", ["ana"]).replicas
    with pytest.raises(ScheduleError, match="limit"):
        for _ in range(4):
            ana.increment()
    assert ana.view() == 3


@pytest.mark.parametrize("copier", [copy.copy, copy.deepcopy, lambda held: pickle.loads(pickle.dumps(held))])
def test_a_copy_or_a_pickle_is_a_plain_object(copier):
    story = lost_delta()
    ana, _ = story.replicas
    other = copier(ana)
    assert isinstance(ana, DeltaBroken) and type(other) is DeltaBroken and repr(other) == repr(ana)
    other.add("water")
    assert len(story.schedule) == 4


# Classes of one's own


class Operations:
    def apply(self, operation):
        pass


@pytest.mark.parametrize(
    ("version", "names", "message"),
    [(Operations, NAMES, "operation-based"), (MvFixed, NAMES, "lacks methods"), ("fixed", set(NAMES), "list")],
)
def test_what_cannot_be_recorded_is_refused_at_the_start(version, names, message):
    with pytest.raises(ScheduleError, match=message):
        Recording("or_set", version, names)


@dataclass(frozen=True, slots=True)
class TwoPhase:
    me: str
    members: tuple
    added: set = field(default_factory=set)
    removed: set = field(default_factory=set)

    def add(self, element, loudly=False):
        self.added.add(element)

    def rem(self, element):
        self.removed.add(element)

    def merge(self, source):
        print("merging")
        for element in source.added:
            self.add(element)
        self.removed.update(source.removed)

    def view(self):
        return self.added - self.removed


def test_a_recorded_dataclass_compares_like_a_plain_one():
    @dataclass(order=True, unsafe_hash=True)
    class Tally:
        me: str
        members: tuple
        total: int = 0

        def increment(self):
            self.total += 1

        def view(self):
            return self.total

    story = Recording("counter", Tally, ["ana", "ben"])
    ana, ben = story.replicas
    twin, _ = Recording("counter", Tally, ["ana", "ben"]).replicas
    old = copy.deepcopy(ana)
    assert ana == old == ana == twin and hash(ana) == hash(old)
    ana.increment()
    assert old < ana != old and ana != ben and ana != 1
    assert story.schedule == [("increment", "ana")]


def random_tag(self, replica, element, counter):
    print("tagging")
    return uuid4().hex


@pytest.mark.parametrize("version", [TwoPhase, random_tag])
def test_own_code_prints_when_it_is_called_but_not_when_it_is_drawn(version, capsys):
    story = shared_milk(version)
    assert capsys.readouterr().out and len(story.schedule) == 4
    for picture in PICTURES.values():
        assert picture(story)
    assert capsys.readouterr().out == ""


def test_an_argument_that_the_step_would_lose_is_refused():
    ana, _ = shared_milk(TwoPhase).replicas
    with pytest.raises(ScheduleError, match=r"add\(element\)"):
        ana.add("tea", loudly=True)


def test_a_delta_is_refused_if_the_class_lacks_the_method_that_a_replay_calls():
    class OnlyMerge(TwoPhase):
        def add(self, element):
            return TwoPhase(self.me, (), {element})

    ana, ben, _ = Recording("causal_context", OnlyMerge, NAMES).replicas
    with pytest.raises(ScheduleError, match="method delta"):
        ben.merge(ana.add("x"))


def test_calls_in_init_and_on_other_objects_of_the_class_are_no_steps():
    class Stocked(OrFixed):
        def __init__(self, me, members):
            super().__init__(me, members)
            self.add("salt")

    story = Recording("or_set", Stocked, NAMES)
    other = type(story.replicas[0])("dora", NAMES)
    assert story.schedule == [] and story.replay().view(0, "ana") == other.view() == ["salt"]


def test_a_call_in_which_the_class_fails_is_no_step():
    class Picky(DeltaFixed):
        def rem(self, element):
            raise KeyError(element)

    story = Recording("causal_context", Picky, NAMES)
    ana, ben, _ = story.replicas
    with pytest.raises(KeyError):
        ana.rem("x")
    ben.merge(ana.add("x"))
    assert story.replay().schedule == [("add", "ana", "x"), ("delta", "ana", "ben", 1)]


@pytest.mark.parametrize("picture", PICTURES)
def test_a_field_that_was_set_after_the_last_step_is_noticed(picture):
    story = shared_milk("fixed")
    story.replicas[1].live.clear()
    with pytest.raises(ScheduleError) as error:
        PICTURES[picture](story)
    assert says(str(error.value), "step 4 … ben … nothing … eggs … field")


class Plain:
    def __init__(self, me, members):
        self.items = set()

    def add(self, element):
        self.items.add(element)

    def remove(self, element):
        self.items.discard(element)

    rem = remove

    def merge(self, source):
        self.items |= source.items

    def view(self):
        return self.items


@pytest.mark.parametrize("change", ["a.remove('x')", "a.items.clear()", "b.items = set(); b.merge(a)"])
def test_a_change_between_two_steps_is_noticed_although_the_next_step_undoes_it(change):
    story = Recording("or_set", Plain, ["a", "b"])
    a, b = story.replicas
    a.add("x")
    b.merge(a)
    exec(change, {"a": a, "b": b})
    a.merge(b)
    with pytest.raises(ScheduleError) as error:
        Player(story)
    assert says(str(error.value), "step 2 … nothing … x … add, rem and merge")


@pytest.mark.parametrize("picture", PICTURES)
def test_a_picture_warns_if_its_tags_are_not_those_of_the_replicas(picture):
    story = Recording("or_set", "broken", ["ana", "ben"])
    ana, ben = story.replicas
    ben.count = 100
    ana.add("x")
    ben.add("y")
    with pytest.warns(ScheduleWarning, match="replay.* ben"):
        PICTURES[picture](story)


def test_other_data_is_also_noticed_late_in_a_long_story():
    story = Recording("counter", "fixed", ["ana", "ben"])
    ana, _ = story.replicas
    for _ in range(40):
        ana.increment()
    ana.down["ben"] = 0
    with pytest.warns(ScheduleWarning, match="ana after step 40"):
        story.replay()


def test_a_tombstone_that_was_dropped_by_hand_is_not_drawn():
    story = Recording("tombstone_gc", "fixed", ["door"])
    (door,) = story.replicas
    door.add("tom")
    door.rem("tom")
    door.tombstones.clear()
    with pytest.raises(ScheduleError, match="step 2"):
        timeline(story)


def test_shared_data_is_noticed_even_if_the_last_views_are_the_same():
    class Shares(OrFixed):
        def merge(self, source):
            self.live = source.live

    story = Recording("or_set", Shares, ["ana", "ben"])
    ana, ben = story.replicas
    ben.merge(ana)
    ana.add("milk")
    ben.merge(ana)
    with pytest.raises(ScheduleError) as error:
        timeline(story)
    assert says(str(error.value), "step 2 … ben … milk … share")


def test_a_player_shows_the_replay_that_was_compared_and_not_another_run():
    calls = count(1)

    def tag(self, replica, element, counter):
        return min(next(calls), 4)  # unique only in the recording and its first replay

    assert Player(shared_milk(tag)).traces[0].view(4, "ben") == ["eggs"]

"""Runs: what everybody shows and should show, why it is wrong, and what cannot happen."""

import tracemalloc

import pytest

from crdtviz import Trace, shrink
from crdtviz.base.errors import ScheduleError
from crdtviz.models.variants import PlainSet
from crdtviz.runs.possible import first_schedule, following, ticks
from crdtviz.types import FAMILIES
from crdtviz.types.displays import ITEMS
from crdtviz.types.roles import outside
from tests import says
from tests.cases import slow_except
from tests.runs.random_schedules import NAMES, at_random


@pytest.mark.parametrize("family", slow_except(FAMILIES, "or_set"))
def test_every_wrong_view_has_a_cause_and_the_fixed_version_no_alarm(family):
    wrong = 0
    for seed in range(120):
        schedule = list(at_random(family, 14, seed))
        for version in FAMILIES[family].versions:
            trace = Trace(family, version, schedule, NAMES)
            for k in range(len(trace) + 1):
                causes = trace.why(k)
                assert bool(causes) == bool(trace.wrong(k)), (version, schedule[:k])
                assert all(1 <= at <= k and text for at, text in causes.items())
                wrong += len(trace.wrong(k))
                if version == "fixed":
                    assert not causes and not trace.violations[k]
    assert wrong > 5, "too few wrong views to say anything"


@pytest.mark.parametrize(
    ("family", "version", "schedule", "causes"),
    [
        (
            "lww_element_set",
            "broken",
            "add ana milk 1\nmerge ana ben\nrem ben milk 2\nmerge ben ana",
            {4: "ana's merge ignores that milk was removed"},
        ),
        (
            "lww_element_set",
            "attempt",
            "add ana eggs 1\nrem ben eggs 2\nmerge ana ben\nmerge ben ana\nadd ben tea 1\nrem ana tea 2\nmerge ben ana",
            {7: "ana's merge writes the removal of tea into ben's copy"},
        ),
        (
            "tombstone_gc",
            "broken",
            "add ana lamp\nmerge ana ben\nrem ana lamp\npurge ana\nmerge ben ana",
            {4: "ana purges the tombstone of lamp … ben"},
        ),
    ],
)
def test_causes_in_words(family, version, schedule, causes):
    trace = Trace(family, version, schedule, ["ana", "ben"])
    why = trace.why(len(trace))
    assert why.keys() == causes.keys() and all(says(why[at], causes[at]) for at in causes)


LWW, OR, MV, DELTA, GC, *_ = FAMILIES.values()
Overwrites = type("Overwrites", (LWW.base,), {"merge": lambda self, source: vars(self).update(vars(source))})
TagsAlike = type("TagsAlike", (OR.base,), {"tag": lambda *_: 0})
CountsItems = type("CountsItems", (OR.base,), {"tag": lambda self, *_: len(self.live)})
SeesNothing = type("SeesNothing", (MV.base,), {"seen": lambda self: {}})
CountsForOthers = type(
    "CountsForOthers", (MV.base,), {"seen": lambda self: {n: max(s.values()) for _, s in self.siblings for n in s}}
)
MakesUpNames = type("MakesUpNames", (MV.base,), {"seen": lambda self: {"nobody": 1}})
CountsOneMore = type(
    "CountsOneMore",
    (MV.base,),
    {"seen": lambda self: {name: count + (name != self.me) for name, count in MV.fixed.seen(self).items()}},
)
NamesB = type("NamesB", (MV.base,), {"seen": lambda self: {"b": 1} if self.siblings else {}})


def forgets(when):
    """A merge that keeps no addition that a removal overrules."""

    def merge(self, source):
        LWW.fixed.merge(self, source)
        self.adds = {name: time for name, time in self.adds.items() if not when(self.removes.get(name, -1), time)}

    return type("Forgets", (LWW.base,), {"merge": merge})


def empties(self, source):
    """A merge that moves what its source has."""
    LWW.fixed.merge(self, source)
    source.adds = {}


Empties = type("Empties", (LWW.base,), {"merge": empties})
KeepsAll = type("KeepsAll", (GC.base,), {"acknowledgers": lambda self, *sets: set(), "purge": lambda self: None})
CountsBack = type("CountsBack", (MV.base,), {"seen": lambda self: {} if self.siblings else {self.me: 1}})
ForgetsItsOwn = type("ForgetsItsOwn", (MV.base,), {"seen": lambda self: self.siblings[-1][1] if self.siblings else {}})
AbsorbsTheFirst = type("AbsorbsTheFirst", (DELTA.base,), {"absorbs": lambda self, counter, known: known is None})


@pytest.mark.parametrize(
    ("family", "version", "schedule", "said"),
    [
        (LWW, "broken", "rem b 'x' 0\nmerge b a", ["a's merge ignores that x was removed"]),
        (LWW, Overwrites, "add a x 0\nmerge b a", ["a's merge forgets that x was added"]),
        (LWW, forgets(int.__gt__), "add a x 4\nrem a x 5\nmerge a b", []),
        (LWW, forgets(int.__ge__), "add a x 5\nrem a x 5\nmerge a b", ["b's merge ignores that x was added"]),
        (LWW, Empties, "add a x 1\nmerge a b", ["erases the add of x from a"]),
        (OR, "broken", "add a x\nmerge a b\nrem a x\nadd b y", ["b's y … tag 1 … removed", "tag 1 … x"]),
        (OR, "broken", "add a x\nadd b y", ["b's y … tag 1 … a's x"]),
        (OR, "attempt", "add d x\nadd b x\nadd a x\nadd c x", ["c's x … tag (x, 1) … earlier add of x"]),
        (OR, TagsAlike, "add a x\nadd a x", ["a's x … tag 0 … another x"]),
        (OR, CountsItems, "add a x\nrem a x\nadd a x", ["a's x … tag 0 … removed"]),
        (
            GC,
            "broken",
            "\n".join([f"{kind} e {name}" for kind in ("add", "rem") for name in "zxwy"] + ["purge e"]),
            [f"e purges the tombstone of {name} … a, b, c and d" for name in "wxyz"],
        ),
        (
            GC,
            "attempt",
            "observe printer e\nadd e x\nrem e x\ndepart a\ndepart b\ndepart c\nmerge e d\nack d e\npurge e",
            ["e keeps the tombstone of x … waits for printer … not a member"],
        ),
        (
            GC,
            "attempt",
            "observe printer e\nack a e\nadd e x\nrem e x\ndepart a\ndepart b\ndepart c\ndepart d\npurge e",
            ["e keeps the tombstone of x … waits for a and printer … not members"],
        ),
        (
            GC,
            KeepsAll,
            "add e x\nrem e x\ndepart a\ndepart b\ndepart c\nmerge e d\nack d e\npurge e",
            ["e keeps the tombstone of x … d acknowledged"],
        ),
        (
            GC,
            KeepsAll,
            "add e x\nrem e x\ndepart a\ndepart b\ndepart c\ndepart d\npurge e",
            ["e keeps the tombstone of x … nobody else"],
        ),
        (
            MV,
            CountsBack,
            "write a x\nwrite a y",
            ["the version vector of x covers that of y", "y does not record that a saw x"],
        ),
        (
            MV,
            "attempt",
            "write a x\nwrite b y\nmerge a c\nmerge b c\nwrite c z",
            ["z does not record that c saw x and y"] * 2,
        ),
        (
            MV,
            SeesNothing,
            "write a x\nmerge a b\nwrite a y",
            ["y gets the same version vector as x"],
        ),
        (
            MV,
            CountsForOthers,
            "write a x\nmerge a b\nwrite b y\nwrite b z\nwrite b w",
            ["w … b saw a's write number 2 … not exist"],
        ),
        (
            MV,
            ForgetsItsOwn,
            "write a x\nwrite b y\nmerge b a\nwrite a z",
            ["z gets number 1 … earlier write by a"],
        ),
        (MV, MakesUpNames, "write a x", ["x … nobody's write number 1"]),
        (MV, NamesB, "write a x\nmerge a b\nwrite a y", ["y gets number 1", "b's write number 1"]),
        (
            MV,
            CountsOneMore,
            "write a x\nmerge a b\nwrite a y\nwrite b z",
            ["z … b saw y, which never reached b"],
        ),
        (DELTA, "broken", "add a x\nadd a y\ndelta a b 2", ["b counts a's x as seen, without having received"]),
        (DELTA, "attempt", "add a x", ["a leaves … x … cloud … reuse"]),
        (DELTA, AbsorbsTheFirst, "add a x\nadd a y", ["a leaves … y … cloud … reuse"]),
        (
            DELTA,
            "attempt",
            "add d x\nadd b x\nadd a x\nadd c x\nmerge d b\nmerge b a\nmerge a c\nmerge c e",
            [f"e leaves … {name}'s x … no earlier dot" for name in "abcd"],
        ),
    ],
)
def test_what_the_last_event_did_against_the_law(family, version, schedule, said):
    found = [text for _, text in Trace(family, version, schedule, list("edbac")).violations[-1]]
    assert len(found) == len(said) and all(map(says, found, said))


def test_a_class_of_somebody_elses_has_no_law_and_no_tombstones():
    theirs = type("Theirs", (LWW.versions["broken"],), {"view": lambda self: sorted(self.adds)})
    assert not any(Trace(LWW, theirs, "add a x 1\nrem a x 2\nmerge a b", ["a", "b"]).violations)
    theirs = type("Theirs", (GC.fixed,), {"view": lambda self: [name for name in "zxwy" if name in self.live]})
    trace = Trace(GC, theirs, "add a x\nadd a z\nadd a w\nadd a y\nadd a v\nrem a v", ["a"])
    assert trace.drawn(6, "a") == ["w", "x", "y", "z"], "in order, whatever order they have"


def test_what_is_right_has_no_cause_and_the_first_event_may_be_one():
    story = "add a x 1\nadd a y 1\nmerge a b\nrem b x 2\nmerge b a\nadd b z 3"
    assert Trace(LWW, "broken", story, ["a", "b"]).why(6) == {5: "a's merge ignores that x was removed"}
    trace = Trace(DELTA, "attempt", "add a x\nadd a y\nmerge a b\nrem b x\nmerge b a", ["a", "b"])
    assert [*trace.why(5)] == [1] and says(trace.why(5)[1], "a leaves … x … cloud")


def test_what_no_law_explains_is_blamed_on_its_event():
    def invents(self, source):
        self.adds = {**source.adds, "ghost": 1}

    def loses(self, source):
        self.adds = {"ghost": 1}

    for merge, cause in ((invents, "b's merge … adds"), (loses, "b's merge ignores that x was added")):
        trace = Trace(LWW, type("Merges", (LWW.base,), {"merge": merge}), "add a x 1\nmerge a b", ["a", "b"])
        assert list(trace.why(2)) == [2] and says(trace.why(2)[2], cause)


def test_what_was_wrong_from_the_start_is_blamed_on_no_event():
    class Haunted(LWW.base):
        merge = LWW.fixed.merge

        def __init__(self, me, members):
            self.adds, self.removes = {"ghost": 1}, {}

    trace = Trace(LWW, Haunted, "add a x 1\nadd a y 2", ["a"])
    assert trace.wrong(2) and [trace.why(k) for k in range(3)] == [{}, {}, {}]


def test_of_somebody_elses_class_only_merges_that_change_their_source_are_named():
    class Pushes(OR.fixed):
        def add(self, element):
            if element != "forgotten":
                super().add(element)

        def merge(self, source):
            super().merge(source)
            source.live = set(self.live)

        def view(self):  # with its own `add` and `view`, it may keep its data anywhere
            return super().view()

    story = "add b x\nadd a y\nmerge a b\nmerge a d\nadd c z\nmerge b c\nadd d forgotten\nmerge a b"
    trace = Trace(OR, Pushes, story, list("dbac"))
    assert trace.why(5) == {3: "b's merge changes a"}
    assert trace.why(8) == {3: "b's merge changes a", 6: "c's merge changes b"}
    assert Trace(OR, Pushes, "add a x\nmerge a b", ["a", "b"]).why(2) == {}, "a has the same as before"


def test_who_knows_the_same_shows_the_same_or_that_is_a_failure():
    story = "add a x 1\nmerge a b\nrem b x 2\nmerge b a"
    assert [Trace(LWW, version, story, ["a", "b"]).fails("agrees") for version in ("broken", "fixed")] == [True, False]
    other = Trace(LWW, LWW.promises["remove-wins"], "add a x 1\nrem a x 1", ["a"])
    assert other.fails() and not other.fails("agrees")


def test_all_but_one_may_leave():
    assert len(Trace(GC, "fixed", "depart d\ndepart b\ndepart a", list("dbac"))) == 3
    with pytest.raises(ScheduleError, match="event 4 .c leaves.: c is the last"):
        Trace(GC, "fixed", "depart d\ndepart b\ndepart a\ndepart c", list("dbac"))


def test_what_can_come_next():
    def events(family, names, **more):
        model = Trace(family, "fixed", [], names).worlds[0]
        return [" ".join(map(str, event)) for event in following(model, family, ["x"], times=[1], **more)]

    assert events(LWW, ["a", "b"]) == ["add a x 1", "add b x 1", "merge a b", "merge b a"]
    assert events(LWW, ["a"], blind=True) == ["add a x 1", "rem a x 1"]
    assert events(GC, ["a"]) == ["add a x", "observe printer a", "purge a"]
    assert events(GC, ["printer"]) == ["add printer x", "purge printer"], "a member is no observer"


def test_four_wrong_views_have_a_cause_each_told_in_the_order_of_events():
    merges = [f"merge e {name}" for name in "cabd"]
    schedule = "\n".join(["add e x 1", *merges, "rem e x 2", *merges])
    trace = Trace("lww_element_set", "broken", schedule, list("dbace"))
    assert trace.wrong(10) == list("dbac")
    assert list(trace.why(10).items()) == [
        (k, f"{name}'s merge ignores that x was removed") for k, name in zip(range(7, 11), "cabd")
    ]


def test_one_event_may_spoil_two_elements():
    schedule = "add a x 1\nadd a y 1\nmerge a b\nrem a x 2\nrem a y 2\nmerge a b"
    trace = Trace("lww_element_set", "broken", schedule, ["a", "b"])
    assert trace.why(6) == {6: "b's merge ignores that x was removed, and b's merge ignores that y was removed"}


@pytest.mark.parametrize(
    ("family", "schedule", "said"),
    [
        ("or_set", "add a x\nmerge a a", "event 2 (a merges a's copy): source and destination are the same"),
        ("or_set", "add a x\nmerge a z", "event 2 … unknown replica"),
        ("or_set", "add a", "event 1 … replica … element … add a milk"),
        ("or_set", "view a", 'event 1 … "view a" … "add  … "rem  … ->'),
        ("lww_element_set", "add a x soon", "event 1 (line 1): timestamp must be an integer"),
        ("causal_context", "add a x\ndelta a b 2", "event 2 (b gets a's change 2): a has not made that many"),
        ("tombstone_gc", "add a x\nadd b x", "event 2 (b adds x): x was added before"),
        ("tombstone_gc", "add a x\nrem b x", "event 2 (b removes x): b does not see x"),
        ("tombstone_gc", "depart a\nadd a x", "event 2 (a adds x): a has left"),
        ("tombstone_gc", "depart a\ndepart b", "event 2 (b leaves) … b … last"),
    ],
)
def test_what_cannot_happen_is_named_with_its_event(family, schedule, said):
    with pytest.raises(ScheduleError) as caught:
        Trace(family, "fixed", schedule, ["a", "b"])
    assert says(str(caught.value), said)


def test_a_run_knows_the_same_run_of_the_fixed_version():
    broken, fixed = (
        Trace(LWW, version, "add a x 1\nrem a x 2\nmerge a b", ["a", "b"]) for version in ("broken", "fixed")
    )
    assert broken.twin.version is fixed.version and broken.twin.views(3) == [[], []] and fixed.twin is fixed


def test_machines_share_nothing():
    class TakesTheSets(FAMILIES["or_set"].fixed):
        def merge(self, source):
            self.live, self.buried = source.live, source.buried

    trace = Trace("or_set", TakesTheSets, "add a x\nmerge a b\nadd b y", ["a", "b"])
    assert (trace.view(3, "a"), trace.view(3, "b")) == (["x"], ["x", "y"])


def test_what_a_class_raises_carries_the_schedule():
    class Stops(FAMILIES["or_set"].fixed):
        def merge(self, source):
            raise RuntimeError("no")

    with pytest.raises(RuntimeError) as caught:
        Trace("or_set", Stops, "add a x\nmerge a b\nadd b y", ["a", "b"])
    assert caught.value.schedule == (("add", "a", "x"), ("merge", "a", "b"))
    assert caught.value.__notes__ == ["The steps that led there: a adds x; b merges a's copy."]


def test_what_was_added_once_can_be_told_although_it_left_no_trace():
    """A hunt keeps its list of possible events for replicas that look alike: here, nothing may be added twice."""
    gone = Trace(GC, "fixed", "add a x\nrem a x\npurge a", ["a"]).worlds[-1]["a"]
    assert gone.view() == [] and outside(gone, GC) != outside(Trace(GC, "fixed", [], ["a"]).worlds[-1]["a"], GC)


def test_a_set_without_tombstones_forgets_what_was_removed():
    trace = Trace(GC, PlainSet, "add a x\nmerge a b\nrem b x\nmerge a b", ["a", "b"])
    assert [trace.view(k, "b") for k in (2, 3, 4)] == [["x"], [], ["x"]]


@pytest.mark.parametrize("answer", ["xy", {"x": 1}, None])
def test_a_view_is_a_list(answer):
    with pytest.raises(TypeError, match="^view returned .*return a list") as caught:
        Trace("or_set", type("Says", (FAMILIES["or_set"].fixed,), {"view": lambda self: answer}), [], ["a"])
    assert ("`return`" in str(caught.value)) == (answer is None)


def test_a_view_may_be_long_but_has_an_end():
    def shown(things):
        version = type("Shows", (OR.fixed,), {"view": lambda self: iter(range(things))})
        return Trace("or_set", version, [], ["a"]).views(0)

    assert shown(1000) == [[*range(1000)]]
    with pytest.raises(TypeError, match="return a list"):
        shown(1001)


def test_only_a_list_is_asked_to_hold_what_can_be_sorted():
    for shown, remark in ((7, False), ([[], {}], True)):
        replica = type("Theirs", (), {"view": lambda self, shown=shown: shown})()
        with pytest.raises(TypeError, match="return a list") as caught:
            ITEMS.read(replica.view())
        assert ("sorted" in str(caught.value)) == remark


def test_the_simplest_schedule_has_one_change_and_one_merge():
    schedule = first_schedule(FAMILIES["lww_element_set"], ["a", "b", "c"])
    assert schedule == [("add", "a", "x", 1), ("merge", "a", "b")]


def test_coarse_clocks_show_the_latest_time_or_the_next():
    family, merge = FAMILIES["lww_map"], ("merge", "a", "b")
    assert ticks([merge], family) == (1,)
    assert ticks([("rem", "a", "x", 5), ("rem", "b", "x", 3), merge], family) == (6, 5)


@pytest.mark.everyday
def test_a_trace_with_a_time_limit_names_the_step_that_does_not_end(forever):
    endless = type("Endless", (FAMILIES["or_set"].fixed,), {"merge": forever})
    assert Trace("or_set", endless, "add a x", ["a", "b"], seconds=30).view(1, "a") == ["x"]
    with pytest.raises(TimeoutError, match="step 2"):
        Trace("or_set", endless, "add a x\nmerge a b", ["a", "b"], seconds=0.3)


def test_an_error_of_a_class_names_the_replicas_of_its_run():
    with pytest.raises(ZeroDivisionError) as caught:
        Trace("or_set", type("Fails", (FAMILIES["or_set"].fixed,), {"add": lambda *_: 1 / 0}), "add a x", ["a", "b"])
    assert caught.value.replicas == ("a", "b")


def test_a_long_run_of_a_map_needs_about_as_much_memory_as_that_of_a_set():
    def memory(family, change):
        replicas = [f"r{number}" for number in range(10)]
        schedule = [change(f"item {time}", time) for time in range(30)]
        schedule += [("merge", "r0", name) for name in replicas[1:]] * 4
        tracemalloc.start()
        trace = Trace(family, "fixed", schedule, replicas)
        size, _ = tracemalloc.get_traced_memory()
        tracemalloc.stop()
        assert len(trace.view(len(trace), "r9")) == 30
        return size

    of_set = memory("lww_element_set", lambda item, time: ("add", "r0", item, time))
    assert memory("lww_map", lambda item, time: ("set", "r0", item, "yes", time)) < 2 * of_set


@pytest.mark.parametrize("last", ["a -> b", "a -> b from step 1"])
def test_the_start_is_not_a_merge(last):
    trace = Trace("or_set", "fixed", f"add a x; add a y; {last}")
    assert [trace.is_merge(k) for k in range(4)] == [False, False, False, True]
    assert trace.source_step(0) == 0


@pytest.mark.parametrize("seconds", ["5", [5], -1, True])
def test_a_time_limit_has_to_be_a_positive_number(seconds):
    for function in (Trace, shrink):
        with pytest.raises(ScheduleError, match="seconds"):
            function("or_set", "broken", "add a x", seconds=seconds)


@pytest.mark.filterwarnings("ignore:.*occurs nowhere else:crdtviz.ScheduleWarning")
@pytest.mark.parametrize("schedule", ["add ana x; delta ben cleo 1", "add ana x; ana -> ben; delta ben ana 3"])
def test_a_replica_without_changes_is_not_asked_for_an_earlier_one(schedule):
    with pytest.raises(ScheduleError) as refused:
        Trace("causal_context", "fixed", schedule)
    assert says(str(refused.value), "ben … no change")

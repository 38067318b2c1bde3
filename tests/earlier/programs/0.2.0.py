"""A program as users write it for version 0.2. Do not change it: it has to run as it is."""

from pathlib import Path
from tempfile import TemporaryDirectory

from crdtviz import (
    FAMILIES,
    BreakIt,
    Found,
    Player,
    Playground,
    Quiz,
    ScheduleError,
    Trace,
    Workshop,
    draw_merge_graph,
    hunt,
    load,
    marks,
    merge_graph,
    program,
    read_schedule,
    save,
    seek,
    show_schedule,
    shrink,
    solve,
    timeline,
)

PEOPLE = ["phone", "tablet"]


class TwoPhaseSet:
    def __init__(self, me, members):
        self.added, self.removed = set(), set()

    def add(self, element):
        self.added.add(element)

    def rem(self, element):
        self.removed.add(element)

    def merge(self, source):
        self.added |= source.added
        self.removed |= source.removed

    def view(self):
        return self.added - self.removed


found = hunt("or_set", TwoPhaseSet, replicas=PEOPLE, elements=["milk"], max_events=4, seconds=30, progress=print)
assert isinstance(found, Found) and len(found.schedule) == 3 and found.most == 4 and not found.error
assert found.tried > 3 and found.result and found.replicas == tuple(PEOPLE)
assert hunt("or_set", TwoPhaseSet, law="agrees", max_events=3).schedule is None
assert seek("or_set", "broken", replicas=PEOPLE, elements=["milk"]).schedule

events, replicas = read_schedule(
    "add phone milk\nmerge phone tablet\nrem phone milk", PEOPLE, FAMILIES["or_set"].events
)
assert read_schedule(show_schedule(events), PEOPLE, FAMILIES["or_set"].events) == (events, replicas)
assert shrink("or_set", TwoPhaseSet, [*found.schedule, ("add", "tablet", "eggs")], PEOPLE) == [*found.schedule]
trace = Trace(family="or_set", version="fixed", schedule=events, replicas=PEOPLE)
assert (trace.view(3, "phone"), trace.views(3), trace.right(3), trace.wrong(3)) == (
    [],
    [[], ["milk"]],
    [[], ["milk"]],
    [],
)
assert (trace.schedule, trace.replicas, len(trace.worlds), trace.violations) == (events, replicas, 4, [[]] * 4)

with TemporaryDirectory() as folder:
    save(timeline([trace]), Path(folder, "timeline.svg"))
    save(draw_merge_graph(trace), Path(folder, "states.png"))
    Player("or_set", events, PEOPLE, [TwoPhaseSet, "fixed"], end=True, explain="faults").save_html(
        Path(folder, "x.html")
    )
    assert len([*Path(folder).iterdir()]) == 3
assert merge_graph(trace).nodes["phone", 1]["letter"] == "A"

assert [len(part["points"]) for part in marks("or_set", TwoPhaseSet)] == [2, 2, 2]
assert solve("or_set", "fixed", [["add", "a", "x"], ["merge", "a", "b"]], ["a", "b"]) == [["x"], ["x"]]
assert load("crdtviz.types.or_set:OrFixed") is FAMILIES["or_set"].fixed
assert Workshop("or_set", TwoPhaseSet, replicas=PEOPLE, elements=["milk"], seconds=20).page
assert BreakIt("or_set", "broken", replicas=PEOPLE, elements=["milk"]).law == "shows"
assert Playground("or_set", schedule="add phone milk", replicas=PEOPLE).story.value == "add phone milk"
assert "class OrFixed" in program(FAMILIES["or_set"].fixed)
assert Quiz({"question": "1 + 1?", "options": [("2", "Correct."), ("3", "No.")]}).html()
try:
    Trace("or_set", "fixed", "add eva milk", PEOPLE)
except ScheduleError as error:
    assert "eva" in str(error)

"""The playground: build or paste a schedule, and see how each version of a data type handles it."""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import partial
from itertools import islice
from typing import Any

import ipywidgets as w
from markupsafe import Markup

from ...base.aliases import formerly
from ...base.errors import ScheduleError, check_name
from ...base.guard import Outcome, guarded
from ...base.words import isolate, steps
from ...pictures.player import Player
from ...pictures.player.pages import SCOPE
from ...pictures.timeline import STEPS, check_picture
from ...runs.possible import following
from ...runs.trace import Trace
from ...schedules.events import Event, keyed
from ...schedules.formats import is_json, split_words
from ...schedules.reading import check_replicas, named_replicas
from ...schedules.writing import quoted, show_event, show_schedule
from ...search.found import Found
from ...search.hunt import hunt
from ...search.shrink import endless, shrink
from ...types import FAMILIES, Family, find
from ...types.roles import gone
from .. import break_it
from ..break_it import check_own_class, play, run_versions
from ..panel import Panel, close, paragraphs
from ..phones import Phones
from .edits import CHANGES, as_json, misread, read, rename, shifted, tidied, translate, with_arrows, without_arrows
from .fits import data_type_of, fits, judged
from .history import History
from .incidents import about, choices

ITEMS = ("milk", "eggs", "tea", "bread", "rice", "soap")
THINGS = ("door", "car", "lamp", "wall", "coat", "cup")  # for data types in which an element has a colour
WRAP = {"flex_flow": "row wrap"}
FRAME = '<div style="opacity:{}">{}</div>'  # while a schedule is invalid, the last picture stays, but dimmed


def things(family: Family) -> Sequence[str]:
    """Return items to offer for a data type."""
    return THINGS if any(keyed(roles) for roles in family.events.values()) else ITEMS


@formerly(names="replicas")
def in_line(replicas: Sequence[str]) -> str:
    """Write the names of replicas as in the field "Who takes part"."""
    return ", ".join(map(quoted, replicas))


class Playground(Panel):
    """A widget to build a schedule by tapping phones, or to paste one, and see how each version handles it.

    family: the name of a data type, such as "or_set"; or a class of your own, which is shown next to the fixed version.
    schedule: the schedule to start with: text with one event per line or in JSON, or a list of events. By default, the
        shortest counterexample for the broken version or for your class.
    replicas: their names.
    data_type: the name of the data type that your class implements. It is needed only if the methods of the class fit
        several. `Playground(MySet, "or_set")` works as well.
    law: only "shows": a playground compares every screen with the fixed version. `hunt` checks other properties.
    simple: True shows only the phones, *Undo*, *Start again* and the comparison of the versions, as in the lessons.
        There is no box in which to correct the schedule, so an invalid one raises ScheduleError.

    For example, `Playground("or_set", "add ana milk", ["ana", "ben"])` starts with one event.

    If the cell runs again with the same arguments, the playground keeps the schedule that was built. Raises
    ScheduleError for an unknown data type, and for a class that fits no data type or fails on the simplest schedule.
    """

    @formerly(story="schedule", names="replicas")
    def __init__(
        self,
        family: str | type = "lww_element_set",
        schedule: str | Sequence[Event] = "",
        replicas: Sequence[str] = ("ana", "ben"),
        data_type: str = "",
        law: str = "shows",
        *,
        simple: bool = False,
    ):
        if law != "shows":
            raise ScheduleError(f"a playground compares with the fixed version; for that law, use hunt(…, law={law!r})")
        self.versions: list[str | type] = ["broken", "attempt", "fixed"]
        schedule, replicas = show_schedule(schedule), check_replicas(replicas)
        if isinstance(family, type):
            self.versions = [family, "fixed"]
            if schedule and not data_type and len(schedule.split()) == 1:  # no schedule has only one word
                data_type, schedule = schedule, ""
            data_type = data_type or data_type_of(family)
            check_own_class(find(data_type), family, replicas)
        self.simple = simple
        asked = getattr(family, "__name__", family), schedule, *replicas, data_type, simple
        families = {data_type: find(data_type)} if data_type else {**FAMILIES, family: find(family)}  # type: ignore
        fit = {"max_width": "calc(100% - 4px)"}  # for narrow pages
        look: dict[str, Any] = {"style": {"description_width": "initial"}, "layout": fit}
        field = {**look, "continuous_update": False}  # sent when complete, and before the next click
        titles = [(one.title, name) for name, one in families.items()]
        options = [("choose one", ""), *choices(families)]
        # users' programs read these controls, so `kind`, `names` and `story` keep their names
        self.kind = w.Dropdown(options=titles, value=data_type or family, description="Data type", **look)
        self.report = w.Dropdown(options=options, description="A public report", **look)
        self.names = w.Text(in_line(replicas), description="Who takes part", **field)
        self.story = w.Textarea(description="The schedule", rows=7, **field)
        self.text = self.start = tidied(schedule, find(self.kind.value))
        if simple:
            check_picture(Trace(self.kind.value, "fixed", self.text or [], replicas).schedule, replicas)
        self.item = w.Text("", description="A new item", placeholder="for example, oat milk", **field)
        # each change replaces the player, and the kernel cannot see how its switch was set
        self.graph = w.Checkbox(False, description="Keep the merge graph open", indent=False, layout=fit)
        self.graph.observe(partial(self.did, None), "value")
        self.says, self.page, self.picture = w.HTML().add_class("jp-RenderedHTMLCommon"), w.HTML(), ""
        self.controls = self.kind, self.report, self.names, self.story
        self.offered: tuple[str, ...] = ()  # items that the user typed, for the buttons on the phones
        self.examples: set[str] = set()  # schedules that a hunt found, not the user
        self.drawn: Sequence[Event] = ()  # the last valid schedule
        self.past, self.good, self.busy = History(), True, False
        acts: list[Callable] = [self.retype, self.load, self.regroup, self.write, self.offer]
        for control, act in zip((*self.controls, self.item), acts):
            control.observe(partial(self.did, act), "value")
        presses: dict[str, Callable] = {
            "Add to phones": self.offer,
            "New schedule": self.clear,
            "Undo": partial(self.go, -1),
        }
        presses |= {"Redo": partial(self.go, 1), "Shrink": self.shrink, "Text ⇄ JSON": self.rewrite, "Save": self.save}
        presses |= {"Which data types fit?": self.compare}
        if simple:
            presses = {"Undo": self.take_back, "Start again": self.start_again}
        self.buttons = {name: w.Button(description=name, layout={"width": "auto"}) for name in presses}
        for name, act in presses.items():
            self.buttons[name].on_click(partial(self.did, act))
        self.phones = Phones([], self.append)
        self.new_item = w.HBox([self.item], layout=WRAP)
        super().__init__(self.simple_form() if simple else self.full_form())
        if self.former and self.former[0] == asked:
            _, self.past, self.examples = self.former
            self.did(partial(self.go, 0))
            if isinstance(family, type):  # it may have changed
                own = self.text.strip() and self.text not in self.examples
                self.did(self.other if own else self.example)
        else:
            self.did(partial(misread, schedule, replicas, find(self.kind.value)) if schedule else self.example)
        self.keeps = asked, self.past, self.examples

    def stage(self, beside: Sequence[w.Widget]) -> w.VBox:
        """Return the phones, with some widgets next to them."""
        column = w.VBox(beside).add_class("beside")
        self.floor = w.HBox([self.phones, column]).add_class("floor")
        return w.VBox([self.floor]).add_class("crdtviz").add_class(SCOPE).add_class("touch")

    def full_form(self) -> list[w.Widget]:
        """Return the parts of a playground with all its controls."""
        offer, *others = self.buttons.values()
        self.story.layout.width, self.report.layout.width = "auto", "32em"
        self.new_item.children += (offer,)
        bar = w.HBox(others, layout=WRAP)
        beside = [self.new_item, self.story, bar, self.graph, self.says]
        settings = w.HBox(self.controls[:3], layout=WRAP)
        return [settings, self.stage(beside), self.page]

    def simple_form(self) -> list[w.Widget]:
        """Return the parts of a simple playground. The controls that it does not show still hold its schedule."""
        self.unseen = *self.controls, self.new_item, self.graph
        bar = w.HBox([*self.buttons.values()]).add_class("bar")
        return [self.stage([bar, self.says]).add_class("simple"), self.page]

    @property
    def text(self) -> str:
        """The schedule in the box, with `merge ana ben` where the box shows `ana -> ben`."""
        return without_arrows(self.story.value)

    @text.setter
    def text(self, text: str) -> None:
        self.story.value = with_arrows(text, find(self.kind.value))

    def did(self, act: Callable[[], Any] | None, _: object = None) -> None:
        """Run a user's action and show the schedule; or show the error if one of the two fails."""
        if self.busy:  # the action changed a control, not the user
            return
        self.busy, said = True, []
        try:
            for part in filter(None, (act, self.show)):
                try:
                    said.append(part())
                    self.good = True
                except ScheduleError as error:
                    said.append("\n".join(f"✗ {isolate(problem)}" for problem in error.problems))
                    self.good = False
        finally:
            self.busy = False
        self.past.add([*(control.value for control in self.controls), self.offered])
        lines = dict.fromkeys([*reversed(said), self.report.value and about(self.report.value)])
        self.says.value = f'<div style="line-height:1.4">{paragraphs([*filter(None, lines)])}</div>'
        self.page.value = FRAME.format(1 if self.good else 0.4, self.picture)
        if not self.good:
            self.phones.rest()

    def people(self) -> list[str]:
        """Return the names under "Who takes part", separated by commas or, if there are none, by spaces."""
        separators = "," if "," in self.names.value else " \t\r\n"
        replicas = split_words(self.names.value, "who takes part", separators)
        return [name.strip() for name in replicas if name.strip()]

    def told(self) -> tuple[list[Event], tuple[str, ...]]:
        """Return the schedule in the controls, and its replicas; raises ScheduleError if they are invalid."""
        return read(self.text, self.people(), find(self.kind.value))

    def player(self) -> tuple[Player, str]:
        """Return a Player of that schedule, and what stopped the user's own class, or ""."""
        schedule, replicas = self.told()
        if len(schedule) > STEPS:
            what = f"The schedule has {steps(schedule)}, but a picture has room for only {STEPS}"
            remedy = "press Undo" if self.simple else "press Shrink to remove the steps that are not needed"
            raise ScheduleError(f"{what}: {remedy}.")
        graph = False if self.simple else self.graph.value or "offered"
        return play(self.kind.value, schedule, replicas, self.versions, graph=graph)

    def show(self) -> str:
        """Draw the schedule, offer on each phone the events that can happen next, and return the verdict.

        These events use all items so far and a new one, and the next time.
        """
        player, trouble = self.player()
        self.drawn = player.schedule
        self.new_item.layout.display = None if player.family.item_roles else "none"
        self.picture = player.html() if player.schedule else ""
        made = [event for event in player.schedule if event[0] in CHANGES]
        items, times = [event[2] for event in made], [player.family.roles(event).get("timestamp", 0) for event in made]
        items += self.offered
        new = (item for item in endless(things(player.family)) if item not in items)
        items = [*dict.fromkeys(items), *islice(new, 1 if items else 2)]
        model = player.traces[0].model
        able = [*following(model, player.family, items, [max(times, default=0) + 1])]
        able += [("reset", name) for name in player.lanes if player.schedule and not gone(model[name])]
        if self.phones.family != player.family or self.phones.names != [*player.lanes]:
            old, self.phones = self.phones, Phones([*player.lanes], self.append, player.family)
            self.floor.children = self.phones, *self.floor.children[1:]
            close(old)
        own = isinstance(self.versions[0], type) and not trouble
        self.phones.show(player, able, items, version=0 if own else -1)
        if self.simple:
            self.buttons["Undo"].disabled = not player.schedule
        if not player.schedule:
            return "Tap what happens first." if self.simple else "Tap a phone, or write the first step."
        result = judged(player.traces)
        phones = "the fixed version" if player.traces[-1].fails() else "how it should be"
        right = f" The phones that you tap show {phones}." if result.wrong and not own else ""
        return f"✗ {trouble}." if trouble else f"{result}{right}"

    def search(self) -> Found:
        """Search for the shortest counterexample."""
        version, replicas = self.versions[0], self.people()[:2]
        elements = things(find(self.kind.value))[:3]
        seconds = 2 * break_it.SECONDS
        search = partial(hunt, self.kind.value, version, "shows", replicas, elements, seconds=seconds)
        return guarded(search, quiet=True).value

    def example(self) -> str:
        """Write the shortest counterexample, and return a remark; if there is none, return a sentence that says so."""
        found = self.search()
        self.text = show_schedule(found.schedule or ())
        self.examples.add(self.text)
        if found.schedule:
            return found.note
        return f"✓ {found}" if found.outcome is Outcome.PASSED else str(found)

    def other(self) -> str:
        """Say whether another schedule breaks the user's class, besides the one that they built."""
        found = self.search()
        if found.schedule:
            return f"✗ This breaks it: {found}"
        return f"✓ {found}" if found.outcome is Outcome.PASSED else str(found)

    def retype(self) -> str | None:
        """Translate the schedule to the chosen data type, or replace an example by one for that data type."""
        self.report.value = ""
        if self.text in self.examples:
            return self.example()
        self.text = translate(self.text, find(self.kind.value))
        return self.tidy()

    def regroup(self) -> None:
        """Rename replicas in the schedule as under "Who takes part". To add or remove a name changes no event."""
        now, before = self.people(), self.phones.names
        known = {*before, *named_replicas(self.text, find(self.kind.value).events)}
        gone, new = [name for name in before if name not in now], [name for name in now if name not in known]
        self.text = rename(self.text, dict(zip(gone, new)))

    def write(self) -> str:
        """Deselect the report, because the schedule was edited, and write it in our format.

        If it names only unknown replicas, let them take part. A single unknown name is left alone: it may be a typing
        mistake. Returns warnings about lines that may have been misread and about step numbers, or "".
        """
        self.report.value = ""
        family, said = find(self.kind.value), [self.tidy()]
        replicas = named_replicas(self.text, family.events)
        if len(replicas) > 1 and not set(replicas) & set(self.people()):
            self.names.value = in_line(replicas)
        with suppress(ScheduleError):  # `show` reports it
            said.append(shifted(self.drawn, self.told()[0], family))
        return "\n".join(filter(None, said))

    def tidy(self) -> str:
        """Write the schedule in our format, and say which of its lines may have been misread."""
        text, family = self.story.value, find(self.kind.value)
        self.text = tidied(text, family)
        return misread(text, self.people(), family)

    def load(self) -> None:
        """Load the schedule of the chosen report."""
        if report := self.report.value:
            self.kind.value, self.names.value = report.family, in_line(report.replicas)
            self.text = "\n".join(report.schedule)

    def offer(self) -> None:
        """Give each phone a button that adds the typed item."""
        if item := self.item.value.strip():
            self.offered = *self.offered, check_name(item, "name", "new item")
            self.item.value = ""

    def clear(self) -> None:
        """Start a new, empty schedule."""
        self.report.value = self.text = ""
        self.offered = ()

    def take_back(self) -> None:
        """Remove the last step."""
        schedule, _ = self.told()
        self.tell(schedule[:-1])

    def start_again(self) -> None:
        """Go back to the schedule with which the playground started."""
        self.text = self.start
        if not self.start:
            self.example()

    def append(self, event: Event) -> None:
        """Add the event that was tapped to the schedule, and show it."""
        self.did(partial(self.write_down, event))

    def write_down(self, event: Event) -> None:
        """Write an event below the others, as text or JSON like them. Comments in text stay."""
        text = self.text.rstrip()
        if is_json(text):
            schedule, _ = self.told()
            self.text = as_json([*schedule, event])
        else:
            self.text = f"{text}\n{show_event(event)}".lstrip()

    def tell(self, events: Sequence[Event], other: bool = False) -> None:
        """Replace the schedule. It keeps its form, text or JSON, or gets the `other` one."""
        in_json = is_json(self.text) != other
        self.text = as_json(events) if in_json else show_schedule(events)

    def go(self, by: int) -> None:
        """Undo (-1) or redo (1) a change of the controls; 0 restores their state after the cell runs again."""
        *values, self.offered = self.past.go(by)
        for control, value in zip(self.controls, values):
            control.value = value

    def shrink(self) -> str:
        """Remove the events that are not needed for the same versions to go wrong."""
        family, (schedule, replicas) = self.kind.value, self.told()
        result, trouble = run_versions(partial(Player, family, schedule, replicas, self.versions), self.versions)
        if result.timed_out:  # each shorter schedule could take as long
            return f"✗ {trouble}."
        for law in ("shows", "own"):
            wrong = self.versions[:1]
            if not trouble:
                wrong = [trace.version for trace in result.value.traces if trace.fails(law)]
            if wrong:
                return self.shrink_for(wrong, law)
        return "There is nothing to shrink."

    def shrink_for(self, versions: Sequence[str | type], law: str) -> str:
        """Shrink the schedule as long as some versions violate a law, and say what has happened."""
        schedule, replicas = self.told()
        family = self.kind.value
        search = partial(shrink, family, versions, schedule, replicas, law, seconds=break_it.SECONDS)
        try:
            short = guarded(search, quiet=True).value
        except TimeoutError as error:
            return f"✗ A shorter schedule was tried, but it did not finish: {error}."
        self.tell(short)
        return f"{steps(schedule)} before, {len(short)} now."

    def rewrite(self) -> None:
        """Convert the schedule from text to JSON, or back."""
        schedule, _ = self.told()
        self.tell(schedule, other=True)

    def compare(self) -> Markup:
        """Say for each other data type whether the schedule can happen there, and which versions go wrong."""
        here = find(self.kind.value).base
        found = zip(FAMILIES.values(), fits(self.text, self.people()))
        return Markup("<br>").join(str(fit) for family, fit in found if family.base is not here)

    def save(self) -> str:
        """Return a link that downloads the player as a page."""
        data = f"data:text/html;base64,{b64encode(self.player()[0].page().encode()).decode()}"
        return Markup(f'<a download="schedule.html" href="{data}">schedule.html</a> works without a network.')

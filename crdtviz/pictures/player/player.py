"""The player: a page that steps through a schedule. page.html contains all steps; steps.css shows the chosen one."""

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any, Literal, cast

from markupsafe import Markup

from ...base.errors import pick
from ...base.words import isolate, series, shown
from ...runs.calls import RecordedTrace
from ...runs.diagnosis import blamed_steps
from ...runs.run import step_number
from ...runs.states import states
from ...runs.trace import Trace
from ...runs.verdicts import Verdict, unexplained_divergence, verdict
from ...types import Family
from ...types.family import THREE, Versions
from ...types.roles import gone
from ..arguments import check_picture, read_scene
from ..replicas import Recorded
from ..timelines.content import Timeline, neighbours
from .graph import graph_view
from .pages import PAGES, CellOutput, render
from .quiz import Quiz, question
from .rules import Rules
from .screens import screen, storage
from .signs import sign_meanings, sign_of, timeline_widths
from .transfers import transfer

EXPLAINS = ("nothing", "convergence", "faults", "storage")
BELOW = {"convergence": "A letter for each state: same letter, same state", "storage": "What each one stores"}
USUAL = {"replicas": None, "versions": THREE, "explain": "storage"}
ALONE = {"broken": "broken version", "fixed": "fixed version"}  # the label of a version that has none next to it
STYLE = "page", "phones", "timeline", "steps"
GRAPH_STYLE = "graph", "plot"  # for graphs and code


def phone_rows(steps: Sequence[dict]) -> int:
    """Return for how many rows each phone has room."""
    worlds = [world for step in steps for world in step["worlds"]]
    most = max(len(phone["rows"]) for world in worlds for phone in world["phones"])
    return min(max(most, 2), 6)


def _matters(trace: Trace, k: int) -> bool:
    """Return whether step k changes a screen, or is at fault."""
    before, after = trace.screens[k - 1], trace.screens[k]
    return before != after or k in blamed_steps(trace)


def _column_labels(versions: Versions, traces: list[Trace]) -> list[str]:
    """Return the labels that were given with the versions, or else the names of their traces."""
    if isinstance(versions, Mapping):
        return list(versions)
    names = [trace.name for trace in traces]
    if len(names) == 1:
        return [ALONE.get(names[0], names[0])]
    return names


def _first_mentions(schedule: Sequence[tuple]) -> dict:
    """Return where a schedule first mentions each item. The rows of a phone have that order."""
    mentioned = [part for event in schedule for part in event[2:]]  # the first part is a replica
    return {part: place for place, part in reversed([*enumerate(mentioned)])}


class Player(CellOutput):
    """A page that steps through a schedule and shows what each replica displays, for several versions side by side.

    A notebook displays it as the result of a cell; `print` writes the run as text. The page needs no kernel, script or
    widget, so it also works in a saved notebook. To put it inside a widget, write `ipywidgets.HTML(player.html())`.

    >>> schedule = [("add", "ana", "milk"), ("merge", "ana", "ben"), ("rem", "ben", "milk")]
    >>> Player("or_set", schedule, ["ana", "ben"], ["broken", "fixed"])

    family: a data type, such as "or_set"; FAMILIES lists them. Or a Recording, which also has the schedule, the
        replicas and, unless you name others, the version.
    schedule: a list of events, or text with one event per line or in JSON.
    replicas: their names. By default, those that occur in the schedule.
    versions: "broken", "attempt", "fixed", a class of your own, or a function that stands for the rule; or a list of
        these; or {label: version}. By default, all three.
    ask: a question about the final state, as {"question": text, "options": [(answer, reply), …]}. The final state stays
        covered until the reader chooses an answer and clicks "Show answer". Or the name of a question of the lessons:
        `Player(ask="who-sees-milk")` also has its schedule, and all else that is not given.
    end: whether the page opens at the last step instead of the first. With `ask`, it always does.
    explain: what the page tells besides what happens and whether the screens are right; by default, "storage":
        "nothing";
        "convergence": after a click, a letter for each state (same letter, same state);
        "faults": which step was at fault, and why;
        "storage": the faults, and what each replica stores, for some data types only after a click.
            A text is drawn as a tree, in which a red frame marks where the rule last decided against the tree's order.
    clocks: which replicas have a wrong clock, as for `Trace`.
    graph: True adds the merge graph of each version, and a switch between graphs and phones. With "offered", the page
        has the same switch, but opens with the phones. Boxes show stored data if `explain` includes the faults.
    code: True shows the rule of each version: its source, in which the lines that differ stand out, and its call in the
        current step, with the result. That is above its phones or, with merge graphs, in a third view, "Code". The call
        of a step at fault stays in view. With "calls", the source is left out, and the calls are in every view.
        A class that changes more than the rule shows the method of the current step, with its own helpers.
        The calls of a class of your own are shown only if it adds a rule to the data type's class. Next to other
        versions, the source of the fixed rule appears with the first step. Of several calls in one step, the first that
        differs from those of the fixed version is shown. After editing a file with a class, restart the kernel: with
        `%autoreload`, the old source can be shown beside the new results.

    Raises ScheduleError for a malformed or impossible schedule, and for an unknown data type, version, question or
    explanation.
    """

    def __init__(
        self,
        family: str | Family | Recorded | None = None,
        schedule: Any = None,
        replicas: Sequence[str] | None = None,
        versions: Versions | None = None,
        ask: str | dict[str, Any] | None = None,
        end: bool = False,
        explain: str | None = None,
        clocks: Mapping[str, Any] | None = None,
        *,
        graph: bool | Literal["offered"] = False,
        code: bool | Literal["calls"] = False,
    ):
        scene = read_scene(family, schedule, replicas, versions, clocks)
        self.graph = pick(graph, (False, True, "offered"), "value of graph")
        self.code = pick(code, (False, True, "calls"), "value of code")
        self.ask = question(ask) if ask else {}
        self.end = end or bool(ask)

        scene = scene.completed(USUAL | self.ask)
        self.traces = scene.traces(RecordedTrace if self.code else Trace)
        self.versions = _column_labels(scene.versions, self.traces)
        self.schedule = self.traces[0].schedule
        self.family = self.traces[0].family

        self._choose_explanation(explain)
        letters = self.letters[0] if len(self.letters) == 1 else ()
        self.timeline = Timeline(self.traces, self.faults, letters, names=self.versions)
        self.lanes = self.timeline.lanes
        self.order = _first_mentions(self.schedule)

    def _choose_explanation(self, explain: str | None) -> None:
        """Decide what the page tells besides the screens: faults, stored data, or a letter for each state."""
        if explain is None:
            explain = self.ask.get("explain", USUAL["explain"])
        self.explain = pick(explain, EXPLAINS, "explanation")
        self.faults = explain in ("faults", "storage")
        self._all_known = all(trace.is_known for trace in self.traces)
        self.open = explain == "storage" and self.family.open and self._all_known  # else, storage is one click away
        self.letters = [states(trace) for trace in self.traces] if explain == "convergence" else []

    def __str__(self) -> str:
        return "\n".join(f"{k}. {line}" for k, line in enumerate(self.words(), 1))

    def _repr_mimebundle_(self, **_: object) -> dict[str, str]:
        """Add the question and its answer to the text, where nbval compares them. `print` stays a valid schedule."""
        forms = super()._repr_mimebundle_()
        if self.ask:
            forms["text/plain"] += f"\n{Quiz(self.ask)}"
        return forms

    def html(self) -> str:
        """Return the player as HTML, with its style, for use in any page. Raises ScheduleError if it is too large."""
        check_picture(self.schedule, [*self.lanes])
        rules = None
        view = {"versions": [], "message": ""}
        if self.code:
            recorded = cast(list[RecordedTrace], self.traces)
            rules = Rules(recorded, self.code != "calls", self.faults)
        if self.graph:
            lines = rules.call_lines if rules and self.code == "calls" else 0
            view |= graph_view(self.traces, self.faults, labels=self.versions, lines_above=lines)
        steps = [self.step(k) for k in range(len(self.schedule) + 1)]
        return render(
            "page.html",
            sheets=STYLE + GRAPH_STYLE if rules or self.graph else STYLE,
            later_sheets=["window"] if len(steps) > 9 else [],
            player=self,
            steps=steps,
            need=timeline_widths(steps),
            signs=sign_meanings(steps, self.schedule),
            rows=phone_rows(steps),
            below=BELOW.get(self.explain),
            rules=rules,
            view=view,
        )

    def save_html(self, file: str | Path) -> None:
        """Write a page that fills a projector's screen.

        Step through it with the arrow keys or a clicker; `#step-5` after its address opens step 5.
        """
        Path(file).write_text(self.page(), encoding="utf-8")

    def page(self) -> str:
        """Return the page that `save_html` writes."""
        template = PAGES.get_template("screen.html")
        return template.render(player=Markup(self.html()), graphs=self.graph)

    def words(self) -> list[str]:
        """Return the run as text, one line per step: for terminals, and for the text version of the page."""
        lines = []
        for k in range(1, len(self.schedule) + 1):
            said = [f"{name} shows {news}." for name in self.lanes if (news := self.news(k, name))]
            purge_results = self._purge_results(k)
            said += purge_results
            for who, status, text, cause in self.verdicts(k):
                if status == "good" and (purge_results or not cause):
                    continue
                because = f"{'Because ' if status == 'bad' else ''}{cause}." if cause else ""
                said.append(f"{who}: {text} {because}".strip())
            lines.append(isolate(f"{self.timeline.title(k)}. {' '.join(said)}".strip()))
        return lines

    def news(self, k: int, name: str) -> str:
        """Return what `name` shows after event k if that is new, right and the same in all versions; else ""."""
        k = step_number(k, self.schedule)
        now, before = ([trace.drawn(at, name) for trace in self.traces] for at in (k, k - 1))
        same = all(view == now[0] != old for view, old in zip(now, before))
        if not same or name in self.traces[0].wrong(k):
            return ""
        visible = self.traces[0].view(k, name)
        beside = self.traces[0].beside(k, name)  # such as tombstones
        return f"{shown(visible)} and stores {shown(beside)}" if beside else shown(visible)

    def _purge_results(self, k: int) -> list[str]:
        """Say what happens to each tombstone if event k is a purge. If a version is wrong, its verdict says more."""
        kind, name, *_ = self.schedule[k - 1]
        purging = self.family.purging
        if kind != "purge" or not purging or not self.faults:
            return []
        results = []
        for trace in self.traces:
            is_wrong = trace.violations[k] or name in trace.wrong(k)
            if is_wrong or not trace.is_known:
                return []
            replica = trace.worlds[k - 1][name]
            results.append(purging.results(replica))
        first, *others = results
        return first if all(other == first for other in others) else []

    def step(self, k: int) -> dict[str, Any]:
        """Return all that the page shows after k events: the keys of `Timeline.column`, and four more.

        title: the event, and any message that gets lost.
        sign: what stands for the event where there is no room for its words.
        worlds: the result of `side_by_side`.
        still: whether the event changes no screen, and is not at fault.
        """
        k = step_number(k, self.schedule)
        column = self.timeline.column(k)
        changed = any(_matters(trace, k) for trace in self.traces)
        title = column["event"]
        if column["lost"]:
            title += f"; the message to {column['missed_by']} gets lost"
        return column | {
            "title": title,
            "sign": sign_of(column),
            "worlds": list(self.side_by_side(k, column["source"], column["at"])),
            "still": k > 0 and not changed,
        }

    def side_by_side(self, k: int, source: dict | None, at: dict | None) -> Iterator[dict[str, Any]]:
        """Yield the phones of each version after k events; neighbouring versions that look the same have one set."""
        k = step_number(k, self.schedule)
        stored = [storage(trace, k) for trace in self.traces] if self.explain == "storage" else []
        looks = [
            {
                "phones": [self.phone(number, k, name, source, at) for name in self.lanes],
                "line": self.verdict(trace, k),
                "divergence": unexplained_divergence(trace, k, self.faults),
                "load": transfer(trace, k, source["name"], at["name"]) if source and at else {},
                "stored": self.open and stored[number],
                "apart": self.code is True and not trace.is_known,  # a user's class stays in the column of its code
            }
            for number, trace in enumerate(self.traces)
        ]
        for place, look, span in neighbours(looks):
            stores = [  # below each phone: what it stores, with the names of the versions if they differ
                [
                    (self.called(place + first, same) if same < span else "", rows)
                    for first, rows, same in neighbours(versions)
                ]
                for versions in zip(*stored[place : place + span])
            ]
            yield look | {"place": place, "span": span, "who": self.called(place, span), "stores": stores}

    def phone(self, version: int, k: int, name: str, source: dict | None, at: dict | None) -> dict[str, Any]:
        """Return a phone after k events: its rows, whether event k happened here, and from which side data came."""
        k = step_number(k, self.schedule)
        lane, trace = self.lanes[name], self.traces[version]
        return {
            "lane": lane,
            "rows": screen(trace, k, name, self.order),
            "here": lane is at,
            "come": (1 if source["row"] > lane["row"] else -1) if source and lane is at else 0,
            "left": gone(trace.worlds[k][name]),
            "letter": self.letters[version][k][name] if self.letters else "",
        }

    def verdict(self, trace: Trace, k: int) -> Verdict:
        """Return how a version did after k events, with as much explanation as this player gives."""
        k = step_number(k, self.schedule)
        only_views = not self._all_known  # so that versions which agree share a verdict
        return verdict(trace, k, self.faults, only_views=only_views)

    def verdicts(self, k: int) -> Iterator[tuple[str, str, str, str]]:
        """Yield a verdict for each group of neighbouring versions that fare alike: (versions, status, text, cause)."""
        for place, line, span in neighbours([self.verdict(trace, k) for trace in self.traces]):
            yield self.called(place, span), line.status, line.text, line.cause

    def called(self, place: int, span: int) -> str:
        """Return the names of `span` versions from `place` on, as in a sentence."""
        return series(self.versions[place : place + span])

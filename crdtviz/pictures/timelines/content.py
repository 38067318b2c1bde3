"""The timeline of a schedule: a lane for each replica, a column for each event. Pages and figures both draw it."""

from collections import Counter
from collections.abc import Iterator, Sequence
from functools import cache
from itertools import groupby
from typing import Any

from ...base.words import filled, isolate, series, shown, visible
from ...runs.clocks import sentence_with_clock, stamped
from ...runs.diagnosis import blamed_steps
from ...runs.states import state_of
from ...runs.trace import Trace
from ...schedules.events import Event
from ...schedules.writing import sentence
from ...types.operations import sends_operations
from ..in_transit import departure, lost_deltas
from ..primitives.colours import replica_colours

LABEL = 14  # most characters that a page shows of an event's short form

# The short form of an event: (sign, text). A narrow page shows only the sign.
SIGNS = {"add": ("+", "{2}"), "rem": ("\u2212", "{2}"), "write": ("\u270e", "{2}"), "merge": ("", "merge")}
SIGNS |= {
    "set": ("\u270e", "{2}: {3}"),
    "ack": ("", "gets ack"),
    "observe": ("", "{1} reports"),
    "depart": ("", "leaves"),
}


def neighbours(items: Sequence) -> Iterator[tuple[int, Any, int]]:
    """Group equal neighbours. Yields (position of the first, the item, how many there are)."""
    place = 0
    for item, same in groupby(items):
        span = len(list(same))
        yield place, item, span
        place += span


def mistakes(trace: Trace, k: int, name: str) -> set:
    """Return the items that a replica shows after k events but should not, and those that are missing."""
    seen, right = map(Counter, trace.screens[k][name])
    return {*(seen - right), *(right - seen)}


def _turned_wrong(trace: Trace, k: int) -> list[str]:
    """Return the replicas whose screens have a mistake after k events that they did not have before."""
    if k == 0:
        return trace.wrong(k)
    names = []
    for name in trace.wrong(k):
        earlier = mistakes(trace, k - 1, name)
        if mistakes(trace, k, name) - earlier:
            names.append(name)
    return names


def _is_outdated(trace: Trace, k: int) -> bool:
    """Return whether the sender of the late state in event k has changed since that state left."""
    sender, _ = trace.parties(k)
    assert sender
    then = trace.worlds[trace.source_step(k)][sender]
    now = trace.worlds[k - 1][sender]
    return state_of(then, trace.family) != state_of(now, trace.family)


def most_serious(flags: Sequence[str]) -> str:
    """Return "wrong" if it is among some flags, or else "fault" if that is, or else ""."""
    return next((flag for flag in ("wrong", "fault") if flag in flags), "")


class Timeline:
    """The events of a schedule, and where the versions that run it go wrong.

    traces: one for each version.
    faults: whether to mark faults that no screen shows yet.
    letters: the letters of the states, if there is only one version (see `states`).
    names: what to call the versions, if not by the names of their traces.
    """

    def __init__(
        self,
        traces: Sequence[Trace],
        faults: bool = True,
        letters: Sequence[dict[str, str]] = (),
        *,
        names: Sequence[str] = (),
    ):
        self.names = names or [trace.name for trace in traces]
        self.traces, self.faults, self.letters = traces, faults, letters
        # the schedules are equal, but that of an operation-based class has its own words
        with_operations = [trace for trace in traces if sends_operations(trace.version)]
        self.speaker = (with_operations or traces)[0]
        self.schedule, self.family = self.speaker.schedule, traces[0].family
        self.lanes: dict[str, dict[str, Any]] = {
            name: {"name": name, "row": row, "colour": colour}
            for row, (name, colour) in enumerate(replica_colours(traces[0].replicas).items(), 2)
        }
        self.lost = lost_deltas(traces[0])
        self._turned_wrong = cache(_turned_wrong)  # each lane asks for it

    def column(self, k: int) -> dict[str, Any]:
        """Return column k of the timeline: event k or, for 0, the start. Templates and figures read these keys.

        event: the event as a sentence, or "Start".
        does: its short form, as (sign, text).
        time: the end of that text which has the timestamp, such as " t=3", or "".
        at: the lane where it happens, or None at the start. A lane has a "name", a "row" (from 2 on) and a "colour".
        source: the lane that sends something to it, or None.
        flow: the rows of these two lanes, the upper one first, or [] without a source.
        way: the direction of the message on the timeline and between phones: ("down", "right") or ("up", "left").
        sent: the column in which a delta or a late state left its source, or None for any other event.
        late: whether the event delivers a late state.
        tells: whether it is an acknowledgement, which carries no data.
        leaves: whether the replica leaves.
        lost: the directions, "down" and "up", in which the delta of this update gets lost, or [].
        missed_by: the names of the replicas that this delta does not reach, as text, or "".
        marks: a dictionary for each lane on which something is drawn. It has the "lane", the "flags" of all versions
            (see the method `flags`), the most serious of them as "flag", and the "letter" of a new state or "".
        whose: (flag, name) for each version that has a flag in this column, or [] if there is only one version.
        """
        parties = self.traces[0].parties(k)
        source, at = (self.lanes.get(who or "") for who in parties)
        rows = [lane["row"] for lane in (source, at) if lane]  # of a merge: from its source to its destination
        missed = [lane for name, lane in self.lanes.items() if (k, name) in self.lost]
        marks = list(self.marks(k, at))
        event = self.schedule[k - 1] if k else ("",)
        return {
            "event": self.title(k) if k else "Start",
            "does": self.short(k) if k else ("", ""),
            "time": self._time(event) if k else "",
            "tells": event[0] == "ack",
            "source": source,
            "at": at,
            "flow": sorted(rows) if source else [],
            "way": ("down", "right") if rows == sorted(rows) else ("up", "left"),
            "sent": departure(self.traces[0], k),
            "late": self.family.is_late(event),
            "lost": sorted({"down" if lane["row"] > rows[0] else "up" for lane in missed}),
            "missed_by": series([lane["name"] for lane in missed]) if missed else "",
            "marks": marks,
            "whose": self.whose(marks),
            "leaves": event[0] in self.family.kinds_with("leaver"),
        }

    def marks(self, k: int, at: dict | None) -> Iterator[dict[str, Any]]:
        """Yield the marks on the lanes at event k: the event itself, a flag, and the letter of a new state."""
        for name, lane in self.lanes.items():
            flags = self.flags(k, name, lane is at)
            flag, letter = most_serious(flags), ""
            if self.letters and (lane is at or not k or self.letters[k][name] != self.letters[k - 1][name]):
                letter = self.letters[k][name]
            if flag or letter or lane is at:
                yield {"lane": lane, "flag": flag, "flags": flags, "letter": letter}

    def flags(self, k: int, name: str, here: bool) -> list[str]:
        """Return for each version "wrong" if event k makes a screen wrong, "fault" if it is only at fault, else ""."""
        flags = []
        for trace in self.traces:
            turned_wrong = self._turned_wrong(trace, k)
            if name in turned_wrong:
                flags.append("wrong")
            elif here and self.faults and not turned_wrong and k in blamed_steps(trace):
                flags.append("fault")
            else:
                flags.append("")
        return flags

    def whose(self, marks: list[dict]) -> list[tuple[str, str]]:
        """Return the flags of a column with the names of their versions, or [] if there is only one version."""
        if len(self.traces) == 1:
            return []
        by_version = zip(*(mark["flags"] for mark in marks))
        flags = map(most_serious, by_version)
        return [(flag, name) for flag, name in zip(flags, self.names) if flag]

    def short(self, k: int) -> tuple[str, str]:
        """Return the short form of event k: (sign, text). The text has the timestamp if there is room."""
        event = self.schedule[k - 1]
        if event[0] == "delta":
            sign, text = self.change(event[1], event[3])
            return "", f"gets {text}" if sign == "+" else f"gets {sign} {text}"
        if sends_operations(self.speaker.version) and self.speaker.is_merge(k):
            return "", "receive"
        if self.family.is_late(event):
            return ("", "old copy") if _is_outdated(self.traces[0].twin, k) else SIGNS["merge"]
        sign, text = self.label(event)
        return sign, text + self._time(event)

    def _time(self, event: Event) -> str:
        """Return the end of an event's short form that has its timestamp, or "" if it has none or there is no room."""
        sign, text = self.label(event)
        time = self.stamp(event)
        return time if sign and len(text + time) <= LABEL else ""

    def stamp(self, event: Event) -> str:
        """Return the time that a replica's clock gives an event, such as " t=3", or "" if the event has no time."""
        timestamp = self.family.roles(stamped(event, self.family)).get("timestamp")
        return "" if timestamp is None else f" t={timestamp}"

    def label(self, event: Event) -> tuple[str, str]:
        """Return the sign and the text of an event. One without a sign has its kind and its element or value."""
        kind = event[0]
        sign, template = self.family.signs.get(kind) or SIGNS.get(kind, ("", ""))
        if text := filled(template, [*map(visible, event)]):
            return sign, text
        item = self.family.item(event) if self.family.is_update(event) else None
        return "", f"{kind} {visible(item)}" if item else kind

    def title(self, k: int) -> str:
        """Return event k as a sentence. For a delta, it names the change and any earlier ones that are missing."""
        event = self.schedule[k - 1]
        if event[0] != "delta":
            return sentence_with_clock(event, self.family)
        _, source, at, number = event
        known = self.traces[0].received[k - 1][at]
        missing = [str(earlier) for earlier in range(1, number) if (source, earlier) not in known]
        but = f", but not {'changes' if len(missing) > 1 else 'change'} {series(missing)}" if missing else ""
        change = " ".join(self.change(source, number))
        return f"{sentence(event)} ({change}){but}"

    def titles(self) -> list[str]:
        """Return all events as sentences."""
        return [self.title(k) for k in range(1, len(self.schedule) + 1)]

    def change(self, source: str, number: int) -> tuple[str, str]:
        """Return the short form of the change with this number, counted among those that `source` made."""
        return self.short(self.traces[0].update_steps[source, number])


def alt_text(traces: Sequence[Trace]) -> str:
    """Return a timeline in words: a line for each step, with its marks and the views that it changes."""
    timeline = Timeline(traces)
    lines = [f"A timeline of {series(traces[0].replicas)}, run by {series(timeline.names)}."]
    for k in range(1, len(timeline.schedule) + 1):
        column = timeline.column(k)
        sentences = [f"{k}. {column['event']}."]
        if column["lost"]:
            sentences.append(f"The message to {column['missed_by']} gets lost.")
        for place, trace in enumerate(traces):
            changes = list(_changed_views(trace, k))
            if any(mark["flags"][place] == "fault" for mark in column["marks"]):
                changes.append("this step has a fault that no screen shows yet")
            if changes:
                version = f"{trace.name}: " if len(traces) > 1 else ""
                sentences.append(f"{version}{'; '.join(changes)}.")
        lines.append(isolate(" ".join(sentences)))
    return "\n".join(lines)


def _changed_views(trace: Trace, k: int) -> Iterator[str]:
    """Describe each view that step k changes, or makes wrong or right."""
    for name in trace.replicas:
        before = _view_in_words(trace, k - 1, name)
        after = _view_in_words(trace, k, name)
        if after != before:
            yield after


def _view_in_words(trace: Trace, k: int, name: str) -> str:
    text = f"{name} shows {shown(trace.view(k, name))}"
    if name in trace.wrong(k):
        text += " (wrong)"
    if beside := trace.beside(k, name):
        text += f" and stores {shown(beside)}"
    return text

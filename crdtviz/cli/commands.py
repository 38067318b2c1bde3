"""What each command does. A function `do_…` gets the parsed options, and returns its output and exit status."""

import argparse
import json
import os
import sys
from collections.abc import Callable, Iterator
from functools import partial
from itertools import islice
from pathlib import Path
from typing import Any, BinaryIO

from ..base.errors import ScheduleError, pick, warn
from ..base.words import amount, short
from ..homework.score import marks, table
from ..pictures.graphs.drawing import why_not_drawn
from ..pictures.graphs.model import StateGraph
from ..pictures.player import Player
from ..records.cases import observation, run_cases
from ..records.failed_tests import differences
from ..records.table import Cases
from ..runs.possible import first_schedule
from ..runs.storage import STORAGE_LAWS
from ..runs.trace import Trace
from ..schedules.clocks import in_unit_of, times_in, unix_ticks
from ..schedules.events import Event
from ..schedules.parsing.formats import TEXT, Reading, parse_with_doubts
from ..schedules.reading import named_replicas, read_schedule
from ..schedules.writing import plot, show_event
from ..search.adapters import write_adapter
from ..search.exhaustive import Progress
from ..search.found import Found, for_users
from ..search.hunt import hunt
from ..search.judge import Judge
from ..search.loading import load
from ..search.shrink import endless
from ..search.stopping import Tally
from ..types import find
from ..types.family import Version
from ..user_code.guard import Outcome, Result, guarded
from ..user_code.limits import now
from .terminal import progress_bar, progress_line, warnings_on

SECONDS = 20  # for a run, and for a hunt that finds nothing
OWN = "your own class, as package.module:MySet or homework.py:MySet"


def version_of(options: argparse.Namespace) -> Version:
    """Return the requested version: a name, or a class that is loaded."""
    family, version = find(options.family), options.version
    if ":" not in version:
        return str(pick(version, family.versions, "version", f", or {OWN}"))
    if not sys.flags.safe_path and os.getcwd() not in sys.path:
        # `python -m crdtviz` adds the current folder, but the command does not. For a file, it is only a last resort.
        is_file = version.rpartition(":")[0].endswith(".py")
        sys.path.insert(len(sys.path) if is_file else 0, os.getcwd())
    loaded: Version = load(version)
    return loaded


def as_json(answer: Any) -> str:
    """Return a result as JSON. It has only ASCII characters, which no terminal or shell changes."""
    return json.dumps(answer, default=str)


def do_check(options: argparse.Namespace) -> tuple[str, int]:
    law = options.law or "shows"
    _refuse_conflicting_flags(options, law)
    if options.family is None:
        return table()
    if options.table or options.version is None:
        return _table_of_cases(options)
    return _check_version(options, law)


def _refuse_conflicting_flags(options: argparse.Namespace, law: str) -> None:
    """Raise ScheduleError if the flags of `check` contradict each other, or need an argument that is missing."""
    if options.json and options.table:
        raise ScheduleError("--json and --table are two forms of the answer; choose one")
    if options.json and options.version is None:
        raise ScheduleError("name a data type and a version, as in: check or_set broken --json")
    if law != "shows" and options.version is None:
        raise ScheduleError("name a data type and a version or class, as in: check or_set broken --law agrees")
    if law != "shows" and (options.table or options.variant):
        raise ScheduleError("the published cases test only the law shows; leave out --law, or --table and --variant")
    if options.family is None and (options.table or options.variant):
        raise ScheduleError("name a data type, as in: check or_set --variant 2")


def _check_version(options: argparse.Namespace, law: str) -> tuple[str, int]:
    """Test one version with the published cases and, unless a variant is chosen, with the searches."""
    version = version_of(options)
    (name,) = named(version)
    results = run_cases(options.family, version, options.variant) if law == "shows" else []
    if options.variant and not results:
        problem = f"the data type {options.family} has no published cases that apply to {short(name)}"
        raise ScheduleError(f"{problem}; leave out --variant")
    cases = [observation(case, result) for case, result in results]
    parts = [] if options.variant else marks(options.family, version, options.seconds, law=law)
    passed = all(one["passed"] for one in cases + parts)
    status = 0 if passed else 1
    if options.json:
        return as_json({"observations": cases + parts, "passed": passed}), status
    lines = [_verdict(name, cases + parts)]
    if cases:
        lines += _lines_of_cases(cases, results)
    for part in parts:
        lines += _lines_of_part(part)
    if any(part.get("unfinished") for part in parts):
        lines.append(f"Each stage had {amount(options.seconds, 'second')}; --seconds sets another limit.")
    return "\n".join(lines), status


def _lines_of_cases(cases: list[dict], results: list[tuple]) -> Iterator[str]:
    """Say how many published cases pass, and what is wrong in the others."""
    passed = sum(case["passed"] for case in cases)
    yield f"{'✓' if passed == len(cases) else '✗'} {passed} of {len(cases)} published cases pass"
    for (case, result), difference in zip(results, differences(results)):
        if difference:
            yield f"    {case.case}, variant {case.variant}: {difference}"
        if result.timed_out:
            yield "    The cases after it were not run."
            break


def _verdict(name: str, results: list[dict[str, Any]]) -> str:
    """Say whether a version passes all cases and searches, fails one, or has reached a limit."""
    open_results = [result for result in results if not result["passed"]]
    if not open_results:
        return f"✓ {name} passes."
    if all(result.get("unfinished") for result in open_results):
        return f"? The check of {name} is not finished, and has found no mistake so far."
    return f"✗ {name} does not pass."


def _lines_of_part(part: dict[str, Any]) -> list[str]:
    """Describe one part of the result of `marks`."""
    earned, possible = part["points"]
    mark = "✓" if part["passed"] else "✗"
    if part.get("unfinished"):
        mark = "?"
    score = f"{mark} {earned} of"
    if isinstance(part["actual"], int):
        heading = f"{score} {possible} random schedules pass"
        details = [part["note"]]
    else:
        heading = f"{score} {amount(possible, 'point')} for the test that {part['check']}"
        details = [part["actual"] or part["note"]]
        if 0 < earned < possible:
            lengths = f"all schedules of up to {amount(earned, 'step')} with two replicas"
            details.append(f"It earns {amount(earned, 'point')} because it passes {lengths}.")
    return [heading, *(f"    {detail}" for detail in details if detail)]


def _table_of_cases(options: argparse.Namespace) -> tuple[str, int]:
    """Return the table of a record; and 1 if the named version, or else the fixed one, fails a case."""
    versions: list[Version] = list(find(options.family).versions)
    judged = version_of(options) if options.version else "fixed"
    if judged not in versions:
        versions.append(judged)
    cases = Cases(options.family, versions, variant=options.variant or 1)
    passed = cases.passed[versions.index(judged)]
    return str(cases), 0 if passed == len(cases.rows) else 1


def named(version: Version) -> dict[str, Version]:
    """Return a version with its own name: a Player of one version would not reveal that it is "broken"."""
    return {version if isinstance(version, str) else version.__name__: version}


def when(result: Result) -> str:
    """Say at which point of a schedule a class has stopped."""
    schedule = result.origin.schedule
    return f"after {plot(schedule)}" if schedule else "before the first event"


def _in_time(run: Callable[[], Any], schedule: list[Event]) -> Any:
    """Return the result of a function that runs a schedule. Raises ScheduleError if it does not end."""
    seconds = SECONDS + len(schedule)  # a long schedule may take longer
    result = guarded(run, seconds=seconds)
    if result.timed_out:
        raise ScheduleError(f"no answer in {seconds} seconds, {when(result)}: look for an infinite loop")
    if result.failed:
        raise result.error
    return result.value


def do_run(options: argparse.Namespace) -> tuple[str, int]:
    # Reading imports libraries. It comes before the user's class is loaded, whose folder could hide one of them.
    schedule, names = read(options)
    version = version_of(options)
    run = partial(Player, options.family, schedule, names, named(version), clocks=options.clocks)
    player = _in_time(run, schedule)
    if not options.json:
        return str(player), 0
    trace = player.traces[0]
    shows, right = ([each(k) for k in range(len(trace) + 1)] for each in (trace.views, trace.right))
    answer: dict[str, Any] = {"schedule": trace.schedule, "replicas": names, "shows": shows, "right": right}
    if trace.family.clocks:
        answer["clocks"] = trace.family.clocks
    if options.ticks > 1:
        answer["ticks_per_second"] = options.ticks
    return as_json(answer), 0


def do_hunt(options: argparse.Namespace) -> tuple[str, int]:
    version = version_of(options)
    bounds = {
        "law": options.law,
        "replicas": [*islice(endless("abcd"), options.replicas or 0)],
        "elements": [*islice(endless("xyz"), options.elements or 0)],
        "max_events": options.max_events,
        "clocks": options.clocks,
    }
    given = {name: bound for name, bound in bounds.items() if bound}
    if options.json and options.as_test:
        raise ScheduleError("--json and --as-test are two forms of the same answer; choose one")
    with progress_line(None if options.json else options.terminal) as progress:
        if given.keys() - {"law"}:
            if options.seconds:
                given = {"max_events": None, **given, "seconds": options.seconds}
            found = hunt(options.family, version, **given, progress=progress, tally=options.tally)
        else:
            found = full_search(options, version, progress)
    if options.json:
        return as_json(found._asdict()), 0
    if options.as_test:
        return found.as_test().rstrip("\n"), 0
    first, *notes = found.summary()
    if found.schedule and found.outcome is Outcome.VIOLATION:
        if found.law == "agrees":  # a Player would compare each screen with the fixed version, but this law does not
            told = "\n".join([*found.steps, found.result])
        elif found.law in STORAGE_LAWS:
            told = "\n".join(found.steps)
        else:
            told = str(Player(options.family, found.schedule, found.replicas, named(version), clocks=found.clocks))
        first += f"\n{told}"
    return "\n".join([first, *notes]), 0


def full_search(options: argparse.Namespace, version: Version, progress: Progress) -> Found:
    """Run the judge. If it finds nothing, use the remaining time for longer and longer schedules."""
    began = now()
    judge = Judge(options.family, version, options.law or "shows", progress=progress, total=options.seconds)
    options.tally = judge.tally
    found = for_users(judge.verdict())
    left = (options.seconds or (0 if options.law else SECONDS)) - (now() - began)
    if found.outcome is not Outcome.PASSED or left <= 0:
        return found
    return go_on(found, options.family, version, left, progress, judge.tally)


def go_on(
    found: Found,
    family: str,
    version: Version,
    seconds: float,
    progress: Progress,
    known: Tally,
) -> Found:
    """Try longer and longer schedules after a search that `found` nothing. Return what is `known` from both.

    Half of the time is for two replicas and two elements, and half for three replicas and one element.
    """
    with_two, with_three = Tally(), Tally()
    search = partial(hunt, family, version, found.law, max_events=None, omit_advice=["reliance"])  # it was said
    notes = [found.note]
    hunts = [
        (["a", "b"], ["x", "y"], with_two),
        (["a", "b", "c"], ["x"], with_three),
    ]
    try:
        for replicas, elements, tally in hunts:
            longer = search(replicas, elements, seconds=seconds / 2, progress=progress, tally=tally)
            if longer.schedule is not None:
                return longer
            if longer.note:
                notes.append(longer.note)
    finally:  # also after a Ctrl+C
        known.reach(with_two.done, with_two.tried + with_three.tried)
    return found._replace(most=known.done, tried=known.tried, note=" Then ".join(notes))


def do_new(options: argparse.Namespace) -> tuple[str, int]:
    return write_adapter(options.family, options.file, operations=options.operations), 0


def do_marks(options: argparse.Namespace) -> tuple[str, int]:
    from ..homework.marking import mark_folder  # only here, so that `hunt` and `check` need only Jinja2

    with progress_bar(options.terminal) as progress:
        jobs = options.jobs or os.cpu_count() or 1
        what = options.family, options.folder, options.out, options.wanted
        return mark_folder(*what, jobs, progress, seconds=options.seconds, sandboxed=options.sandboxed), 0


def do_draw(options: argparse.Namespace) -> tuple[str, int]:
    libraries = [folder for folder in sys.path if folder != os.getcwd()]
    schedule, names = read(options)  # before the user's class is loaded, as in `do_run`
    versions = [version_of(options)] if options.version else list(find(options.family).versions)
    traces = []
    for version in versions:
        run = partial(Trace, options.family, version, schedule, names, options.clocks)
        traces.append(_in_time(run, schedule))

    # The user's folders are now searched last, so that a timeit.py there does not replace what matplotlib imports.
    sys.path.sort(key=lambda folder: folder not in libraries)
    if options.out.lower().endswith(".html"):
        player = Player(options.family, schedule, names, versions, clocks=options.clocks, graph=options.graph)
        player.save_html(options.out)
    else:
        from ..pictures.figures import draw_merge_graph, save, timeline

        with warnings_on(options.terminal):
            save(draw_merge_graph(traces) if options.graph else timeline(traces), options.out)
    if options.graph and (message := why_not_drawn([StateGraph(trace) for trace in traces])):
        return f"{message} The picture shows the timeline instead.", 0
    return "", 0


def read(options: argparse.Namespace) -> tuple[list[Event], tuple[str, ...]]:
    """Return the checked schedule, and its replicas: those of `--replicas`, or those that occur in it.

    Sets `options.ticks` to how many of its times make a second, and converts `options.clocks` to that unit.
    """
    with warnings_on(options.terminal):  # on its own, because the encoding may explain a later error
        text = text_of(options.schedule)
    family = find(options.family)
    reading = parse_with_doubts(text, family.events)
    with warnings_on(options.terminal):
        replicas = replicas_of(options, reading)
        has_clocks = bool(options.clocks or reading.parsed.clocks)
        schedule, names = read_schedule(reading, replicas, family.events, has_clocks=has_clocks)
    times = times_in(schedule, family.events)
    options.ticks = reading.ticks or unix_ticks(times)
    if options.clocks:
        options.clocks = in_unit_of(times, options.ticks, options.clocks)
    else:
        options.clocks = reading.parsed.clocks
    return schedule, names


def text_of(file: str) -> str:
    """Return the text of a file, or of standard input for `-`."""
    if file != "-":
        with Path(file).open("rb") as stream:
            return _read_text(stream, file)
    if sys.stdin is None:
        raise ScheduleError("there is no standard input; name a file instead of -")
    return _read_text(sys.stdin.buffer, file)


def _read_text(stream: BinaryIO, name: str) -> str:
    """Read and decode a file, which may be endless. Raises ScheduleError if it is too long, or is not text."""
    from ..base.decoding import decoding

    most = 4 * (TEXT + 1)  # a character has up to four bytes, and a byte order mark does not count
    data = stream.read(most + 1)
    if len(data) > most:
        raise ScheduleError(f"the schedule: {short(name)} has too many characters; the limit is {TEXT:,}")
    result = decoding(data)
    text = result.unicode_markup or ""
    if "\0" in text:
        raise ScheduleError(f"{short(name)} cannot be read as text; save it as plain text or CSV, in UTF-8")
    encoding = str(result.original_encoding)
    is_unicode = encoding.startswith("utf") and not result.contains_replacement_characters
    if text and not is_unicode:
        what = f"{short(name)} is not valid UTF-8, and was read as {encoding}"
        warn(f"{what}, so names may have wrong letters; save it as UTF-8")
    return text


def replicas_of(options: argparse.Namespace, reading: Reading) -> list[str]:
    """Return the replicas of `--replicas`, or else those that occur in a schedule."""
    if options.replicas is not None:
        return [name.strip() for name in options.replicas.split(",")]
    family = find(options.family)
    if names := named_replicas(reading, family.events):
        return names
    read_schedule(reading, ["a"], family.events)  # reports malformed events, if there are any
    line = show_event(first_schedule(family, ["a"])[0])
    raise ScheduleError(f"{short(options.schedule)} contains no event; write one event per line, such as: {line}")

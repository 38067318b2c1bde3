"""Find the columns of a table, or the keys of a JSON object, that hold the parts of an event."""

import csv
import math
import re
from collections.abc import Mapping, Sequence
from typing import Any

from ...base.errors import ScheduleError

Lines = Sequence[tuple[int, str]]  # each with its number

SEPARATORS = ",;\t|"
# The names that columns and JSON keys have elsewhere. Where an event needs several, the first that is there counts.
REPLICA = "replica device node actor who client user peer site machine host"
EVENT = "event kind action operation op type method command"
ITEM = "element item key name thing object note title field record document file row task entry what value"
COLUMNS = {
    "replica": f"{REPLICA} source from",
    "leaver": f"leaver {REPLICA}",
    "device": REPLICA,
    "source": f"source from src sender {REPLICA}",
    "outsider": f"outsider source from {REPLICA}",
    "destination": f"destination to dst dest target receiver {REPLICA} {ITEM}",
    "element": ITEM,
    "value": f"value text content body new {ITEM}",
    "timestamp": "timestamp time ts at when date clock updated modified created",
    "number": "number n change",
    "sent": "sent",
    "position": "position pos index offset",
    "letter": f"letter char character text {ITEM}",
    "amount": "amount",  # of an increment or a decrement
    "length": "length len count amount",  # of a delete
}
KNOWN_COLUMNS = {*" ".join((EVENT, *COLUMNS.values())).split()}
UNDIRECTED = {*REPLICA.split(), *ITEM.split()}  # these do not say whether a replica sends or receives
_NUMBERING = "# no nr step seq"
HARMLESS = f"{COLUMNS['timestamp']} {REPLICA} {_NUMBERING} n number index line comment".split()
_REMARKS = "notes comments description remark remarks".split()  # columns that hold free text
NO_VALUE = ("-", "NaN")  # what people and programs write into a cell that a row does not need
IDENTIFIER = re.compile(r"(?i:(?:^|[^a-z])(?:uu)?id)$|[a-z]I[dD]$")  # id, request_id, requestId
ALL_IS_WELL = {*"ok okay success successful succeeded done complete completed passed info debug".split()}
FAILURES = {  # whole words that say that a step did not happen
    *"fail fails failed failure error errored timeout timed lost rejected refused denied declined aborted".split(),
    *"cancelled canceled dropped discarded ignored skipped blocked throttled conflicted reverted interrupted".split(),
    *"crashed expired stalled stopped suspended disconnected pending queued deferred delayed postponed retried".split(),
    *"unsuccessful timedout timed-out timed_out".split(),
}
_SUCCESS = {  # the names of columns, and the values that mean success only there
    "|".join(ALL_IS_WELL): "true|yes|1",
    "errors?|err|failed|failure": "false|no|none|null|0|-",
    "(?:http)?status(?:code)?|result|outcome": "20[014](?: ok)?|true",
}


def column(name: Any) -> str:
    """Return the name of a column or a JSON key as in `COLUMNS`, for example `note` for `noteId`."""
    plain = re.sub(r"[^a-z]", "", str(name).lower())
    forms = (plain, *(plain.removesuffix(end) for end in ("id", "name", "at")))
    return next((form for form in forms if form in KNOWN_COLUMNS), str(name).strip())


def may_matter(name: str, value: Any) -> bool:
    """Return whether a value that an event does not use may change its meaning, as `status: failed` does."""
    written = str(value).lower()
    if is_blank(value) or column(name).lower().rstrip(".") in HARMLESS or written in ALL_IS_WELL:
        return False
    letters = re.sub(r"[^a-z]", "", name.lower())
    if letters in _REMARKS:
        return _reports_a_failure(written)
    for names, values in _SUCCESS.items():
        if re.fullmatch(names, letters) and re.fullmatch(values, written):
            return False
    return column(name) in KNOWN_COLUMNS or not IDENTIFIER.search(name)


def is_blank(value: Any) -> bool:
    """Return whether a value stands for an empty cell. Where an item or a letter is needed, it can still be one."""
    return value in NO_VALUE or (isinstance(value, float) and math.isnan(value))


def _reports_a_failure(remark: str) -> bool:
    """Return whether a remark is like "sync rejected" or "not sent". Later words are often about the symptom."""
    words = re.findall("[a-z]+", remark)
    if "failed" in words:
        return True
    return any(word in FAILURES or word in ("not", "never") for word in words[:2])


def number_of(record: Mapping[str, Any]) -> str:
    """Return the number that a row or an object gives its step, or ""."""
    for name, value in record.items():
        plain = column(name).lower().rstrip(".")
        if plain in _NUMBERING.split():
            return str(value)
    return ""


def columns(line: str, separator: str) -> list[str]:
    """Split a row of a table into its cells."""
    line = line.strip("|") if separator == "|" else line
    try:
        row = next(csv.reader([line], delimiter=separator, skipinitialspace=True), [])
    except csv.Error:  # such a long line is no row
        return []
    return [cell.strip() for cell in row]


def header(lines: Lines) -> tuple[int, list[str], str]:
    """Find the header of a table: the place of the first row, the names of the columns, and what separates them."""
    for place, (_, code) in enumerate(lines[:20], 1):  # only a title can stand above it
        for separator in SEPARATORS:
            names = [column(name) for name in columns(code, separator)]
            if {*names} & {*EVENT.split()} and {*names} & {*COLUMNS["source"].split()}:
                return place, names, separator
    return 0, [], ","


def labelled(names: Sequence[str], cells: Sequence[str]) -> dict[str, str]:
    """Return the cells of a row by the names of their columns. A column without a name of its own gets its number."""
    row: dict[str, str] = {}
    for number, cell in enumerate(cells, 1):
        name = names[number - 1] if number <= len(names) else ""
        if not name and number == 1:
            name = "#"  # programs number their rows in a first column
        elif not name or name in row:
            name = f"column {number}"
        row[name] = cell
    return row


def empty_cell(kind: str, role: str) -> ScheduleError:
    """Return the error for a row or an object that lacks an argument of its event."""
    what = "item (element)" if role.endswith("element") else role
    return ScheduleError(f"the {what} of this {kind} is missing; fill it in")

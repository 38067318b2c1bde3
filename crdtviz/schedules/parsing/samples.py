"""Examples of steps for error messages, with the names that the schedule uses."""

import re
from collections.abc import Iterable, Mapping, Sequence

from ..events import REPLICA_ROLES, Grammar, named_arguments, with_common
from ..writing import show_step
from .forms import NO_NAMES, PREPOSITIONS

NamesByRole = Mapping[str, str]

_SHORT_AND_PLAIN = re.compile(r"[^\W\d][\w -]{0,19}|\d{1,8}")
SAMPLES = {  # the arguments of an example, by the last word of their role; any other role gets the replica
    "replica": "phone",
    "destination": "tablet",
    "outsider": "printer",
    "element": "milk",
    "value": "text",
    "letter": "x",
    "timestamp": 5,
    "number": 1,
    "sent": 2,
    "position": 0,
}


def sample_step(kind: str, roles: Sequence[str], names: NamesByRole) -> str:
    """Return an example of one kind of event, in quotes. The `names` replace some of the SAMPLES."""
    samples = {**SAMPLES, **names}
    last_words = [role.split()[-1] for role in roles]
    event = kind, *(samples.get(word, samples["replica"]) for word in last_words)
    return f'"{show_step(event, roles)}"'


def present_names(
    schedule: Sequence,
    events: Grammar,
    replicas: Iterable[str],
) -> NamesByRole:
    """Return names for examples, by role: the first ones in a schedule, which may have malformed events."""
    known = with_common(events)
    names: dict[str, str] = {}
    named = []
    for index, role, name in named_arguments(schedule, events):
        kind, *arguments = schedule[index]
        is_complete = len(arguments) == len(known[kind])
        if not is_complete or not _suits_an_example(name, known):
            continue
        if role in REPLICA_ROLES:
            named.append(name)
        elif role.endswith(("element", "value")):
            names.setdefault(role.split()[-1], name)
    named += [name for name in replicas if _suits_an_example(name, known)]
    named += [str(SAMPLES["replica"]), str(SAMPLES["destination"])]
    names["replica"], names["destination"], *_ = dict.fromkeys(named)
    return names


def _suits_an_example(name: str, events: Grammar) -> bool:
    """Return whether a name is short, and is read as a name in every example."""
    keywords = {*NO_NAMES, *PREPOSITIONS, *events, "time"}
    if name.lower() in keywords:
        return False
    return bool(_SHORT_AND_PLAIN.fullmatch(name))

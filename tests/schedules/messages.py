"""Read a schedule, and collect the warnings and errors."""

import warnings

from crdtviz import FAMILIES, ScheduleError, ScheduleWarning, read_schedule
from crdtviz.schedules.reading import named_replicas


def read(text, family="or_set", replicas=None):
    """The events of a text, or None, and all messages. By default, the replicas are those that occur in it."""
    grammar = FAMILIES[family].events
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always", ScheduleWarning)
        try:
            events, _ = read_schedule(text, replicas or named_replicas(text, grammar) or ["a"], grammar)
        except ScheduleError as error:
            return None, [str(error)]
    return [[*event] for event in events], [str(warning.message) for warning in caught]


def refusal(text, family="or_set", replicas=None):
    events, [message] = read(text, family, replicas)
    assert events is None
    return message

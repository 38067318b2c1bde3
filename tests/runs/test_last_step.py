"""A negative step counts from the end, in every method that takes a step."""

import inspect
from collections.abc import Iterator
from functools import cache

import pytest

from crdtviz import Player, Trace
from crdtviz.runs.network import Network

SCHEDULES = {
    "or_set": "add ana milk; add ben eggs; rem ana milk; ana -> ben",
    "lww_element_set": "add ben eggs 1; reset ana; rem ana eggs 2; ana -> ben; add ana eggs 1",
}


def methods_with_a_step(made):
    for name, method in inspect.getmembers(made, inspect.isfunction):
        if not name.startswith("_") and ("k" in inspect.signature(method).parameters or name == "fault"):
            yield pytest.param(made, name, id=f"{made.__name__}.{name}")


@cache
def player_for(family):
    return Player(family, SCHEDULES[family])


def call(made, name, family, step):
    player = player_for(family)
    trace = player.traces[0]
    values = {"k": step, "name": "ben", "item": "eggs", "element": "eggs", "count": 1, "law": "shows", "effort": 1000}
    if made is Trace:
        method = getattr(trace, name)
        values.update(at=step, version=trace.version)
    else:
        method = getattr(player, name)
        values.update(at=None, source=None, version=0, trace=trace)
    result = method(**{key: values[key] for key in inspect.signature(method).parameters if key in values})
    if isinstance(result, Network):
        return result.schedule
    return list(result) if isinstance(result, Iterator) else result


@pytest.mark.parametrize("family", SCHEDULES)
@pytest.mark.parametrize(("made", "name"), [*methods_with_a_step(Trace), *methods_with_a_step(Player)])
def test_a_negative_step_counts_from_the_end(made, name, family):
    last = len(SCHEDULES[family].split(";"))
    assert call(made, name, family, -1) == call(made, name, family, last)
    assert call(made, name, family, -last) == call(made, name, family, 1)


def test_there_is_no_step_before_the_start():
    with pytest.raises(IndexError, match="0 to 4"):
        Trace("or_set", "broken", SCHEDULES["or_set"]).why(-6)

"""The documented attributes of results are plain data, which any library can store."""

import pytest
import yaml

from crdtviz import Exercise, Trace, Workshop, hunt, marks, seek, shrink, verify
from crdtviz.base.words import plain_spaces, short


def crashes(self, replica, element, counter):
    return replica + counter


def workshop(rule):
    result = Workshop("or_set", rule)
    names = "solved reason hints score"
    return {name: getattr(result, name) for name in names.split()}


def exercise(answer):
    result = Exercise("covers", answer)
    return [result.solved, result.reason, str(result.report)]


def trace(family):
    found = hunt(family, "broken")
    result = Trace(family, "broken", found.schedule, found.replicas)
    return [result.schedule, result.replicas, result.violations, result.why(-1), result.views(-1), result.right(-1)]


RESULTS = {
    "an unfinished hunt": lambda: hunt("or_set", "fixed", max_events=9, seconds=0.01)._asdict(),
    "a hunt that passes": lambda: hunt("or_set", "fixed", max_events=2)._asdict(),
    "a hunt with an error": lambda: hunt("or_set", crashes)._asdict(),
    "a hunt with a find": lambda: hunt("lww_map", "attempt")._asdict(),
    "an unfinished search": lambda: seek("or_set", "fixed", seconds=0.001)._asdict(),
    "a search with a find": lambda: seek("lww_element_set", "broken")._asdict(),
    "verify": lambda: verify("counter", "fixed")._asdict(),
    "marks": lambda: [marks("or_set", version) for version in ("broken", "fixed", crashes)],
    "shrink": lambda: shrink("counter", "broken", "increment a; increment b; a -> b"),
    "a set's trace": lambda: trace("or_set"),
    "a text's trace": lambda: trace("text")[1:],  # its events have their wording, as Found explains
    "a map's trace": lambda: trace("lww_map"),
    "a solved workshop": lambda: workshop(lambda self, *parts: parts),
    "a workshop with a find": lambda: workshop(lambda *_: 1),
    "a workshop with an error": lambda: workshop(lambda *_: []),
    "an exercise": lambda: exercise(lambda a, b: a > b),
}


@pytest.mark.everyday
@pytest.mark.parametrize("name", RESULTS)
def test_a_result_can_be_stored_as_yaml(name, small_search):
    stored = yaml.safe_dump(RESULTS[name]())  # it refuses subclasses of str and tuple
    assert yaml.safe_load(stored)


def test_a_no_break_space_in_a_quoted_value_does_not_become_an_ordinary_one():
    assert plain_spaces(short("\xa0")) != short(" ")


def test_a_regression_test_has_ordinary_spaces():
    assert "at time 1" in hunt("lww_element_set", "broken").as_test()

"""In the exercises, no wrong answer gets a bare "Solved", and no right one is rejected."""

import builtins
import time
import tomllib
from pathlib import Path

import pytest

from crdtviz import FAMILIES, Workshop, load
from tests import says
from tests.cases import slow

ANSWERS = tomllib.loads(Path(__file__).with_name("answers.toml").read_text(encoding="utf-8"))
NAMES = {  # as in the lessons
    "lww_element_set": (["ana", "ben"], ["milk", "eggs"]),
    "or_set": (["nora", "omar"], ["lake", "park"]),
    "mv_register": (["mia", "noah"], ["Park", "Beach", "Garden", "Lake", "Zoo", "Pool"]),
    "causal_context": (["ana", "ben"], ["pills", "food"]),
    "tombstone_gc": (["door", "laptop"], ["tom"]),
}
TAG = "def tag(self, replica, element, counter):\n    "


@pytest.fixture
def workshop(tmp_path):
    """A function that runs the exercise of a data type with some code."""

    def run(family, code):
        file = tmp_path / "answer.py"
        file.write_text(code, encoding="utf-8")
        rule = load(f"{file}:{FAMILIES[family].rule}")
        return Workshop(family, rule, *NAMES[family])

    return run


@pytest.mark.slow
@pytest.mark.parametrize(
    ("family", "answer"),
    [pytest.param(family, answer, id=f"{family}: {answer['name']}") for family in NAMES for answer in ANSWERS[family]],
)
def test_an_answer_gets_the_verdict_of_its_label(family, answer, workshop, small_search):
    result = workshop(family, answer["code"])
    if answer["right"]:
        assert result.solved
    else:
        assert not result.solved or result.report.remarks


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("code", "call"),
    [
        (f"import time\n{TAG}return time.time()", "time.time()"),
        slow(f"from time import perf_counter_ns as ticks\n{TAG}return counter, ticks()", "ticks()"),
        slow(f"import datetime\n{TAG}return element, datetime.datetime.now(datetime.UTC)", "now("),
        slow(f"{TAG}import time; print(replica); return hash(time.time_ns())", "time_ns()"),
    ],
)
def test_a_tag_that_only_the_clock_makes_unique_is_not_solved(code, call, workshop):
    usual = time.time, builtins.__import__
    result = workshop("or_set", code)
    assert not result.solved and says(result.reason, f"same time … {call} … omar … lake")
    assert says(" ".join(result.report.steps), "omar's lake gets tag … nora's lake already has") and result.hints
    assert (time.time, builtins.__import__) == usual
    assert workshop("or_set", code).report.player == result.report.player


@pytest.mark.parametrize(
    ("code", "remark"),
    [
        (f"import itertools\nnumbers = itertools.count()\n{TAG}return next(numbers)", "global variable"),
        slow(f"used = []\n{TAG}used.append(element); return len(used)", "global variable"),
        slow(f"import time\n{TAG}return replica, counter, time.time()", "clock … time.time()"),
        slow(f"import time, uuid\n{TAG}return time.time(), uuid.uuid4()", "clock … random … uuid4"),
        slow(f"import uuid\n{TAG}return uuid.uuid1()", "random … uuid1"),
        slow(f"{TAG}return hash((replica, counter))", "hash"),
    ],
)
def test_what_the_search_cannot_vary_is_named_next_to_the_tick(code, remark, workshop, small_search):
    result = workshop("or_set", code)
    assert result.solved and says(" ".join(result.report.remarks), remark)


def test_a_rule_that_uses_only_its_arguments_gets_no_remark(workshop, small_search):
    result = workshop("or_set", f"{TAG}return replica, counter")
    assert result.solved and not result.report.remarks


def test_a_family_gets_the_same_tests_and_hints_as_its_name():
    def tag(self, replica, element, counter):
        return counter

    by_name, by_family = Workshop("or_set", tag), Workshop(FAMILIES["or_set"], tag)
    assert by_name.hints and (str(by_family.report), by_family.hints) == (str(by_name.report), by_name.hints)

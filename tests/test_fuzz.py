"""Whatever people type or plug in ends in an answer or in one line: never in a stack trace, and never without end.

`make test` tries a few hundred things, the same in every run. `make fuzz` tries others each time, for some minutes.
"""

import itertools
import json
import random
import re
import time
import warnings
from contextlib import suppress

import pytest
from hypothesis import HealthCheck, example, given, settings
from hypothesis import strategies as st

from crdtviz import FAMILIES, ScheduleError, Trace, solve
from crdtviz.pictures.player import Player
from crdtviz.records.cases import RECORDS, fixtures
from crdtviz.schedules.reading import named_replicas, read_schedule
from crdtviz.schedules.writing import show_schedule
from crdtviz.widgets.exercises.workshop import Workshop
from crdtviz.widgets.playground.edits import tidied
from tests.search.faulty import Hostile

# an interrupt may come while Hypothesis listens to the garbage collector: it is lost there, and comes again
pytestmark = pytest.mark.filterwarnings("ignore:Exception ignored", "ignore::crdtviz.ScheduleWarning")
RIGHT = "add a x 1,add a x,add b y,rem a x 2,rem a x,merge a b,merge b a,write a x,delta a b 1,ack a b,purge a,depart b"
MARKS = [*"#\"'\\[],{\0\x85\u2028\u202e\ud800é١²", "שלום", "-1", "1.0", "", " "]
WORDS = st.sampled_from(sorted({*re.split("[ ,]", RIGHT), *MARKS})) | st.text(max_size=3)
LINES = st.sampled_from(RIGHT.split(",")) | st.lists(WORDS, max_size=6).map(" ".join)
PIECES = """
    phone phone a b milk milk adds add set removed merges sync pulls ack deliver purge the its to from on at is step
    time with 's -> <-> = : . ; , | @ " ' ` ** ( ) [ ] 1 5 9:05 2026-06-19 ERROR Device A shows copy #
"""
SENTENCE = st.lists(st.tuples(st.sampled_from(PIECES.split()), st.sampled_from([" ", " ", " ", "", ","])), max_size=7)
SENTENCES = st.lists(SENTENCE.map(lambda pairs: "".join(map("".join, pairs))), min_size=1, max_size=2).map("\n".join)
# for what takes long; all examples can share the fixture `short_limits`
FEW = settings(max_examples=settings().max_examples // 4, suppress_health_check=list(HealthCheck))
ODD = st.recursive(
    st.none() | st.sampled_from([0, 1, True, 10**99]) | st.floats() | st.binary(max_size=2) | WORDS,
    lambda inner: st.lists(inner, max_size=5) | st.dictionaries(st.sampled_from(["dots", "vv", "cloud", "a"]), inner),
    max_leaves=15,
)


def as_json(held):
    return json.dumps(held, default=repr)


def one_line(error):
    """One short line, and one more for each other bad event or line."""
    first, *others = str(error).encode().splitlines()
    assert all(len(line.decode()) < 400 for line in (first, *others)), error
    assert all(line.startswith((b"event ", b"line ")) for line in others), error


@pytest.mark.everyday
@given(
    st.sampled_from([*FAMILIES]), st.lists(LINES, max_size=9).map("\n".join) | st.lists(ODD, max_size=4).map(as_json)
)
def test_every_text_can_be_stepped_or_gets_one_line(family, text):
    try:
        names = named_replicas(text, FAMILIES[family].events) or ["a"]
        schedule, _ = read_schedule(text, names, FAMILIES[family].events)
        assert read_schedule(show_schedule(schedule), names, FAMILIES[family].events)[0] == schedule
        assert len(Player(family, schedule, names).words()) == len(schedule)
    except ScheduleError as error:
        one_line(error)


@given(st.sampled_from([*FAMILIES]), st.sampled_from(["", "op,device,item,to,time,,status\n"]), SENTENCES)
def test_every_sentence_is_read_or_gets_one_line(family, header, sentences):
    text, grammar = header + sentences, FAMILIES[family].events
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        try:
            names = named_replicas(text, grammar) or ["a"]
            schedule, _ = read_schedule(text, names, grammar)
            assert read_schedule(tidied(text, names, FAMILIES[family]), names, grammar)[0] == schedule
        except ScheduleError as error:
            one_line(error)
    for warning in caught:
        one_line(warning.message)


@pytest.mark.everyday
@given(st.sampled_from([*FAMILIES]) | ODD, st.sampled_from(["broken", "fixed"]) | ODD, st.lists(ODD, max_size=5))
def test_whatever_is_asked_ends_in_an_answer_or_in_one_line(family, version, arguments):
    for call in (solve, Trace) if len(arguments) == 2 else (solve,):
        try:
            answer = call(family, version, *arguments)
        except ScheduleError as error:
            one_line(error)
        else:
            assert answer is not None


@pytest.mark.everyday
@pytest.mark.parametrize("family", RECORDS)
def test_one_wrong_argument_in_a_published_case_is_one_line(family):
    arguments = fixtures(family)[0].args
    for place in range(len(arguments)):
        for odd in (None, 7, [None], [["x"]], "[" * 100_000, 10**10_000, {"dots": 3}, object(), b"x", iter(())):
            with suppress(ScheduleError):
                solve(family, "fixed", *arguments[:place], odd, *arguments[place + 1 :])
    with pytest.raises(ScheduleError):
        solve(family, "fixed")


def raises(error):
    def method(*_):
        raise error

    return method


def loops(*_):
    while True:
        pass


def endless(*_):
    """A plain count would fill the memory: no time limit interrupts `frozenset(itertools.count())`."""
    return (number for number in itertools.count())


def recurses(*_):
    recurses()


def empties(self, *given):
    for thing in (self, *given):
        getattr(thing, "__dict__", {}).clear()


def swaps(self, *given):
    for thing in given:
        thing.__dict__, self.__dict__ = self.__dict__, thing.__dict__


def keeps(what):
    def method(self, *_):
        self.kept = what()

    return method


def says(what):
    return lambda *_: what


ANSWERS = [
    None,
    0,
    "milk",
    [None],
    [1, "a"],
    {"x": 1},
    {"x"},
    [[]],
    Hostile(),
    [Hostile()],
    [float("nan")],
    ["\ud800<b>\n"],
]
ERRORS = [ValueError("a\nb"), SystemExit(3), ScheduleError("no"), KeyError(Hostile()), MemoryError()]
KEPT = [Hostile, random.random, lambda: (x for x in "ab"), lambda: loops, time.monotonic]
DOES = [*map(says, ANSWERS), *map(raises, ERRORS), *map(keeps, KEPT), loops, recurses, empties, swaps]
DOES += [endless, lambda *_: print("\x1b[2J" * 99), lambda *_: input("Well?")]
DOES += [lambda *_: time.sleep(99)]


def judged(family, theirs):
    """Judges a class or a rule as a notebook does; there is always something to read."""
    workshop = Workshop(family, theirs, seconds=0.2)
    assert workshop.reason
    assert all(map(str.encode, workshop._repr_mimebundle_().values()))


@pytest.mark.slow
@FEW
@given(st.sampled_from([*FAMILIES]), st.data())
def test_classes_that_lie(short_limits, family, data):
    fixed = FAMILIES[family].fixed
    names = data.draw(st.lists(st.sampled_from(["__init__", "view", *FAMILIES[family].events]), min_size=1, max_size=2))
    judged(family, type("Lies", (fixed,), {name: data.draw(st.sampled_from(DOES)) for name in names}))


@pytest.mark.everyday
@FEW
@given(st.sampled_from([*FAMILIES]), st.sampled_from(DOES))
@example(family="causal_context", does=says(["\ud800"]))
@example(family="counter", does=keeps(Hostile))
def test_rules_that_do_anything_but_their_work(short_limits, family, does):
    judged(family, does)

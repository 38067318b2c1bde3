"""The project for students: what each rule means, and that no solution of one rule or of a lesson solves another.

Solutions are not kept here, because students can read this repository.
"""

from itertools import islice, permutations

import pytest

from crdtviz import ScheduleError, Trace, hunt
from crdtviz.homework.score import marks
from crdtviz.models import OrFixed
from crdtviz.search.adapters import adapter
from crdtviz.search.random_runs import random_schedules
from crdtviz.types import KNOWN, find
from crdtviz.types.playlist import RULES, task
from tests import says
from tests.homework.marks import growth_of
from tests.project.manual import read

NAMES = ["ana", "ben", "cleo"]
NUMBERS = range(1, len(RULES) + 1)
ONE, TWO = "add ana waltz\nmerge ana ben\n", "add ana waltz\nadd ben waltz\nmerge ana ben\nmerge ben ana\n"


@pytest.mark.parametrize(
    ("schedule", "shows"),  # whether the last phone shows the song, under each rule
    [
        (ONE, "yes no yes no no"),  # one guest wants it
        (f"{ONE}rem ben waltz", "yes no no no no"),  # another guest removes it, and knew of the wish
        (f"{ONE}rem ana waltz\nmerge ana ben", "no no no no no"),  # the same guest does
        (f"{ONE}rem ben waltz\nadd ana waltz\nmerge ana ben", "yes no no no no"),  # she wants it again meanwhile
        (f"{ONE}rem ben waltz\nmerge ben ana\nadd ana waltz", "yes no yes no no"),  # … or knows of the removal
        (TWO, "yes yes yes yes yes"),
        (f"{TWO}rem ana waltz", "yes no no no no"),
        (f"{TWO}rem ana waltz\nadd ana waltz", "yes no yes yes no"),
        (f"{TWO}rem ana waltz\nadd cleo waltz\nmerge cleo ana", "yes no no yes no"),  # Cleo knew nothing
        (f"{TWO}rem ana waltz\nadd cleo waltz\nadd ben waltz\nmerge cleo ben\nmerge ana ben", "yes yes no yes no"),
    ],
)
def test_each_rule_shows_what_its_text_says(schedule, shows):
    last = {"ana": 0, "ben": 1}[schedule.split()[-1] if "merge" in schedule.splitlines()[-1] else schedule.split()[-2]]
    seen = [Trace(f"playlist:{number}", "fixed", schedule, NAMES) for number in NUMBERS]
    assert [" ".join("yes" if trace.views(len(trace))[last] else "no" for trace in seen)] == [shows]


def test_a_removal_is_about_one_song():
    for number in NUMBERS:
        trace = Trace(f"playlist:{number}", "fixed", f"{TWO}add ana tango\nrem ana tango", NAMES)
        assert trace.view(len(trace), "ana") == ["waltz"]


def test_the_wrong_versions_never_remove_a_song_or_remove_it_forever():
    schedule = "add ana waltz\nrem ana waltz\nadd ana waltz"
    broken, attempt = (Trace("playlist:1", version, schedule, NAMES) for version in ("broken", "attempt"))
    assert (broken.view(2, "ana"), attempt.view(3, "ana")) == (["waltz"], [])


def test_the_task_says_how_many_guests_have_to_want_a_song():
    assert ["two guests" in task(rule) for rule in RULES] == [False, True, False, True, True]


@pytest.mark.parametrize(("one", "other"), [*permutations(NUMBERS, 2)])
def test_a_solution_of_another_year_goes_wrong(one, other):
    family = find(f"playlist:{one}")
    schedules = islice(random_schedules(family, NAMES, ["x", "y"]), 100)
    assert any(Trace(family, RULES[other - 1], schedule, NAMES).fails() for schedule in schedules)


def test_a_hunt_names_the_year_in_which_a_program_would_be_right():
    class Mine(RULES[1]):
        pass

    assert says(str(hunt("playlist:4", Mine)), "playlist:2")


@pytest.mark.slow
def test_the_definition_is_no_solution_because_it_keeps_every_step():
    *right, size = marks("playlist:5", RULES[4])
    assert all(part["passed"] for part in right) and not size["passed"]
    assert all(growth_of("playlist", rule) for rule in RULES[:4])


@pytest.mark.slow
def test_a_set_of_the_lessons_is_no_solution_either():
    class Two(OrFixed):
        def view(self):
            songs = [song for song, _ in {(song, guest) for song, (guest, _) in self.live}]
            return {song for song in songs if songs.count(song) > 1}

    assert hunt("playlist:2", Two).schedule is None
    assert "grows" in growth_of("playlist:2", Two)


@pytest.mark.parametrize("number", NUMBERS)
def test_the_starter_file_has_the_rule_of_the_year_and_runs(number):
    text, _ = adapter(f"playlist:{number}", "party.py")
    exec(text, file := {})
    assert " ".join(RULES[number - 1].__doc__.split()) in " ".join(text.split())
    trace = Trace(f"playlist:{number}", file["Party"], TWO, NAMES)
    assert trace.views(4) == [[], [], []] and trace.fails()


def test_the_docs_list_the_rules():
    guide = read("docs/homework.md")
    for number, rule in enumerate(RULES, 1):
        needed = {1: "somebody wants it", 2: "at least two guests want it"}[rule.needed]
        first = rule.__doc__.split(".")[0].removeprefix("A removal ")
        assert f"| `playlist:{number}` | {needed} | {first} |" in guide


def test_a_year_without_a_rule_gets_a_message():
    assert find("playlist").fixed is RULES[0] and KNOWN["playlist"].bounded
    with pytest.raises(ScheduleError, match='"5"'):
        find("playlist:2027")

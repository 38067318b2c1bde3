"""Where the replicas are given, a name can be typed with other capitals, as the lessons and phones write it."""

import json
import re

import pytest

from crdtviz import FAMILIES, Playground, Recording, ScheduleError, Trace, Walkthrough, show_schedule
from crdtviz.cli.entry import main
from crdtviz.schedules.writing import sentence
from crdtviz.widgets.walkthrough.walkthrough import REMOVE
from tests import says
from tests.pictures.examples import renamed
from tests.runs.random_schedules import at_random

PEOPLE = {"a": "ana", "b": "ben", "c": "cy"}
REPLICAS = ["ana", "ben"]
TYPED = "Ana adds Milk; Ben merges Ana; ben adds tea"
MEANT = [("add", "ana", "Milk"), ("merge", "ana", "ben"), ("add", "ben", "tea")]


@pytest.mark.everyday
@pytest.mark.parametrize("family", FAMILIES)
@pytest.mark.filterwarnings("ignore::crdtviz.ScheduleWarning")  # random schedules remove items that were never added
def test_capitals_in_names_change_no_event(family):
    replicas = list(PEOPLE.values())
    for seed in range(5):
        events = [renamed(event, PEOPLE) for event in at_random(family, 8, seed)]
        for text in (show_schedule(events), "\n".join(map(sentence, events))):
            typed = re.sub(r"\b(ana|ben|cy)\b", lambda name: name[0].capitalize(), text)
            assert Trace(family, "fixed", typed, replicas).schedule == Trace(family, "fixed", text, replicas).schedule


def test_items_keep_their_case():
    assert Trace("or_set", "fixed", TYPED, REPLICAS).schedule == MEANT


def test_the_command_line_uses_the_listed_spelling(tmp_path, capsys):
    (tmp_path / "steps.txt").write_text(TYPED)
    assert main(["run", "or_set", "fixed", str(tmp_path / "steps.txt"), "--replicas", "ana,ben", "--json"]) == 0
    output, warnings = capsys.readouterr()
    assert [tuple(event) for event in json.loads(output)["schedule"]] == MEANT and not warnings


def test_without_replicas_two_spellings_are_an_error():
    with pytest.raises(ScheduleError) as error:
        Trace("or_set", "fixed", TYPED)
    assert says(str(error.value), "Ben … ben")


def test_replicas_that_differ_only_in_case_stay_apart_and_a_third_spelling_is_refused():
    assert Trace("or_set", "fixed", "Ana -> ana", ["ana", "Ana"]).schedule == [("merge", "Ana", "ana")]
    with pytest.raises(ScheduleError, match="ANA"):
        Trace("or_set", "fixed", "ANA -> ana", ["ana", "Ana"])


def test_a_member_is_no_observer_with_other_capitals():
    with pytest.raises(ScheduleError, match="event 2.*member"):
        Trace("tombstone_gc", "fixed", "add Ana x; observe Ana ben", REPLICAS)


def test_a_recorded_call_needs_the_exact_name_because_the_replica_receives_it():
    story = Recording("tombstone_gc", "fixed", REPLICAS)
    with pytest.raises(ScheduleError, match="Ben"):
        story.replicas[0].depart("Ben")


def test_a_walkthrough_draws_the_steps_without_a_warning_and_keeps_their_wording():
    walkthrough = Walkthrough("or_set", "add ana eggs", REPLICAS)
    walkthrough.steps.value = f"{TYPED}; Ana merges Ben"
    assert "⚠" not in walkthrough.says.value
    walkthrough.then.value = REMOVE
    assert (walkthrough.player.schedule, walkthrough.steps.value) == (MEANT, TYPED)


def test_a_playground_uses_the_names_of_those_who_take_part():
    playground = Playground("or_set", "Ana adds eggs", REPLICAS)
    assert playground.good
    playground.story.value = TYPED
    assert playground.draft.read() == (MEANT, tuple(REPLICAS))
    assert not re.search("[⚠✗]", playground.says.value)


@pytest.mark.parametrize(
    ("steps", "replicas"),
    [("Cleo writes Zoo; cleo -> mia", ["mia", "noah", "Cleo"]), ("Cleo writes Zoo; cleo -> pia", ["Cleo", "pia"])],
)
def test_a_new_replica_of_a_walkthrough_is_one_person_whatever_its_capitals(steps, replicas):
    walkthrough = Walkthrough("mv_register", "write mia Beach", ["mia", "noah"])
    walkthrough.steps.value = steps
    walkthrough.new_names.click()
    assert list(walkthrough.player.lanes) == replicas
    assert walkthrough.player.schedule[-1][1] == "Cleo"


def test_a_playground_does_not_start_with_one_replica_in_two_spellings():
    assert not Playground("mv_register", "Cleo writes Zoo; cleo -> mia").good
    assert Playground("mv_register", [("write", "Cleo", "Zoo"), ("merge", "cleo", "mia")]).good

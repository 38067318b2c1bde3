"""Steps that the web site has saved come back with their data type, and only into the code that made them."""

import json
from itertools import count

import pytest

from crdtviz import BreakIt, Playground, Walkthrough
from crdtviz.pictures.player.quiz import questions
from tests.widgets.game import play
from tests.widgets.playground.buttons import choose, press

STORY = "or_set", "add ana milk", ["ana", "ben"]
GAME = "or_set", "broken", ["ana", "ben"], ["milk"]
CELLS = count()


@pytest.fixture
def load(run_cell):
    """Create a panel as after a reload, in a kernel that knows nothing of its cell."""

    def call(panel, arguments, code="the code"):
        return run_cell(arguments, panel=panel, code=code, cell=f"on the site, {next(CELLS)}")[0]

    return call


def shown(panel):
    return json.loads(panel._saved.children[0].value)


def give(panel, saved):
    """Enter saved steps as schedules.js does, and return the panel."""
    panel._saved.children[1].value = json.dumps({key: saved[key] for key in saved.keys() - {"isEdit", "kernel"}})
    return panel


def test_a_playground_gets_its_data_type_and_names_back(load):
    ground = load(Playground, ())
    ground.kind.value = "or_set"
    ground.names.value = "kim, lee"
    choose(ground, "kim adds eggs")
    again = give(load(Playground, ()), shown(ground))
    assert again.good and again.kind.value == "or_set"
    assert again.draft.read() == ground.draft.read()


@pytest.mark.parametrize(("arguments", "code"), [(STORY, "other code"), (("or_set", "add ana jam"), "the code")])
def test_changed_code_wins_in_a_playground_and_undo_leads_to_the_saved_steps(load, arguments, code):
    ground = load(Playground, STORY)
    ground.story.value = "add ben tea"
    again = give(load(Playground, arguments, code), shown(ground))
    assert again.story.value == arguments[1] and not shown(again)["isEdit"]
    press(again, "Undo")
    assert again.good and again.story.value == "add ben tea"


@pytest.mark.parametrize(
    ("arguments", "code", "steps"),
    [
        (STORY, "the code", "add ben tea"),
        (STORY, "other code", "add ana milk"),
        (("or_set", "add ana jam", ["ana", "ben"]), "the code", "add ana jam"),  # the story is in another cell
        (("causal_context", *STORY[1:]), "the code", "add ana milk"),
    ],
)
def test_a_walkthrough_gets_its_steps_back_only_if_its_story_and_code_are_the_same(load, arguments, code, steps):
    walkthrough = load(Walkthrough, STORY)
    walkthrough.steps.value = "add ben tea"
    again = give(load(Walkthrough, arguments, code), shown(walkthrough))
    assert again.steps.value == steps and again.player.schedule == [tuple(steps.split())]


def test_an_edit_of_an_example_keeps_its_replicas_and_clocks(load):
    def panel(*arguments):
        return Walkthrough(*arguments, examples={"slow": next(name for name in asked if "clocks" in asked[name])})

    asked = questions()
    story = "lww_element_set", "add ana milk 1", ["ana", "ben"]
    walkthrough = load(panel, story)
    walkthrough.example.value = "slow"
    walkthrough.steps.value += "; reset ana"
    again = give(load(panel, story), shown(walkthrough))
    assert again.player.family.clocks and str(again.player) == str(walkthrough.player)


def test_a_game_gets_its_steps_back_only_if_it_is_the_same_game(load):
    game = load(BreakIt, GAME)
    play(game, "ana adds milk", "ben merges ana's copy")
    assert give(load(BreakIt, GAME), shown(game)).past == game.past
    assert give(load(BreakIt, GAME, "other code"), shown(game)).past == []
    assert give(load(BreakIt, ("causal_context", *GAME[1:])), shown(game)).past == []


@pytest.mark.parametrize(("panel", "arguments"), [(Playground, STORY), (Walkthrough, STORY), (BreakIt, GAME)])
def test_neither_a_new_panel_nor_restored_steps_replace_what_is_saved(load, panel, arguments):
    fresh = load(panel, arguments)
    assert not shown(fresh)["isEdit"]
    give(fresh, shown(fresh) | {"steps": '[["add", "ben", "milk"]]'})
    assert "ben" in shown(fresh)["steps"] and not shown(fresh)["isEdit"]


def test_a_schedule_that_a_playground_keeps_for_changed_code_is_saved_with_that_code(run_cell, load):
    (ground,) = run_cell(STORY, cell="whose code changes", code="before")
    ground.story.value = "add ben tea"
    (ground,) = run_cell(STORY, cell="whose code changes", code="after")
    assert shown(ground)["isEdit"]
    assert give(load(Playground, STORY, "after"), shown(ground)).story.value == "add ben tea"


@pytest.mark.parametrize("unconfirmed", [False, True])
@pytest.mark.parametrize("panel", [Playground, Walkthrough])
def test_steps_of_release_0_16_come_back_with_the_names_that_were_accepted(load, panel, unconfirmed):
    saved = {"steps": "add kim tea", "origin": {"code": "the code"}, "unconfirmed": unconfirmed}
    restored = give(load(panel, STORY), saved)
    assert shown(restored)["steps"] == "add kim tea"
    assert bool(restored.new_names.question.names) == unconfirmed


# Browsers keep what the site has saved, so never change these examples.
STORED = [
    (
        Playground,
        STORY,
        "write ana milk",
        "b5812919e16242e7",
        {"kind": "mv_register", "names": "ana, ben", "replicas": ["ana", "ben"]},
    ),
    (
        Walkthrough,
        STORY,
        "add ben tea",
        "8cbf6b748eff788b",
        {"replicas": ["ana", "ben"], "clocks": {}, "accepted": ["ana", "ben"]},
    ),
    (BreakIt, GAME, '[["add", "ana", "milk"]]', "cfac95c5b94cf58f", {}),
]


@pytest.mark.parametrize(("panel", "arguments", "steps", "start", "settings"), STORED)
def test_steps_that_an_earlier_release_has_saved_come_back(load, panel, arguments, steps, start, settings):
    saved = {"steps": steps, "origin": {"code": "the code", "start": start, "settings": settings}}
    restored = shown(give(load(panel, arguments), saved))
    assert restored["steps"] == steps and restored["origin"]["settings"].items() >= settings.items()

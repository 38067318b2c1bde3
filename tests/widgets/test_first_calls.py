"""What a teacher tries without reading the manual either works, or says what is expected."""

from pathlib import Path

import pytest
from PIL import Image

import crdtviz
from crdtviz import FAMILIES, Exercise, Player, Playground, Quiz, ScheduleError, Trace, Walkthrough, Workshop
from crdtviz.models import OrBroken, OrFixed
from crdtviz.runs.possible import first_schedule
from crdtviz.types import KNOWN, find
from tests import says
from tests.pictures.painted import words_in

STEPS = "add ana milk; add ben eggs; rem ana milk; ana -> ben"
TRACE = Trace("or_set", "broken", STEPS)


def names_of_all_types():
    for name, family in KNOWN.items():
        for semantics in ["", *family.promises]:
            for network in ("", "repeated", "reordered", "repeated:reordered"):
                yield ":".join(filter(None, [name, semantics, network]))


@pytest.mark.everyday
@pytest.mark.parametrize("name", list(names_of_all_types()))
def test_every_data_type_is_drawn_with_every_semantics_and_network(name):
    schedule = first_schedule(find(name), ["ana", "ben"])
    assert "<svg" in Player(name, schedule, graph=True).html()


def test_a_playground_shows_a_text_on_a_network():
    assert "inserts" in Playground("text:reordered", "ana inserts x at 0").page.value


@pytest.mark.parametrize(
    ("schedule", "replicas"),
    [
        ("add phone milk; phone -> tablet", ("phone", "tablet")),
        ([("add", "cy", "tea"), ("merge", "cy", "ana"), ("merge", "ana", "bo")], ("cy", "ana", "bo")),
    ],
)
def test_the_replicas_are_taken_from_the_schedule(schedule, replicas):
    assert Trace("or_set", "fixed", schedule).replicas == replicas
    assert tuple(Player("or_set", schedule).lanes) == replicas
    assert tuple(Walkthrough("or_set", schedule).player.lanes) == replicas
    assert tuple(Playground("or_set", schedule, simple=True).phones.names) == replicas


def test_shrink_takes_the_replicas_from_the_schedule():
    assert crdtviz.shrink("or_set", "broken", f"{STEPS}; ben -> cy; add cy tea") == TRACE.schedule


@pytest.mark.parametrize(("name", "phones"), [("phone", ["phone", "ana"]), ("ben", ["ana", "ben"])])
def test_a_playground_has_a_second_phone_to_merge_with(name, phones):
    assert Playground("or_set", f"add {name} milk", simple=True).phones.names == phones


@pytest.mark.everyday
@pytest.mark.parametrize("version", [OrBroken, OrBroken.tag])
def test_a_playground_takes_a_version_after_the_data_type(version):
    assert Playground("or_set", version).page.value == Playground(version, "or_set").page.value


@pytest.mark.parametrize(("wrong", "right"), [(1, 2), (0.5, ["milk"]), (True, None)])
def test_the_options_of_a_question_can_be_any_values(wrong, right):
    asked = {"question": "What is shown?", "options": [(wrong, 0), (right, "Correct.")]}
    assert str(Quiz(asked)).endswith(str(right))
    assert f"{wrong}</label>" in Quiz(asked).html()
    assert f"○ {wrong}" in Player("or_set", STEPS, ask=asked).html()


def test_results_are_printed_as_short_texts():
    workshop, exercise = Workshop("or_set", OrBroken.tag), Exercise("numbers", {"mia": 1, "noah": 1})
    assert says(repr(TRACE), "broken … 4 steps … ana and ben … wrong")
    assert "wrong" not in repr(TRACE.twin)
    assert workshop.reason in str(workshop) and exercise.reason in str(exercise)
    for result in (TRACE, workshop, exercise, Player("or_set", STEPS), crdtviz.Laws(), FAMILIES["text"]):
        assert "0x" not in repr(result) and len(repr(result)) < 200


@pytest.mark.everyday
@pytest.mark.parametrize(("name", "rule"), [("or_set", OrFixed.tag), ("counter", FAMILIES["counter"].fixed.count)])
def test_a_solved_exercise_does_not_refer_to_our_lesson(name, rule):
    workshop = Workshop(name, rule)
    assert workshop.solved and workshop.report.player
    assert "lesson" not in str(workshop.report)


@pytest.mark.parametrize("draw", [crdtviz.timeline, crdtviz.draw_merge_graph])
def test_a_figure_of_a_player_has_its_labels(draw):
    player = Player("or_set", STEPS, versions={"before": "broken", "after": "fixed"})
    assert says(" ".join(words_in(draw(player))), "before … after")
    assert player.traces[0].name == "broken"


@pytest.mark.everyday
@pytest.mark.parametrize("draw", [crdtviz.timeline, crdtviz.draw_merge_graph])
def test_the_title_of_a_figure_is_saved(draw, tmp_path):
    ax = draw(TRACE)
    ax.set_title("Lost eggs", color="#ff00ff", fontweight="bold")
    crdtviz.save(ax, tmp_path / "eggs.png")
    with Image.open(tmp_path / "eggs.png") as picture:
        colours = [colour for _, colour in picture.convert("RGB").getcolors(2**24)]
    assert (255, 0, 255) in colours


def test_load_takes_a_path(tmp_path, monkeypatch):
    monkeypatch.syspath_prepend(tmp_path)  # so that the path is restored
    (tmp_path / "mine.py").write_text("class Mine: pass")
    assert crdtviz.load(tmp_path / "mine.py:Mine").__name__ == "Mine"


@pytest.mark.parametrize(
    ("call", "expected"),
    [
        (lambda: crdtviz.shrink("or_set", "broken", STEPS, law="show"), "law … shows"),
        (lambda: TRACE.violates("agree", 1), "law … agrees"),
        (lambda: crdtviz.BreakIt("or_set", "broken", ["ana"], law="show"), "law … shows"),
        (lambda: crdtviz.timeline(TRACE, TRACE.twin), "Axes … list"),
        (lambda: crdtviz.draw_merge_graph(TRACE, TRACE.twin), "Axes … list"),
        (lambda: crdtviz.timeline(STEPS), "Trace"),
        (lambda: crdtviz.merge_graph([TRACE, TRACE.twin]), "one Trace"),
        (lambda: crdtviz.merge_graph(Player("or_set", STEPS)), "one Trace"),
        (lambda: crdtviz.save(Player("or_set", STEPS), "x.png"), "timeline"),
        (lambda: crdtviz.load(Path("mine.py")), ".py:MySet"),
        (lambda: crdtviz.load(r"C:\mine.py"), ".py:MySet"),
        (lambda: crdtviz.read_schedule(STEPS, ["ana", "ben"], "or_set"), ".events"),
        (lambda: crdtviz.read_schedule(STEPS, ["ana", "ben"], FAMILIES["or_set"]), ".events"),
        (lambda: crdtviz.program("or_set"), "class or function"),
        (lambda: Player("or_set", crdtviz.hunt("or_set", "broken")), ".schedule"),
        (lambda: Playground(OrBroken, OrFixed), "one class"),
        (lambda: Quiz({"question": "How many?", "options": [1, 2]}), "answer, reply"),
        (lambda: Trace("or_set", "fixed", []), "no replica"),
        (lambda: Trace("or_set", "fixed", [("fly", "ana")]), "unknown event"),
        (lambda: Trace("or_set", "fixed", "add phone x; add Phone y"), "same replica … replicas="),
        (lambda: Walkthrough("or_set", STEPS, versions=[OrBroken.tag, OrFixed.tag]), "label"),
    ],
)
def test_a_wrong_argument_is_answered_with_what_is_expected(call, expected):
    with pytest.raises(ScheduleError) as caught:
        call()
    assert says(str(caught.value), expected)


def test_a_walkthrough_keeps_its_picture_if_the_teachers_rule_fails_on_other_steps():
    def by_shelf(self, replica, element, counter):
        return {"milk": 1, "eggs": 1}[element]

    walkthrough = Walkthrough("or_set", STEPS, versions={"by shelf": by_shelf, "right": "fixed"})
    walkthrough.steps.value = "add ana eggs"
    player = walkthrough.player
    assert list(walkthrough.shown) == player.versions == ["by shelf", "right"] and len(player.schedule) == 1
    walkthrough.steps.value = "add ana tea"
    assert walkthrough.player is player and "KeyError" in walkthrough.says.value
    walkthrough.shown["by shelf"].value = False
    assert "tea" in str(walkthrough)


def test_a_correction_is_not_the_reply_to_a_right_answer():
    asked = {"question": "Can it shrink?", "options": [("yes", "Correction: it grows."), ("no", "Correct!")]}
    assert Quiz.right(asked) == ["no"]
    assert "● yes" not in Quiz(asked).html()


def generation(self, replica, element, counter):
    return replica, element, len(self.buried)


CONCURRENT_REMOVE = "add ana tea; ana -> ben; rem ben tea; add ana tea; ben -> ana"


def test_the_published_examples_of_a_walkthrough_are_run_by_its_own_versions():
    walkthrough = Walkthrough("or_set", CONCURRENT_REMOVE, versions=[generation, "fixed"])
    failing = []
    for label in walkthrough.example.options[1:-1]:
        walkthrough.example.value = label
        failing += [trace.name for trace in walkthrough.player.traces if trace.fails()]
    assert failing == ["generation"]


def test_the_cause_says_where_a_tag_was_removed_concurrently():
    assert says(Trace("or_set", generation, CONCURRENT_REMOVE).why(-1)[4], "ben … removed")


def test_the_last_step_of_a_merge_graph_does_not_hide_an_earlier_one():
    ax = crdtviz.draw_merge_graph(Trace("or_set", generation, CONCURRENT_REMOVE))
    assert {"3", "5"} <= {text.partition(":")[0] for text in words_in(ax)}


@pytest.mark.parametrize(
    "call",
    [
        Player,
        crdtviz.timeline,
        crdtviz.draw_merge_graph,
        crdtviz.merge_graph,
        lambda replica: Player([replica, replica]),
        lambda replica: Player("or_set", replica),
        lambda replica: Player("or_set", STEPS, [replica]),
        lambda replica: Walkthrough("or_set", [replica]),
    ],
)
def test_a_picture_of_a_replica_asks_for_its_steps(call):
    with pytest.raises(ScheduleError) as error:
        call(OrBroken("nora"))
    assert says(str(error.value), "steps … replica … Recording … OrBroken")


@pytest.mark.filterwarnings("error")
@pytest.mark.parametrize("name", FAMILIES)
def test_the_example_in_that_message_works_for_the_data_type_of_the_replica(name):
    with pytest.raises(ScheduleError) as error:
        Player(FAMILIES[name].fixed("nora", ["nora"]))
    example = str(error.value).split("`")[1]
    fixed = FAMILIES[name].fixed
    names = {"Recording": crdtviz.Recording, fixed.__name__: fixed}
    exec(example, names)
    names["ben"].merge(names["ana"])
    (trace,) = Player(names["story"]).traces
    assert trace.family is FAMILIES[name] and trace.schedule == [("merge", "ana", "ben")]


def test_a_call_of_ack_does_not_silently_reverse_who_acknowledges():
    with pytest.raises(crdtviz.ScheduleError, match="ack phone door"):
        Player("tombstone_gc", 'door.add("tom"); phone.merge(door); door.ack(phone)', ["door", "phone"])

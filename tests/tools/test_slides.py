"""The plan of the classes: it has all votes, it fits into 90 minutes, and each slide shows something of a lesson."""

import re

import pytest

from crdtviz.base.errors import ScheduleError
from crdtviz.pictures.player.quiz import questions
from tests import says
from tools.shared.lessons import options
from tools.slides import build

MINUTES = 90
DATA_TYPES = {"01", "02", "03", "04", "05", "07", "08"}  # by their lessons


@pytest.fixture(scope="module")
def classes():
    """The slides of each class. An entry that refers to nothing raises an error here."""
    return {name: build.slides(name, about["slides"]) for name, about in build.plan().items()}


@pytest.mark.everyday
def test_every_vote_of_these_lessons_is_in_the_plan(classes):
    planned = {slide["name"] for slides in classes.values() for slide in slides if "name" in slide}
    lessons = [build.named(number) for number in ("01", "02", "04", "05", "07", "08")]
    pieces = [piece for lesson in lessons for section in lesson.sections for piece in section.pieces]
    votes = {piece.text for piece in pieces if piece.kind == "question"}
    assert len(votes) >= 8 and votes <= planned


def test_there_is_something_to_ask_everybody_whatever_they_chose():
    for about in build.plan().values():
        for entry in about["slides"]:
            asked = questions().get(entry.get("vote"), {})
            if "schedule" in asked:
                assert {*entry["ask"]} == {option for option, _ in asked["options"]}, entry["vote"]
                assert all(entry["ask"].values())


@pytest.mark.everyday
def test_a_class_fits_and_can_make_up_for_a_delay(classes):
    for slides in classes.values():
        assert sum(slide["minutes"] for slide in slides) <= MINUTES - 5
        assert sum(slide["minutes"] for slide in slides if not slide.get("spare")) <= MINUTES - 15
        begins = [60 * int(hours) + int(minutes) for hours, minutes in (slide["clock"].split(":") for slide in slides)]
        assert begins[0] == 0 and [*map(int.__sub__, begins[1:], begins)] == [s["minutes"] for s in slides[:-1]]


@pytest.mark.everyday
def test_each_slide_shows_something_and_has_notes(classes):
    for slide in [slide for slides in classes.values() for slide in slides]:
        assert re.sub("<.*?>", "", slide["text"]).strip() or "question" in slide, slide["number"]
        assert slide["notes"].strip(), slide["number"]


def test_each_slide_has_its_own_headline():
    for about in build.plan().values():
        for entry in about["slides"]:
            assert entry["title"]


@pytest.mark.everyday
def test_every_data_type_has_its_three_versions_with_merge_graphs_and_one_of_them_enlarged(classes):
    every = [slide for slides in classes.values() for slide in slides]
    for shown in ("graphs", "figure"):
        assert {slide["lesson"].name[:2] for slide in every if slide.get(shown)} >= DATA_TYPES


@pytest.mark.everyday
def test_each_comparison_has_the_code_of_all_three_versions_and_is_not_optional(classes):
    every = [slide for slides in classes.values() for slide in slides]
    comparisons = [slide for slide in every if slide.get("scene") == "Broken, attempt, fixed"]
    assert {slide["lesson"].name[:2] for slide in comparisons} == DATA_TYPES
    for slide in comparisons:
        assert slide["graphs"] and 'class="listing"' in slide["player"] and not slide.get("spare")


@pytest.mark.everyday
def test_each_picture_comes_with_a_question(classes):
    for slide in [slide for slides in classes.values() for slide in slides]:
        if "player" in slide:
            assert slide.get("question") or slide.get("watch"), slide["heading"]


@pytest.mark.everyday
def test_each_of_four_classes_has_an_exercise_that_is_not_optional(classes):
    assert len(classes) == 4
    for slides in classes.values():
        assert [slide for slide in slides if "turn" in slide and not slide.get("spare")]


@pytest.mark.parametrize(
    "entry",
    [
        {"lesson": "01", "scene": "An attempted fix"},
        {"lesson": "02", "test": "An attempted fix"},
        {"lesson": "00", "scene": ""},
        {"after": "who-sees-flour"},
        {"vote": "who-has-tom-in-spring"},
        {"remember": "03"},
    ],
)
def test_an_entry_without_a_title_or_text_gets_them_from_the_lesson(entry):
    shown = build.content(entry)
    assert shown["heading"] and shown["text"].striptags()


@pytest.mark.parametrize("name", ["how-many-inside", "what-ana-prints", "slow-clock"])
def test_the_slide_after_a_question_explains_its_answer(name):
    (reply,) = [option["reply"] for option in options(questions()[name]) if option["right"]]
    assert reply in build.content({"after": name})["text"].striptags()


def test_a_slide_can_show_the_player_of_an_optional_section():
    shown = build.content({"lesson": "07", "scene": "Maps"})
    assert shown["heading"] == "Maps" and "register" in shown["text"] and "eggs" in shown["player"]


def test_a_long_reply_is_shortened_to_whole_sentences():
    short, long = "The add wins.", "word " * build.REPLY_WORDS + "ends."
    assert build.opening(f"{short} {short} {long} {short}") == f"{short} {short}"
    assert build.opening(f"{long} {short}") == long


@pytest.mark.everyday
def test_the_fix_is_not_on_the_slide_of_its_exercise(classes):
    for slides in classes.values():
        turns = [place for place, slide in enumerate(slides) if "turn" in slide]
        assert turns
        for place in turns:
            assert "<pre" not in slides[place]["text"] and "<pre" in slides[place + 1]["text"]


@pytest.mark.parametrize(
    ("entry", "told"),
    [
        ({"vote": "who-sees-milc"}, "class-1, slide 1 … question … who-sees-milc … who-sees-milk"),
        ({"lesson": "01", "scene": "The programme"}, "class-1, slide 1 … section … The programme … The program"),
        ({"lesson": "1", "scene": ""}, "class-1, slide 1 … lesson … 01"),
        ({"vote": "who-sees-milk", "ask": {"Ana": "Why?"}}, "class-1, slide 1 … answer … Ana … only Ana"),
        ({"lesson": "01", "turn": "The program"}, "class-1, slide 1 … The program … exercise"),
        ({"lesson": "01", "graph": "The program", "version": "fixed"}, "class-1, slide 1 … The program … player"),
        ({"lesson": "01", "graph": "Broken, attempt, fixed", "version": "fix"}, "class-1, slide 1 … version … fixed"),
        ({"lesson": "01", "picture": "The program"}, "class-1, slide 1 … The program … picture"),
        ({"lesson": "07", "fix": "Build a counter", "methods": ["merg"]}, "class-1, slide 1 … method … merg … merge"),
        ({"text": "Hello"}, "class-1, slide 1 … one of … title"),
        ({"title": "Hello", "minutes": None}, "class-1, slide 1 … minutes"),
    ],
)
def test_an_entry_that_cannot_be_shown_says_why(entry, told):
    entry = {"minutes": 1} | entry
    with pytest.raises(ScheduleError) as error:
        build.slides("class-1", [{key: value for key, value in entry.items() if value is not None}])
    assert says(str(error.value), told), error.value


def test_a_plan_may_leave_out_all_that_is_optional(tmp_path, monkeypatch):
    entries = [{"title": "Welcome", "minutes": 1}, {"vote": "who-sees-milk", "minutes": 3}]
    monkeypatch.setattr(build, "plan", lambda: {"short": {"slides": entries}})
    build.main(tmp_path)
    for page in ("short.html", "short-notes.html"):
        assert says((tmp_path / page).read_text(encoding="utf-8"), "Welcome … milk")

"""Pictures: what they say is true, can be read, and is the same in every run."""

import pickle
import re
import subprocess
import sys
import warnings
from dataclasses import replace
from functools import partial
from inspect import signature
from itertools import combinations, cycle

import pytest
from matplotlib import cycler, rc_context, style
from matplotlib.figure import Figure
from PIL import Image

from crdtviz.base.errors import ScheduleError, ScheduleWarning
from crdtviz.pictures.figures import draw_merge_graph, save, timeline
from crdtviz.pictures.graphs.export import merge_graph
from crdtviz.pictures.graphs.svg import elements
from crdtviz.pictures.player import Player
from crdtviz.pictures.primitives.widths import FONT_SIZE
from crdtviz.runs.trace import Trace
from crdtviz.types import FAMILIES
from tests import says
from tests.cases import slow
from tests.pictures.examples import MILK, NAMES, renamed
from tests.pictures.graphs.reading import area
from tests.pictures.painted import fonts_in, picture_in, pixels_of, shapes_in, words_in
from tests.runs.random_schedules import at_random
from tests.runs.subclasses import EIGHT, KeepsFirst


def test_a_merge_graph_says_which_states_are_equal_and_what_they_came_from():
    broken, fixed = map(merge_graph, MILK)
    start = {("ana", 0): "∅", ("ben", 0): "∅", ("ana", 1): "A", ("ben", 2): "A", ("ben", 3): "B"}
    assert dict(broken.nodes("letter")) == {**start, ("ana", 4): "A"}  # the removal does not arrive
    assert dict(fixed.nodes("letter")) == {**start, ("ana", 4): "B"}
    assert [[node for node, wrong in graph.nodes("wrong") if wrong] for graph in (broken, fixed)] == [[("ana", 4)], []]
    assert sorted(broken.pred["ana", 4]) == [("ana", 1), ("ben", 3)] and [*broken.pred["ben", 3]] == [("ben", 2)]


def test_a_delta_comes_from_the_event_that_made_it():
    late = merge_graph(Trace("causal_context", "fixed", "add a x\nadd a y\ndelta a b 1", ["a", "b"]))
    assert sorted(late.pred["b", 3]) == [("a", 1), ("b", 0)] and late.nodes["b", 3]["letter"] == "A"


@pytest.mark.parametrize(("family", "change"), [("mv_register", "write"), ("or_set", "add"), ("tombstone_gc", "add")])
def test_who_merged_the_same_has_equal_states(family, change):
    schedule = f"{change} a x\n{change} a y\n{change} b z\nmerge a b\nmerge b a"
    graph = merge_graph(Trace(family, "fixed", schedule, ["a", "b"]))
    assert graph.nodes["a", 5]["letter"] == graph.nodes["b", 4]["letter"]


def test_what_a_type_calls_private_makes_no_states_differ():
    equal = []
    for private in (("me", "count"), ()):
        family = replace(FAMILIES["or_set"], private=private)
        nodes = merge_graph(Trace(family, "fixed", "add a x\nmerge a b", ["a", "b"])).nodes
        equal.append(nodes["a", 1]["letter"] == nodes["b", 2]["letter"])
    assert equal == [True, False]


def test_a_lane_holds_the_words_and_marks_of_the_player():
    story = "add a x\nmerge a b\nrem a x\nmerge a c\nack c a\npurge a\nmerge b a"
    trace = Trace("tombstone_gc", "broken", story, ["a", "b", "c"])
    drawn = words_in(timeline(trace))
    said = ["+ x", "merge", "− x", "merge", "gets ack", "purge", "!", "merge", "✗"]
    assert [text for text in drawn if text in said] == said


def test_wrong_is_a_word_and_not_only_a_colour():
    assert [written(timeline(trace)).count("wrong") for trace in MILK] == [1, 0]


def written(ax):
    return " ".join(words_in(ax))


@pytest.mark.parametrize("states", [False, True, "fields"])
@pytest.mark.parametrize("item", ["x", "colour", "the_colour_of_the_kitchen_wall"])
@pytest.mark.parametrize(("family", "update"), [("lww_map", "set {} {} red {}"), ("lww_element_set", "add {} {} {}")])
def test_with_a_wrong_clock_each_update_has_its_stamp_once(family, update, item, states):
    schedule = f"{update.format('ana', item, 10)}; ana -> ben; {update.format('ben', item, 12)}"
    picture = timeline(Trace(family, "fixed", schedule, clocks={"ben": -5}), states=states)
    texts = words_in(picture)
    labels = [text for text in texts if text.startswith(("+", "✎", "1. ", "3. "))]
    assert [label.split(" t=")[1:] for label in labels] == [["10"], ["7"]]
    assert "12" in written(picture)


def test_an_empty_wrong_view_and_a_tombstone_cannot_be_misread():
    empty = written(timeline(Trace("or_set", "broken", "add a x; add b y; rem a x; a -> b")))
    assert "shows nothing" in empty
    removed = written(timeline(Trace("tombstone_gc", "fixed", "add a tom; rem a tom")))
    assert says(removed, "tombstone … tom") and "†" not in removed


@pytest.mark.everyday
@pytest.mark.parametrize(("family", "replicas"), [*zip(FAMILIES, cycle(["ab", "abcde", "abc", "abcde", "abcd"]))])
def test_every_text_lies_inside_and_on_no_other(family, replicas):
    schedule = [renamed(event, NAMES) for event in at_random(family, 12, 1, replicas)]
    traces = [Trace(family, version, schedule, [NAMES[name] for name in replicas]) for version in ("broken", "attempt")]
    given = Figure((6, 4), dpi=500).subplots()
    for ax in timeline(traces), draw_merge_graph(traces[0]), draw_merge_graph(traces[1], given):
        boxes = [area(text) for text in shapes_in(ax)]
        assert all(ax.viewLim.count_contains(box.corners()) == 4 for box in boxes)
        assert not any(one.overlaps(other) for one, other in combinations(boxes, 2))


@pytest.mark.parametrize(("steps", "people", "said"), [(100, 9, "9 replicas.* 8"), (101, 8, "101 steps")])
def test_a_picture_has_a_limit(steps, people, said):
    story = "add p0 x\n" * steps, [f"p{number}" for number in range(people)]
    for draw in (Player("or_set", *story, "fixed").html, lambda: timeline(Trace("or_set", "fixed", *story))):
        with pytest.raises(ScheduleError, match=f"the picture: {said}"):
            draw()


def test_a_picture_shows_one_schedule():
    for traces in [], [MILK[0], Trace("lww_element_set", "fixed", "add ana milk 1", ["ana", "ben"])]:
        with pytest.raises(ScheduleError, match="one schedule"):
            timeline(traces)


each_layout = pytest.mark.parametrize("draw", [timeline, partial(timeline, states=True), draw_merge_graph])


@pytest.mark.everyday
@each_layout
@pytest.mark.parametrize("ending", ["svg", slow("png"), slow("pdf")])
@pytest.mark.usefixtures("only_matplotlibs_fonts")
def test_words_that_no_font_has_get_different_numbers_and_one_warning_explains_them(draw, ending, tmp_path):
    trace = Trace("or_set", "fixed", "add a 牛奶\nadd a 鸡蛋\nadd b é🥛\nadd b שלום", ["a", "b"])
    for _ in range(2):  # matplotlib remembers the layout of a text
        with pytest.warns(UserWarning) as caught:
            picture = draw(trace)
            save(picture, tmp_path / f"milk.{ending}")
        (warning,) = caught
        assert warning.category is ScheduleWarning and says(str(warning.message), ".html … install a font")
        assert warning.filename == __file__
        words = dict(re.findall(r'(⟨\d⟩) for "(.+?)"', str(warning.message)))
        assert sorted(words.values()) == ["牛奶", "鸡蛋", "🥛"]
        restored = written(picture)
        assert not any(word in restored for word in words.values())
        for placeholder, word in words.items():
            restored = restored.replace(placeholder, word)
        assert all(item in restored for item in ("牛奶", "鸡蛋", "é🥛", "שלום"))
        assert "牛奶" in picture.get_label()


@pytest.mark.parametrize("font", ["serif", "STIXGeneral"])
@pytest.mark.parametrize("draw", [timeline, draw_merge_graph])
def test_a_users_font_is_kept_and_no_sign_is_lost(draw, font, tmp_path):
    with rc_context({"font.family": font}), warnings.catch_warnings(action="error"):
        picture = draw(MILK)
        save(picture, tmp_path / "milk.png")
    assert fonts_in(picture)[0] == font


@each_layout
@pytest.mark.usefixtures("only_matplotlibs_fonts")
def test_an_installed_font_supplies_what_the_first_lacks(draw, tmp_path, caplog):
    with warnings.catch_warnings(action="error"):
        picture = draw(Trace("or_set", "fixed", "add a Ⓐ", ["a"]))
        save(picture, tmp_path / "a.png")
    assert fonts_in(picture)[-1] == "STIXGeneral" and "Ⓐ" in written(picture)
    assert not caplog.records


@pytest.mark.usefixtures("only_matplotlibs_fonts")
def test_a_second_font_of_the_user_is_enough(tmp_path):
    with rc_context({"font.family": ["DejaVu Sans", "STIXGeneral"]}), warnings.catch_warnings(action="error"):
        picture = timeline(Trace("or_set", "fixed", "add a Ⓐ", ["a"]))
        save(picture, tmp_path / "a.png")
    assert fonts_in(picture) == ["DejaVu Sans", "STIXGeneral", "DejaVu Sans"]


@each_layout
def test_no_other_font_is_used_if_the_default_one_has_all_characters(draw):
    picture = draw(Trace("or_set", "fixed", "add a чай; add a שלום", ["a"]))
    assert fonts_in(picture)[-1] == "DejaVu Sans"


@pytest.mark.parametrize("size", [(13.33, 3.5), (6, 8), (13.33, 7.5)])
def test_a_timeline_with_states_fills_an_axes_of_any_shape(size):
    trace = Trace("mv_register:once", KeepsFirst, f"{EIGHT}; pia -> mia")
    ax = timeline(trace, Figure(size).add_axes((0, 0, 1, 1)), states=True)
    points_per_unit = ax.bbox.width / ax.figure.dpi * 72 / ax.viewLim.width
    assert FONT_SIZE * points_per_unit > 8
    assert ax.get_position().width * ax.get_position().height > 0.7


def test_a_timeline_of_one_version_names_it_once():
    trace = Trace("or_set", "fixed", "add a x; a -> b; b -> c")
    assert words_in(timeline(trace)).count("fixed") == 1
    assert words_in(timeline(trace, versions=["broken", "fixed"])).count("fixed") == 3


@pytest.mark.slow
def test_files_are_the_same_in_every_run_and_keep_all_colours(tmp_path):
    code = "import sys; from crdtviz import save, timeline; from tests.pictures.examples import MILK"
    code += "; [save(timeline(MILK), file) for file in sys.argv[1:]]"
    here, there = ([tmp_path / f"{run}.{ending}" for ending in ("svg", "pdf", "png")] for run in "ab")
    for file in here:
        save(timeline(MILK), file)
    subprocess.run([sys.executable, "-c", code, *there], check=True)
    assert [file.read_bytes() for file in here] == [file.read_bytes() for file in there]
    with Image.open(here[2]) as picture:
        assert picture.mode == "RGBA"
    with pytest.raises(ScheduleError, match="milk.gif.*.svg, .pdf or .png"):
        save(timeline(MILK), "milk.gif")


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("draw", "settings"), [(timeline, "dark_background"), (draw_merge_graph, {"savefig.transparent": True})]
)
def test_a_picture_is_on_white_even_in_a_dark_or_transparent_figure(draw, settings, tmp_path):
    with style.context(settings):
        for given in (None, Figure().subplots()):
            ax = draw(MILK, given)
            save(ax, tmp_path / "milk.png")
            pixels = Image.open(tmp_path / "milk.png").convert("RGBA")
            left, bottom, right, top = ax.get_position().extents
            inside = left * pixels.width, (1 - top) * pixels.height, right * pixels.width, (1 - bottom) * pixels.height
            _, most_common = max(pixels.crop(inside).getcolors(2**24))
            assert most_common == (255, 255, 255, 255)


each_figure = pytest.mark.parametrize("draw", [timeline, draw_merge_graph])


@pytest.mark.everyday
@each_layout
@pytest.mark.parametrize("has_axes", [True, False])
def test_a_figure_can_be_pickled_and_its_copy_is_independent(draw, has_axes):
    ax = draw(MILK, Figure().subplots() if has_axes else None)
    (copied,) = pickle.loads(pickle.dumps(ax.figure)).axes
    text = shapes_in(ax)[0]
    assert (pixels_of(copied, text) == pixels_of(ax, text)).all()
    if not has_axes:
        assert copied._repr_mimebundle_() == ax._repr_mimebundle_()
        copied.set_title("Milk")
        assert copied._repr_mimebundle_() != ax._repr_mimebundle_()


@each_figure
def test_a_label_of_the_caller_stays_and_that_of_an_earlier_picture_does_not(draw):
    named = Figure().subplot_mosaic([["left"]])["left"]
    assert draw(MILK, named).get_label() == "left"
    reused = draw(MILK[0], Figure().subplots())
    reused.clear()
    assert draw(MILK[1], reused).get_label() == draw(MILK[1]).get_label()


@pytest.mark.everyday
@each_figure
@pytest.mark.parametrize("setting", ["figure.constrained_layout.use", "figure.autolayout"])
def test_a_title_is_saved_whole_with_any_layout_setting(draw, setting, tmp_path):
    files = set()
    for is_on in (False, True):
        with rc_context({setting: is_on}), warnings.catch_warnings(action="error"):
            ax = draw(MILK[0])
            ax.set_title("Milk")
            for _ in range(2):
                save(ax, tmp_path / "milk.png")
                files.add((tmp_path / "milk.png").read_bytes())
    assert len(files) == 1


@each_figure
def test_the_users_settings_for_lines_change_no_pixel(draw):
    trace = Trace("causal_context", "broken", "add a x; add a y; delta a b 2")
    with rc_context({"axes.prop_cycle": cycler(marker=["*"], color=["red"]), "lines.linewidth": 9}):
        changed = draw(trace)._repr_mimebundle_()
    assert changed == draw(trace)._repr_mimebundle_()


@pytest.mark.parametrize(
    ("draw", "options"),
    [
        (timeline, {"states": True}),
        (timeline, {"states": "fields"}),
        (draw_merge_graph, {}),
        (draw_merge_graph, {"step": 4}),
    ],
)
def test_without_captions_a_figure_is_the_upper_part_and_has_the_same_alt_text(draw, options):
    whole = draw(MILK, **options)
    bare = draw(MILK, captions=False, **options)
    bottom, _ = bare.get_ylim()
    kept = set(shapes_in(bare))
    everything = set(shapes_in(whole))
    assert kept < everything and all(text.y < bottom for text in kept)
    assert min(text.y for text in everything - kept) > max(text.y for text in kept)
    assert "ignores" in written(whole) and "ignores" not in written(bare)
    assert bare.figure.get_figheight() < 0.8 * whole.figure.get_figheight()
    assert bare.get_label() == whole.get_label()


def test_without_captions_a_timeline_keeps_the_mark_of_a_hidden_fault_but_not_its_legend():
    trace = Trace("tombstone_gc", "broken", "add a x; a -> b; rem a x; a -> c; ack c a; purge a")
    assert "fault" in written(timeline(trace))
    bare = written(timeline(trace, captions=False))
    assert "!" in bare and "fault" not in bare


def test_without_captions_a_timeline_in_place_of_a_graph_still_says_why():
    trace = Trace("or_set", "fixed", "add a x; " + "a -> b; " * 30)
    picture = draw_merge_graph(trace, captions=False)
    assert picture.get_label() in written(picture)


@pytest.mark.everyday
@each_layout
@pytest.mark.parametrize("captions", [True, False])
@pytest.mark.parametrize("repeats", [1, 30], ids=["short", "too long for a graph"])
def test_without_matplotlib_a_figure_has_the_same_shapes_and_alt_text(draw, captions, repeats, as_svg):
    trace = Trace("causal_context", "broken", "add a x; add a y; delta a b 2" + "; a -> b" * repeats)
    ax = draw(trace, captions=captions)
    output = as_svg(draw, trace, captions=captions)
    assert elements(picture_in(ax).shapes) in output["text/html"]
    assert output["text/plain"] == ax.get_label()


def test_a_figure_that_was_drawn_without_matplotlib_says_what_a_title_needs_and_can_be_saved_later(
    monkeypatch, tmp_path
):
    with monkeypatch.context() as site:
        site.setitem(sys.modules, "matplotlib", None)
        picture = timeline(MILK)
    with pytest.raises(AttributeError, match="set_title.*import matplotlib"):
        picture.set_title("Milk")
    save(picture, tmp_path / "late.svg")
    save(timeline(MILK), tmp_path / "usual.svg")
    assert (tmp_path / "late.svg").read_bytes() == (tmp_path / "usual.svg").read_bytes()


@pytest.mark.parametrize("function", [timeline, draw_merge_graph, save])
def test_a_notebook_can_show_the_arguments_of_a_function(function):
    assert "Axes" in str(signature(function))

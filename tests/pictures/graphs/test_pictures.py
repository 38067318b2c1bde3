"""Merge graphs can be read: nothing overlaps, and pages and figures show the same."""

import re
import subprocess
import sys
from dataclasses import replace
from itertools import combinations, pairwise

import pytest
from matplotlib.path import Path
from matplotlib.transforms import Bbox

from crdtviz import FAMILIES, Player, Playground, Trace, Workshop, draw_merge_graph
from crdtviz.cli.entry import main
from crdtviz.models.variants import MvOnce
from crdtviz.pictures.primitives.shapes import Arrow, Rect, Text
from tests import says
from tests.cases import slow, slow_except
from tests.notebooks.lessons import LESSONS
from tests.notebooks.pictures import player_of
from tests.pictures.examples import MILK, STORY
from tests.pictures.graphs.examples import (
    CROWDED,
    SEEDS,
    Union,
    compared,
    each_family,
    graph_sheet,
    random_comparison,
    random_traces,
)
from tests.pictures.graphs.reading import area, styled, written
from tests.pictures.painted import shapes_in, words_in
from tests.runs.random_schedules import at_random
from tests.runs.subclasses import EIGHT, SIX, KeepsFirst
from tests.types.flag import flag

# With these methods of its own, a subclass may keep its data anywhere, so no step of it is blamed.
UNEXPLAINED = {"view": lambda self: MvOnce.view(self), "write": lambda self, value: MvOnce.write(self, value)}


def apart(areas):
    """Whether no two areas overlap. Their extents are (left, bottom, right, top)."""
    pairs = combinations([one.extents.tolist() for one in areas], 2)
    return not any(a[0] <= b[2] and b[0] <= a[2] and a[1] <= b[3] and b[1] <= a[3] for a, b in pairs)


def check_step(comparison, drawing, k):
    """Nothing collides after k steps, and all is inside the picture. A number on an arrow has a ground to hide it."""
    whole = Bbox.from_bounds(comparison.x, comparison.y, comparison.width, comparison.height)
    boxes = [*map(area, styled(drawing.shapes[k], Rect, "state", "state held", "state goal", "missed"))]
    labels = [area(shape) for shape in drawing.shapes[k] if isinstance(shape, Text)]
    tokens = [area(token.rect) for token in drawing.tokens[k].values()]
    inside = [area(shape) for shape in drawing.box_contents(k) if isinstance(shape, Text)]
    assert apart(boxes + labels) and apart(tokens + labels + inside)
    assert all(any(box.count_contains(text.corners()) == 4 for box in boxes) for text in inside)
    assert all(whole.count_contains(part.corners()) == 4 for part in boxes + labels + tokens)
    grounds = [area(ground).padded(0.2) for ground in styled(drawing.shapes[k], Rect, "ground", "fault")]
    bare = [label for label in labels if not any(ground.count_contains(label.corners()) == 4 for ground in grounds)]
    for link in drawing.links[k]:
        points = drawing.arrow(link).points
        line = Path(points)
        assert not any(line.intersects_bbox(other, filled=False) for other in boxes + bare + tokens)
        assert whole.count_contains(points) == len(points)
        for place, point in ((link.track.start, points[0]), (link.track.end, points[-1])):
            assert area(drawing.positions.frames[place]).padded(1).contains(*point)
    for name, state in drawing.graph.places[k].items():
        token, own = area(drawing.tokens[k][name].rect), area(drawing.frame(state))
        if drawing.places[state] != drawing.dot:
            assert [box.bounds for box in boxes if box.overlaps(token)] == [own.bounds]


@pytest.mark.everyday
@each_family
def test_no_text_overlaps_and_no_arrow_crosses_a_box_or_a_label(family):
    for seed in SEEDS:
        comparison = random_comparison(family, seed)
        for drawing in comparison.drawings:
            last = drawing.steps[-1]
            for k in (seed % last, last):
                check_step(comparison, drawing, k)


@pytest.mark.everyday
@each_family
def test_the_same_holds_in_figures_where_earlier_arrows_have_words(family):
    for seed in SEEDS:
        comparison = graph_sheet(random_traces(family, seed)).comparison
        for drawing in comparison.drawings:
            check_step(comparison, drawing, drawing.steps[-1])


@pytest.mark.parametrize("lesson", slow_except(LESSONS, LESSONS[0]), ids=lambda path: path.stem)
def test_the_same_holds_for_each_step_of_a_lesson_and_for_each_of_its_versions_alone(lesson):
    traces = player_of(lesson).traces
    for comparison in (compared(traces), *(compared([trace]) for trace in traces)):
        for drawing in comparison.drawings:
            for k in drawing.steps:
                check_step(comparison, drawing, k)


@pytest.mark.parametrize(
    ("family", "versions"),
    [("or_set", [Union, "fixed"]), slow("playlist:1", None), slow(replace(FAMILIES["or_set"], stores=None), None)],
    ids=["own class", "lines of text", "attributes"],
)
def test_the_same_holds_without_a_notation(family, versions):
    for seed in range(10):
        comparison = compared(Player(family, [*at_random("or_set", 9, seed)], [*"abc"], versions).traces)
        for drawing in comparison.drawings:
            check_step(comparison, drawing, 9)
            words = " ".join(shape.text for shape in drawing.picture(9) if isinstance(shape, Text))
            assert all(item in words for view in drawing.graph.trace.views(9) for item in view)


@pytest.mark.everyday
@pytest.mark.parametrize("story", CROWDED)
def test_the_same_holds_in_crowded_graphs(story):
    comparison = compared(Player(*CROWDED[story]).traces)
    for drawing in comparison.drawings:
        for k in drawing.steps:
            check_step(comparison, drawing, k)


def touch(line, other):
    """Whether two lines come within 3 units of each other."""
    points = Path(line).interpolated(50).vertices
    near = [Bbox.from_bounds(x - 3, y - 3, 6, 6) for x, y in points]
    return any(Path(other).intersects_bbox(square, filled=False) for square in near)


@pytest.mark.parametrize(
    ("family", "version", "steps"),
    [
        ("mv_register:once", KeepsFirst, SIX),
        ("mv_register:once", KeepsFirst, EIGHT),
        ("mv_register:once", type("Unexplained", (KeepsFirst,), UNEXPLAINED), SIX),
        ("counter", "broken", "increment constantinople; constantinople -> b; increment b; decrement b"),
    ],
)
def test_arrows_that_leave_a_box_together_stay_apart(family, version, steps):
    (drawing, _) = compared(Player(family, steps, versions=[version, "fixed"]).traces).drawings
    for links in drawing.links:
        tracks = [link.track for link in links if drawing.dot not in link.track[:2]]
        lines = [drawing.positions.lines[track] for track in tracks]
        assert not any(touch(*pair) for pair in combinations(lines, 2))


def test_the_number_of_a_fault_does_not_hide_its_loop():
    (drawing,) = compared([Trace("mv_register:once", KeepsFirst, SIX)]).drawings
    (loop,) = styled(drawing.picture(6), Arrow, "fault")
    (number,) = styled(drawing.picture(6), Rect, "fault")
    assert not Path(loop.points).intersects_bbox(area(number), filled=False)


def test_the_same_holds_if_a_loop_has_more_faults_than_it_has_room_for():
    steps = ["enable a", "disable a", *["enable a"] * 10, "disable a", "enable a"]
    comparison = compared(Player(flag(), "; ".join(steps), ["a"]).traces)
    check_step(comparison, comparison.drawings[0], len(steps))


def test_a_class_that_starts_with_an_item_has_a_box_at_the_start():
    class Welcome(Union):
        def view(self):
            return ["welcome", *self.tags]

    for versions in ([Welcome, "fixed"], ["fixed", Welcome]):
        comparison = compared(Player("or_set", "add a x\nmerge a b", ["a", "b"], versions).traces)
        for drawing in comparison.drawings:
            check_step(comparison, drawing, 2)
        assert "welcome" in [shape.text for one in comparison.drawings for shape in one.inside[one.places[0]]]


@each_family
def test_equal_states_have_one_place_and_each_is_above_those_it_includes(family):
    for seed in SEEDS:
        frames = {}
        for drawing in random_comparison(family, seed).drawings:
            graph = drawing.graph
            assert len(set(drawing.places)) == len(graph.states), seed
            for number in range(len(graph.states)):
                frame = drawing.frame(number)
                assert frames.setdefault(graph.contents[number], frame) == frame, seed
                assert all(frame.y + frame.height < drawing.frame(low).y for low in graph.below(number)), seed


@each_family
def test_the_number_of_an_earlier_step_cannot_be_read_as_part_of_a_label(family):
    for seed in SEEDS:
        for drawing in random_comparison(family, seed).drawings:
            for k in drawing.steps:
                numbers = [shape for shape in drawing.arrows(k) if isinstance(shape, Text)]
                texts = [shape for shape in drawing.shapes[k] if isinstance(shape, Text)]
                words = [area(text) for text in texts if re.search("[a-z]", text.text)]
                for number in numbers:
                    assert area(number).padded(15, 0).count_overlaps(words) == 0, (seed, k)


@each_family
def test_a_column_marks_one_fault_at_most_and_the_fixed_version_none(family):
    for seed in SEEDS:
        for drawing in random_comparison(family, seed).drawings:
            for k, caption in enumerate(drawing.captions):
                shapes = drawing.picture(k)
                assert len(styled(shapes, Arrow, "fault")) == bool(caption.step), seed
                assert len(styled(shapes, Rect, "missed")) <= bool(caption.step), seed
                assert not (caption.step and drawing.graph.trace.name == "fixed"), seed


@each_family
def test_the_same_holds_for_a_whole_figure(family):
    seed = 10 * ([*FAMILIES].index(family) % 2)  # with awkward names, or with plain ones
    ax = draw_merge_graph(random_traces(family, seed))
    texts = [area(text) for text in shapes_in(ax)]
    assert all(ax.viewLim.count_contains(text.corners()) == 4 for text in texts)
    assert apart(texts)
    boxes = [area(box) for box in shapes_in(ax, Rect) if box.style.startswith(("state", "missed", "departed"))]
    lines = [Path(arrow.parts()[0]) for arrow in shapes_in(ax, Arrow)]
    assert boxes and lines
    assert not any(line.intersects_bbox(box, False) for line in lines for box in boxes)


def test_a_page_and_a_figure_have_the_same_words(as_svg):
    ax = draw_merge_graph(MILK)
    printed, without = words_in(ax), as_svg(draw_merge_graph, MILK)
    assert written(without["text/html"]) == printed and without["text/plain"] == ax.get_label()
    page = Player("lww_element_set", STORY, ["ana", "ben"], ["broken", "fixed"], graph=True).html()
    in_player = " ".join(written(page.split('name="step"')[-1]))
    assert set() < set(re.findall(r"\w+", in_player)) < set(re.findall(r"\w+", " ".join(printed)))


def test_the_fault_and_the_wrong_replica_have_a_sign_and_not_only_a_colour():
    broken, fixed = (words_in(draw_merge_graph(trace)) for trace in MILK)
    assert broken[broken.index("ana") + 1] == "✗" and "!\xa04" in broken
    assert "ana" in fixed and not any(sign in "".join(fixed) for sign in "!✗")


@each_family
def test_a_sign_looks_as_in_the_legend_and_never_follows_a_number(family):
    signs = 0
    for seed in SEEDS[:8]:
        for drawing in random_comparison(family, seed).drawings:
            tokens = [shape for token in drawing.tokens[-1].values() for shape in token.shapes]
            for ground, text in pairwise([*drawing.shapes[-1], *tokens]):
                if isinstance(text, Text) and re.search("[!✗]", text.text):
                    assert ground.style == "fault" and text.text[0] in "!✗"
                    signs += 1
    assert signs


def test_a_player_that_explains_nothing_shows_no_stored_data_and_blames_no_step():
    for explain, told in (("faults", True), ("nothing", False)):
        page = Player("or_set", "add a x\nadd b x", ["a", "b"], "broken", explain=explain, graph=True).html()
        assert ("tag 1" in page, "!" in "".join(written(page))) == (told, told)


def test_names_stay_text():
    name = '"><script>&lt;'
    page = Player("or_set", [("add", name, name)], [name], graph=True).html()
    assert "<script" not in page and name in written(page)


def test_an_empty_schedule_is_a_dot_with_the_replicas():
    (drawing,) = compared([Trace("or_set", "fixed", [], ["a"])]).drawings
    (dot,) = drawing.picture(0)
    assert dot.width == dot.height and list(drawing.tokens[0]) == ["a"]


@pytest.mark.everyday
@pytest.mark.parametrize(("schedule", "size"), [("add a x\n" * 20, "21 states"), ("merge a b\n" * 31, "31 steps")])
def test_a_graph_that_is_too_large_gets_a_message_and_the_timeline(schedule, size, tmp_path, capsys):
    player = Player("or_set", schedule, ["a", "b"], "fixed", graph=True)
    (file := tmp_path / "long.txt").write_text(schedule)
    assert main(["draw", "or_set", "fixed", "--graph", "--schedule", str(file), "--out", f"{file}.svg"]) == 0
    drawn = " ".join(words_in(draw_merge_graph(player.traces[0])))
    assert all(says(said, f"too large … {size} … shrink") for said in (player.html(), drawn, capsys.readouterr().out))
    assert "∅" in drawn and "<svg" not in player.html()


def is_open(page):
    (choice,) = re.findall(r'<input [^>]*value="graph"[^>]*>', page)
    return "checked" in choice


def test_a_counterexample_offers_the_graph():
    page = Workshop("or_set", lambda self, replica, element, counter: counter).report.player
    assert written(page) and not is_open(page)


def test_a_playground_offers_the_graph_and_can_keep_it_open():
    playground = Playground("or_set", "add ana milk")
    assert not is_open(playground.page.value)
    playground.graph.value = True
    playground.append(("add", "ben", "tea"))
    assert is_open(playground.page.value) and "tea" in written(playground.page.value)


@pytest.mark.everyday
def test_a_page_with_graphs_does_not_need_matplotlib():
    code = "import sys; sys.modules.update(matplotlib=None); from crdtviz import Player; "
    code += "assert '<polyline' in Player('or_set', 'add a x', ['a'], graph=True).html()"
    subprocess.run([sys.executable, "-c", code], check=True, timeout=60)

"""Merge graphs can be read: nothing overlaps, and pages and figures show the same."""

import re
import subprocess
import sys
from html import unescape
from itertools import combinations

import pytest
from matplotlib.backends.backend_agg import FigureCanvasAgg
from matplotlib.patches import FancyBboxPatch
from matplotlib.path import Path
from matplotlib.transforms import Bbox

from crdtviz import FAMILIES, Player, Playground, Trace, Workshop, draw_merge_graph
from crdtviz.cli.entry import main
from crdtviz.pictures.graphs.drawing import Drawing, too_large
from crdtviz.pictures.graphs.model import StateGraph
from crdtviz.pictures.graphs.shapes import LEADING, Text
from crdtviz.pictures.player.graph import GraphFigure
from tests import says
from tests.pictures.test_figures import MILK, NAMES, STORY
from tests.runs.test_runs import at_random


def random_traces(family, seed):
    """All versions on up to 3 replicas and 12 events; some schedules have a reset, and some have awkward names."""
    replicas, names = ("abc", "ab", "abc", "a")[seed % 4], NAMES if seed % 3 == 0 else {}
    events = [*at_random(family, 12 - seed % 5, seed, replicas)]
    if seed % 5 == 1 and ("depart", "a") not in events:
        events.append(("reset", "a"))
    schedule = [[names.get(part, part) for part in event] for event in events]
    return Player(family, schedule, [names.get(name, name) for name in replicas]).traces


def area(shape):
    """The inside of a text or a rectangle. Shapes may touch."""
    height = LEADING if isinstance(shape, Text) else shape.height
    return Bbox.from_bounds(shape.x, shape.y, shape.width, height).padded(-0.1)


def apart(areas):
    """Whether no two areas overlap. Their extents are (left, bottom, right, top)."""
    pairs = combinations([one.extents.tolist() for one in areas], 2)
    return not any(a[0] <= b[2] and b[0] <= a[2] and a[1] <= b[3] and b[1] <= a[3] for a, b in pairs)


@pytest.mark.parametrize("family", FAMILIES)
def test_no_text_overlaps_and_no_arrow_crosses_a_box_or_another_label(family):
    for seed in range(30):
        for graph in map(StateGraph, random_traces(family, seed)):
            assert not too_large([graph])
            drawing, last = Drawing(graph), len(graph.trace)
            whole, boxes = Bbox.from_bounds(0, 0, drawing.width, drawing.height), [*map(area, drawing.frames)]
            routes = zip(drawing.edges.values(), drawing.layout.routes)
            arrows = [[*drawing.arrow(moves, route, last, False)] for moves, route in routes]
            labels = [(area(part), arrow) for arrow, *parts in arrows for part in parts if not isinstance(part, Text)]
            assert apart(boxes + [label for label, _ in labels]), seed
            for (start, end), (arrow, *_) in zip(drawing.edges, arrows):
                line, others = Path(arrow.points), boxes + [label for label, of in labels if of is not arrow]
                assert not any(line.intersects_bbox(other, filled=False) for other in others), seed
                assert boxes[start].padded(1).contains(*arrow.points[0]), seed
                assert boxes[end].padded(1).contains(*arrow.points[-1]), seed
                assert whole.count_contains(arrow.points) == len(arrow.points), seed
            for k in (seed % last, last):
                tokens = {name: area(token.rect) for name, token in drawing.tokens(k).items()}
                texts = [area(shape) for shape in drawing.shapes(k) if isinstance(shape, Text)]
                assert apart([*texts, *tokens.values()]), seed
                for name, place in graph.places[k].items():
                    assert boxes[place].count_contains(tokens[name].corners()) == 4, seed


@pytest.mark.parametrize("family", FAMILIES)
@pytest.mark.parametrize("seed", [0, 10])
def test_the_same_holds_for_what_matplotlib_draws(family, seed):
    ax = draw_merge_graph(random_traces(family, seed))
    ax.figure.set_dpi(200)
    renderer = FigureCanvasAgg(ax.figure).get_renderer()  # one for all texts
    texts = [text.get_window_extent(renderer) for text in ax.texts]
    assert all(ax.figure.bbox.count_contains(text.corners()) == 4 for text in texts)
    assert apart(texts)
    boxes = [box.get_bbox() for box in ax.patches if isinstance(box, FancyBboxPatch) and box.get_linewidth()]
    assert boxes and ax.lines
    insides = [box.padded(-0.1) for box in boxes]
    assert not any(line.get_path().intersects_bbox(inside, False) for line in ax.lines for inside in insides)


def written(page):
    return [unescape(text) for text in re.findall(r"<text [^>]*>(.*?)</text>", page)]


def test_a_page_and_a_figure_have_the_same_words():
    ax = draw_merge_graph(MILK)
    printed, without = [text.get_text() for text in ax.texts], GraphFigure(MILK)._repr_mimebundle_()
    assert written(without["text/html"]) == printed and without["text/plain"] == ax.get_label()
    page = Player("lww_element_set", STORY, ["ana", "ben"], ["broken", "fixed"], graph=True).html()
    assert set() < set(written(page.split('name="step"')[-1])) < set(printed)


def test_the_fault_and_the_wrong_replica_have_a_sign_and_not_only_a_colour():
    broken, fixed = ([text.get_text() for text in draw_merge_graph(trace).texts] for trace in MILK)
    assert "ana ✗" in broken and any(says(text, "! … 4 … merge") for text in broken)
    assert "ana" in fixed and not any(says(text, "! … 4") for text in fixed)


def test_a_player_that_explains_nothing_shows_no_stored_data_and_blames_no_step():
    for explain, told in (("faults", True), ("nothing", False)):
        page = Player("or_set", "add a x\nadd b x", ["a", "b"], "broken", explain=explain, graph=True).html()
        assert ("tag 1" in page, "!" in "".join(written(page))) == (told, told)


def test_names_stay_text():
    name = '"><script>&lt;'
    page = Player("or_set", [("add", name, name)], [name], graph=True).html()
    assert "<script" not in page and name in written(page)


def test_an_empty_schedule_is_one_box():
    assert "nothing" in [text.get_text() for text in draw_merge_graph(Trace("or_set", "fixed", [], ["a"])).texts]


@pytest.mark.parametrize(("schedule", "size"), [("add a x\n" * 20, "21 states"), ("merge a b\n" * 31, "31 steps")])
def test_a_graph_that_is_too_large_gets_a_message_and_the_timeline(schedule, size, tmp_path, capsys):
    player = Player("or_set", schedule, ["a", "b"], "fixed", graph=True)
    (file := tmp_path / "long.txt").write_text(schedule)
    assert main(["draw", "or_set", "fixed", "--graph", "--schedule", str(file), "--out", f"{file}.svg"]) == 0
    drawn = " ".join(text.get_text() for text in draw_merge_graph(player.traces[0]).texts)
    assert all(says(said, f"too large … {size} … shrink") for said in (player.html(), drawn, capsys.readouterr().out))
    assert "∅" in drawn and "<svg" not in player.html()


def is_open(page):
    (switch,) = re.findall(r'<input [^>]*role="switch"[^>]*>', page)
    return "checked" in switch


def test_a_counterexample_offers_the_graph():
    page = Workshop("or_set", lambda self, replica, element, counter: counter).page
    assert written(page) and not is_open(page)


def test_a_playground_offers_the_graph_and_can_keep_it_open():
    playground = Playground("or_set", "add ana milk")
    assert not is_open(playground.page.value)
    playground.graph.value = True
    playground.append(("add", "ben", "tea"))
    assert is_open(playground.page.value) and "tea" in written(playground.page.value)


def test_a_page_with_graphs_needs_neither_matplotlib_nor_networkx():
    code = "import sys; sys.modules.update(matplotlib=None, networkx=None); from crdtviz import Player; "
    code += "assert '<svg' in Player('or_set', 'add a x', ['a'], graph=True).html()"
    subprocess.run([sys.executable, "-c", code], check=True, timeout=60)

"""What the one artist puts into pixels and files."""

import re
import zlib

import numpy as np
import pytest
from matplotlib import rc_context
from matplotlib.figure import Figure

from crdtviz import Trace, draw_merge_graph, save, timeline
from crdtviz.pictures.primitives.canvas import draw
from crdtviz.pictures.primitives.painter import ARROWS, RECTS, RULES
from crdtviz.pictures.primitives.shapes import Arrow, Rect, Text
from crdtviz.pictures.primitives.sheet import Sheet
from tests.pictures.examples import MILK
from tests.pictures.graphs.reading import written
from tests.pictures.painted import all_pixels, font_sizes, picture_in, pixels_in, pixels_of, shapes_in, words_in

WHOLE = Rect(0, 0, 400, 60, "")


def drawn(*shapes, ax=None):
    sheet = Sheet()
    sheet.shapes, sheet.width, sheet.height, sheet.alt = list(shapes), WHOLE.width, WHOLE.height, ""
    return draw(sheet, ax)


def ink(ax, area):
    """The number of pixels in an area that are not white."""
    return np.count_nonzero(pixels_of(ax, area).min(axis=2) < 255)


@pytest.mark.everyday
@pytest.mark.parametrize("font", ["sans-serif", "monospace", "serif"])
@pytest.mark.parametrize("style", ["", "bold"])
@pytest.mark.parametrize("words", ["WWW mmm", "illicit, fill.", "✗ wrongly shows", "Ångström ygj", "שלום"])
def test_a_text_stays_in_its_room_with_any_font(words, style, font):
    text = Text(20, 20, words, style)
    with rc_context({"font.family": font}):
        ax = drawn(text)
    room = Rect(text.x - 1, text.y - 1, text.width + 2, text.height + 2, "")
    assert ink(ax, WHOLE) == ink(ax, room) > 0


@pytest.mark.everyday
@pytest.mark.parametrize("font", ["sans-serif", "monospace", "serif", "STIXGeneral"])
def test_all_texts_have_one_size_with_any_font(font):
    with rc_context({"font.family": font}):
        sizes = font_sizes(draw_merge_graph(MILK))
    assert len(sizes) == 1


@pytest.mark.parametrize("bold", [False, True])
def test_no_letter_of_the_usual_font_makes_all_text_smaller(bold):
    alphabets = [*range(0x21, 0x7F), *range(0xC0, 0x180), *range(0x391, 0x3A2), *range(0x3A3, 0x3CA)]
    letters = [*map(chr, alphabets), *map(chr, range(0x400, 0x460)), *"…✗✓✎×−′∅†↵⇥␣“”"]
    texts = [Text(0, 0, letter * 4, "bold" if bold else "") for letter in letters]
    assert font_sizes(drawn(*texts)) == font_sizes(drawn(Text(0, 0, "x")))


@pytest.mark.parametrize("font", ["sans-serif", "STIXGeneral"])
def test_a_label_is_in_the_middle_of_its_box_with_any_font(font):
    with rc_context({"font.family": font}):
        ax = timeline(Trace("or_set", "fixed", "add ana pineapples"), states=True)
        ax.figure.set_dpi(160)
        (token,) = [rect for rect in shapes_in(ax, Rect) if rect.style == "token"]
        inside = Rect(token.x + 2, token.y + 4, token.width - 4, token.height - 8, "")
        has_letter = (pixels_of(ax, inside).min(axis=2) > 200).any(axis=0)
    assert has_letter.argmax() == pytest.approx(has_letter[::-1].argmax(), abs=3)


def test_a_font_is_not_mistaken_for_the_one_that_had_its_generic_name_before():
    pictures = []
    for font in "DejaVu Sans", "DejaVu Serif":
        with rc_context({"font.sans-serif": font}):
            pictures.append(pixels_of(drawn(Text(20, 20, "milk")), WHOLE))
    assert not np.array_equal(*pictures)


@pytest.mark.everyday
@pytest.mark.parametrize("words", ["", " "])
def test_a_text_may_have_no_letters(words, tmp_path):
    ax = drawn(Text(20, 20, words))
    save(ax, tmp_path / "empty.pdf")
    assert ink(ax, WHOLE) == 0


def test_every_style_leaves_ink():
    rects = [Rect(20, 20, 30, 20, style) for style in RECTS | RULES if style != "ground"]
    arrows = [Arrow(((20, 20), (90, 40)), style) for style in ARROWS]
    assert all(ink(drawn(shape), WHOLE) for shape in rects + arrows)


@pytest.mark.parametrize("style", RULES)
@pytest.mark.parametrize("dpi", [20, 50, 72])
def test_a_thin_line_leaves_ink_wherever_it_is(style, dpi):
    across = [Rect(20 * place, 10 + place * 1.3, 12, 1, style, radius=0) for place in range(1, 19)]
    down = [Rect(20.3 * place, 42, 1, 12, style, radius=0) for place in range(1, 19)]
    ax = drawn(*across, *down)
    ax.figure.set_dpi(dpi)
    pixels = all_pixels(ax)
    for line in across + down:
        around = Rect(line.x - 4, line.y - 4, line.width + 8, line.height + 8, "")
        assert pixels_in(pixels, ax, around).min() < 240


def test_the_ground_of_a_number_hides_the_line_behind_it():
    arrow, ground = Arrow(((30, 50), (30, 5)), "past"), Rect(24, 24, 12, 12, "ground")
    inside = Rect(26, 26, 8, 8, "")
    assert ink(drawn(arrow), inside) > ink(drawn(arrow, ground), inside) == 0


def test_lines_and_texts_grow_with_their_figure():
    shapes = Text(20, 20, "milk and eggs", "bold"), Arrow(((20, 50), (300, 50)), "now")
    ax = drawn(*shapes, ax=Figure((10, 2)).subplots())
    ax.figure.set_size_inches(20, 4)
    large = drawn(*shapes, ax=Figure((20, 4)).subplots())
    assert np.array_equal(pixels_of(ax, WHOLE), pixels_of(large, WHOLE))


def test_a_picture_stays_inside_its_axes_when_the_user_shows_only_a_part():
    ax = drawn(Rect(0, 0, 400, 60, "chip"), ax=Figure().subplots())
    ax.set_xlim(100, 200)
    assert ink(ax, Rect(110, 10, 20, 20, "")) > 0
    assert ink(ax, Rect(202, 10, 4, 20, "")) == 0


@pytest.mark.parametrize("figure", [timeline, draw_merge_graph])
def test_what_a_user_adds_is_in_front(figure):
    ax = figure(MILK)
    text = shapes_in(ax)[-1]
    ax.axhspan(text.y - 2, text.y + text.height + 2, color="red")
    assert (pixels_of(ax, text) == (255, 0, 0)).all()


def test_a_pdf_has_each_line_as_text(tmp_path):
    ax = timeline(MILK)
    save(ax, tmp_path / "milk.pdf")
    streams = re.findall(rb"\nstream\n(.*?)\nendstream", (tmp_path / "milk.pdf").read_bytes(), re.DOTALL)
    page = zlib.decompress(streams[0])
    assert len(re.findall(rb"\bBT\b", page)) == len(shapes_in(ax))


def test_an_svg_from_matplotlib_can_have_real_text_in_the_right_places(tmp_path):
    ax = timeline(MILK)
    with rc_context({"svg.fonttype": "none"}):
        ax.figure.savefig(tmp_path / "milk.svg")
    content = (tmp_path / "milk.svg").read_text(encoding="utf-8")
    assert written(content) == words_in(ax)
    tops = [float(y) for y in re.findall(r"<text [^>]*translate\(\S+ (\S+)\)", content)]
    assert np.corrcoef(tops, [text.y for text in shapes_in(ax)])[0, 1] > 0.999


@pytest.mark.everyday
@pytest.mark.parametrize("axis", ["x", "y"])
def test_with_an_inverted_axis_a_text_can_be_read_in_its_room_and_dashes_can_be_saved(axis, tmp_path):
    text, arrow = Text(20, 10, "milk"), Arrow(((20, 50), (300, 50)), "dotted")
    usual, inverted = drawn(text, arrow), drawn(text, arrow)
    getattr(inverted, f"invert_{axis}axis")()
    save(inverted, tmp_path / "milk.pdf")
    rooms = []
    for ax in usual, inverted:
        corners = ax.transData.transform([(text.x, text.y), (text.x + text.width, text.y + text.height)])
        (left, bottom), (right, top) = np.sort(corners.round().astype(int), axis=0)
        rooms.append(np.count_nonzero(all_pixels(ax)[bottom:top, left:right] < 128))
    assert rooms[0] == pytest.approx(rooms[1], rel=0.1) and rooms[0]


@pytest.mark.everyday
def test_a_rasterized_picture_is_an_image_in_a_vector_file(tmp_path):
    ax = timeline(MILK)
    picture_in(ax).set_rasterized(True)
    save(ax, tmp_path / "milk.svg")
    assert "<image" in (tmp_path / "milk.svg").read_text(encoding="utf-8")

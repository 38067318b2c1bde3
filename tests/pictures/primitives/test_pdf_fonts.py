"""A PDF has TrueType fonts where that is possible, and never one that is embedded as the wrong type."""

import pytest
from fontTools.fontBuilder import FontBuilder
from fontTools.pens.t2CharStringPen import T2CharStringPen

from crdtviz import save, timeline
from tests.pictures.examples import MILK


def write_postscript_font(file):
    """Write a font that has PostScript outlines, as Noto Sans CJK does. Its only character is a triangle."""
    pen = T2CharStringPen(600, None)
    pen.moveTo((0, 0))
    pen.lineTo((300, 600))
    pen.lineTo((600, 0))
    pen.closePath()
    glyphs = dict.fromkeys([".notdef", "milk"], pen.getCharString())
    builder = FontBuilder(1000, isTTF=False)
    builder.setupGlyphOrder(list(glyphs))
    builder.setupCharacterMap({ord("奶"): "milk"})
    builder.setupCFF("Triangle", {}, glyphs, {})
    builder.setupHorizontalMetrics(dict.fromkeys(glyphs, (600, 0)))
    builder.setupHorizontalHeader(ascent=800, descent=-200)
    builder.setupNameTable({"familyName": "Triangle", "styleName": "Regular", "psName": "Triangle"})
    builder.setupOS2(sTypoAscender=800, sTypoDescender=-200)
    builder.setupPost()
    builder.save(file)


@pytest.mark.everyday
def test_the_usual_fonts_are_embedded_as_truetype(tmp_path):
    save(timeline(MILK), tmp_path / "milk.pdf")
    content = (tmp_path / "milk.pdf").read_bytes()
    assert b"/FontFile2" in content and b"/Type3" not in content


def test_a_font_with_postscript_outlines_is_not_embedded_as_truetype(tmp_path):
    write_postscript_font(tmp_path / "triangle.otf")
    ax = timeline(MILK)
    ax.set_title("奶", font=tmp_path / "triangle.otf")
    save(ax, tmp_path / "milk.pdf")
    content = (tmp_path / "milk.pdf").read_bytes()
    assert b"/Type3" in content and b"/FontFile2" not in content

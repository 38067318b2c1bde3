"""A figure in a notebook is much smaller than its file, and looks the same."""

from base64 import b64decode
from io import BytesIO

import numpy as np
import pytest
from matplotlib import rc_context
from matplotlib.patches import Rectangle
from PIL import Image

from crdtviz import draw_merge_graph, timeline
from crdtviz.pictures.primitives import files, notebook
from tests.cases import everyday, slow
from tests.pictures.examples import MILK

FIGURES = {
    "timeline": lambda: timeline(MILK),
    "states": lambda: timeline(MILK, states=True),
    "fields": lambda: timeline(MILK, states="fields"),
    "graph": lambda: draw_merge_graph(MILK),
}


def pixels(png):
    return np.asarray(Image.open(BytesIO(png)).convert("RGB"), dtype=int)


def with_all_colours(ax):
    return files.image(ax.figure, dpi=notebook.NOTEBOOK_DPI)


def shown(ax):
    data, _ = ax._repr_mimebundle_()
    return b64decode(data["image/png"])


@pytest.mark.parametrize("kind", ["timeline", everyday("fields"), slow("states"), slow("graph")])
def test_only_the_edges_of_shapes_change_and_only_a_little(kind):
    ax = FIGURES[kind]()
    small, full = shown(ax), with_all_colours(ax)
    assert len(small) < 0.4 * len(full)

    original = pixels(full)
    difference = abs(pixels(small) - original).max(axis=2)
    assert difference.max() < 40
    in_area = np.ones_like(difference, dtype=bool)
    for shift in range(-4, 5):
        for axis in (0, 1):
            in_area &= (original == np.roll(original, shift, axis)).all(axis=2)
    assert difference[in_area].max() == 0


def test_a_small_pale_mark_keeps_its_colour():
    ax = timeline(MILK)
    ax.add_artist(Rectangle((0, 0), 4, 4, facecolor="#fffff0", linewidth=0))
    assert pixels(shown(ax))[2, 2].tolist() == [255, 255, 240]


@pytest.mark.parametrize(("kind", "colour"), [("timeline", "yellow"), ("timeline", "grey"), ("graph", "grey")])
def test_a_translucent_band_keeps_all_colours_as_they_are(kind, colour):
    ax = FIGURES[kind]()
    ax.axvspan(100, 200, color=colour, alpha=0.1)
    assert np.array_equal(pixels(shown(ax)), pixels(with_all_colours(ax)))


def test_the_figure_of_an_axes_is_shown_in_the_same_way():
    ax = timeline(MILK)
    assert shown(ax.figure) == shown(ax)


@pytest.mark.everyday
@pytest.mark.parametrize("setting", [{"savefig.transparent": True}, {"savefig.facecolor": "none"}])
@pytest.mark.parametrize("has_note", [False, True])
def test_a_setting_for_transparent_files_does_not_change_a_title(setting, has_note):
    ax = timeline(MILK)
    ax.set_title("Milk")
    if has_note:
        ax.text(100, 20, "here")
    usual = shown(ax)
    with rc_context(setting):
        assert shown(ax) == usual


def test_a_photograph_keeps_all_its_colours():
    ax = timeline(MILK)
    ax.figure.figimage(np.random.default_rng(1).random((150, 150, 3)), zorder=9)
    assert np.array_equal(pixels(shown(ax)), pixels(with_all_colours(ax)))


def test_a_figure_that_pillow_would_refuse_as_too_large_is_shown(monkeypatch):
    assert notebook.MOST_PIXELS < Image.MAX_IMAGE_PIXELS
    monkeypatch.setattr(notebook, "MOST_PIXELS", 1000)
    monkeypatch.setattr(Image, "MAX_IMAGE_PIXELS", 2000)
    ax = timeline(MILK)
    assert shown(ax) == with_all_colours(ax)

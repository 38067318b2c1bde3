"""A notebook keeps every figure that it has shown, so a figure must not keep its pixels."""

import weakref

import pytest
from matplotlib.backends.backend_agg import RendererAgg

from crdtviz import draw_merge_graph, save, timeline
from tests.cases import everyday, slow
from tests.pictures.examples import MILK

FIGURES = {
    "timeline": lambda: timeline(MILK),
    "fields": lambda: timeline(MILK, states="fields"),
    "graph": lambda: draw_merge_graph(MILK),
}


@pytest.fixture
def buffers(monkeypatch):
    """Weak references to the renderers that a test creates. Each holds the pixels of a whole figure."""
    created = []
    create = RendererAgg.__init__

    def create_and_note(renderer, *arguments):
        create(renderer, *arguments)
        created.append(weakref.ref(renderer))

    monkeypatch.setattr(RendererAgg, "__init__", create_and_note)
    return created


@pytest.mark.parametrize("kind", [slow("timeline"), everyday("fields"), slow("graph")])
def test_a_shown_figure_keeps_no_buffer_and_can_still_be_changed_and_saved(kind, buffers, tmp_path):
    ax = FIGURES[kind]()
    first = ax._repr_mimebundle_()
    assert buffers and not any(buffer() for buffer in buffers)
    assert ax._repr_mimebundle_() == first

    ax.set_title("Milk")
    assert ax._repr_mimebundle_() != first
    save(ax, tmp_path / "milk.png")
    assert (tmp_path / "milk.png").read_bytes().startswith(b"\x89PNG")
    assert not any(buffer() for buffer in buffers)

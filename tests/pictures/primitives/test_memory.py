"""A figure has a limited number of pixels, and does not keep them, because a notebook keeps every figure."""

import weakref
from uuid import NAMESPACE_DNS, uuid5

import pytest
from matplotlib.backends.backend_agg import RendererAgg

from crdtviz import ScheduleError, Trace, draw_merge_graph, save, timeline
from crdtviz.pictures.primitives import files
from tests import says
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


def most_pixels(buffers):
    """The size of the largest renderer that still exists."""
    renderers = filter(None, [buffer() for buffer in buffers])
    return max((renderer.width * renderer.height for renderer in renderers), default=0)


@pytest.mark.parametrize("kind", [slow("timeline"), everyday("fields"), slow("graph")])
def test_a_shown_figure_keeps_no_buffer_and_can_still_be_changed_and_saved(kind, buffers, tmp_path):
    ax = FIGURES[kind]()
    first = ax._repr_mimebundle_()
    assert buffers and most_pixels(buffers) <= 1
    assert ax._repr_mimebundle_() == first

    ax.set_title("Milk")
    ax.text(100, 20, "here")
    assert ax._repr_mimebundle_() != first
    save(ax, tmp_path / "milk.png")
    assert (tmp_path / "milk.png").read_bytes().startswith(b"\x89PNG")
    assert most_pixels(buffers) <= 1


@pytest.fixture
def sizes(monkeypatch):
    """The width and the height of each renderer that a test creates, in pixels."""
    created = []
    create = RendererAgg.__init__

    def note_and_create(renderer, width, height, dpi):
        created.append((width, height))
        create(renderer, width, height, dpi)

    monkeypatch.setattr(RendererAgg, "__init__", note_and_create)
    return created


@pytest.mark.parametrize("kind", ["timeline", slow("fields"), slow("graph")])
def test_a_large_figure_gets_a_lower_resolution_in_a_file_and_in_a_notebook(kind, sizes, monkeypatch, tmp_path):
    monkeypatch.setattr(files, "LARGEST_IMAGE", 200_000)
    ax = FIGURES[kind]()
    ax._repr_mimebundle_()
    ax.set_title("Milk " * 50)  # makes the image wider
    save(ax, tmp_path / "milk.png")
    assert max(width * height for width, height in sizes) == pytest.approx(200_000, rel=0.01)


def test_no_side_of_an_image_is_longer_than_the_limit(sizes, monkeypatch, tmp_path):
    monkeypatch.setattr(files, "LONGEST_SIDE", 400)
    save(timeline(MILK), tmp_path / "milk.png")
    assert max(map(max, sizes)) == pytest.approx(400, abs=1)


@pytest.mark.parametrize("ending", ["svg", slow("pdf")])
def test_a_vector_file_needs_no_pixels(ending, sizes, tmp_path):
    save(timeline(MILK), tmp_path / f"milk.{ending}")
    assert all(width * height <= 1 for width, height in sizes)


@pytest.mark.parametrize("kind", FIGURES)
def test_a_figure_that_would_be_unreadable_is_refused_before_it_is_drawn(kind, sizes, monkeypatch):
    monkeypatch.setattr(files, "LARGEST_IMAGE", 10_000)
    with pytest.raises(ScheduleError) as caught:
        FIGURES[kind]()
    assert says(str(caught.value), "too large … shorter names … .html") and not sizes


@pytest.mark.slow
def test_the_most_steps_and_replicas_can_be_drawn_with_uuids_as_names(sizes, tmp_path):
    names = [str(uuid5(NAMESPACE_DNS, str(number))) for number in range(58)]
    replicas, items = names[:8], names[8:]
    schedule = []
    for number, item in enumerate(items):
        sender, receiver = replicas[number % 8], replicas[(number + 1) % 8]
        schedule += [("add", sender, item), ("merge", sender, receiver)]
    save(timeline(Trace("or_set", "fixed", schedule, replicas)), tmp_path / "long.png")
    assert max(width * height for width, height in sizes) <= 100_000_000

"""nbval fails if a figure is drawn wrongly, but not because of rounding, or another matplotlib or its settings."""

import json
import random
import sys
from io import BytesIO

import nbformat
import pytest
from nbformat.v4 import new_code_cell, new_notebook
from PIL import Image, ImageDraw

from crdtviz import Player, draw_merge_graph
from crdtviz.pictures.primitives.palette import small_png
from tests import says
from tests.notebooks.execute import EVERY, EXERCISE, RESULTS, run
from tests.notebooks.figures import figures_in, look_the_same, save_comparison
from tests.notebooks.lessons import code_cells, read
from tests.notebooks.nbval_figures import RESULTS as PICTURES
from tests.notebooks.renderer import DRAWN_WITH
from tests.notebooks.replay import replay_together
from tests.project.requirements import pinned_versions

SET_UP = """
from crdtviz import Trace, draw_merge_graph, timeline
from crdtviz.pictures.primitives import notebook, painter
trace = Trace("or_set", "fixed", "add ana milk; ana -> ben", ["ana", "ben"])
"""
DRAWINGS = ["timeline(trace, states=True)", "draw_merge_graph(trace)"]
NO_ARROW = """
all_shapes = painter.Picture.__init__
def without_an_arrow(picture, shapes):
    first = next(shape for shape in shapes if isinstance(shape, painter.Arrow))
    all_shapes(picture, [shape for shape in shapes if shape is not first])
painter.Picture.__init__ = without_an_arrow"""
BLANK = "painter.Picture.draw = lambda *_: None"
NO_PNG = "notebook._notebook_png = lambda *_: b''"
OTHER_STEPS = 'trace = Trace("or_set", "fixed", "add ana tea", ["ana", "ben"])'
FAULTS = {"missing arrow": NO_ARROW, "blank": BLANK, "other steps": OTHER_STEPS}
FILES = {"stored.png", "new.png", "difference.png"}
NOTE = "Pixels were not compared"


def draw():
    data, _ = draw_merge_graph(Player(ask="which-stops"))._repr_mimebundle_()
    (figure,) = figures_in([{"data": data}])
    return figure


@pytest.fixture(scope="module")
def figure():
    return draw()


def rounded_differently(content, exact):
    """Make a PNG as the package does, after changing some pixels at smoothed edges by one level."""
    picture = Image.open(BytesIO(content)).convert("RGB")
    pixels = picture.load()
    chance = random.Random(1)
    for _ in range(100_000):
        x = chance.randrange(1, picture.width - 1)
        y = chance.randrange(picture.height)
        if pixels[x - 1, y] != pixels[x, y] != pixels[x + 1, y]:
            pixels[x, y] = tuple(level ^ 1 for level in pixels[x, y])
    file = BytesIO()
    picture.save(file, "tiff")
    return small_png(file.getvalue(), exact)


@pytest.mark.everyday
def test_rounding_is_no_change(figure, monkeypatch):
    monkeypatch.setattr("crdtviz.pictures.primitives.notebook.small_png", rounded_differently)
    rounded = draw()
    assert rounded.tobytes() != figure.tobytes()
    assert look_the_same(figure, rounded)


@pytest.mark.parametrize(
    ("corners", "colour"),
    [((9, 9, 10, 10), "black"), ((9, 9, 9, 40), "#d9dce0"), ((9, 9, 20, 20), "#e9ebee")],
    ids=["dot", "pale line", "pale box"],
)
def test_a_small_or_pale_shape_is_a_change(corners, colour):
    empty = Image.new("RGBA", (400, 400), "white")
    marked = empty.copy()
    ImageDraw.Draw(marked).rectangle(corners, colour)
    assert not look_the_same(empty, marked)
    assert not look_the_same(marked, empty)


@pytest.mark.everyday
def test_figures_of_different_sizes_have_a_difference_too(figure, tmp_path):
    half = figure.crop((0, 0, figure.width, figure.height // 2))
    assert not look_the_same(figure, half)
    save_comparison(figure, half, tmp_path)
    with Image.open(tmp_path / "difference.png") as difference:
        _, top, _, _ = difference.getbbox()
    assert top >= half.height


@pytest.mark.parametrize("path", [*EVERY, RESULTS], ids=lambda path: path.stem)
def test_the_lessons_were_drawn_as_in_ci_so_that_their_pixels_are_compared(path):
    has_figures = any(figures_in(cell.outputs) for cell in code_cells(path))
    drawn_with = read(path).metadata.get(DRAWN_WITH, "")
    expected = f"matplotlib {pinned_versions()['matplotlib']}, … default settings"
    assert says(drawn_with, expected) == has_figures, f"run `make notebooks` with {expected}"


@pytest.fixture(scope="module")
def stored(tmp_path_factory):
    """The text of a notebook with two figures, as `make notebooks` saves it."""
    path = tmp_path_factory.mktemp("stored") / "lesson.ipynb"
    cells = [new_code_cell(code) for code in [SET_UP, *DRAWINGS]]
    nbformat.write(new_notebook(cells=cells), path)
    return run(path)


def with_fault(stored, fault):
    notebook = nbformat.reads(stored, as_version=4)
    notebook.cells[0].source += fault
    return notebook


def install_kernel(folder, name, python):
    """Write the files of a kernel that sets the variable MY_KERNEL."""
    command = [python, "-m", "ipykernel_launcher", "-f", "{connection_file}"]
    settings = {"argv": command, "display_name": name, "language": "python", "env": {"MY_KERNEL": "yes"}}
    path = folder / "kernels" / name / "kernel.json"
    path.parent.mkdir(parents=True)
    path.write_text(json.dumps(settings))


def install_kernels(folder, monkeypatch):
    """Install the kernel "mine", and a broken one in place of the usual one."""
    install_kernel(folder, "python3", python="/deleted/bin/python")
    install_kernel(folder, "mine", python=sys.executable)
    monkeypatch.setenv("JUPYTER_PATH", str(folder))


def for_a_missing_kernel(stored, runs_in_mine):
    """A notebook that names a kernel that does not exist. Its second figure is wrong."""
    notebook = with_fault(stored, "")
    notebook.metadata.kernelspec.name = "conda-env-course-py"
    notebook.cells[2].source = NO_ARROW + "\n" + notebook.cells[2].source
    notebook.cells.append(new_code_cell(f"import os\nassert ('MY_KERNEL' in os.environ) == {runs_in_mine}"))
    return notebook


def failed_cells(replayed, name):
    return [number for number, failure in enumerate(replayed.failures(name)) if failure]


def why_pixels_were_not_compared(replayed, name):
    return "".join(reason for cell in replayed.cells[name] for reason in cell.properties.values())


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    return tmp_path_factory.mktemp("figures")


@pytest.fixture(scope="module")
def replayed(stored, folder):
    """One run for all cases that need no other option or variable. It has two processes, as `make nbval` has."""
    notebooks = {name: with_fault(stored, fault) for name, fault in FAULTS.items()}

    notebooks["fixed"] = with_fault(stored, "")
    former_picture = folder / PICTURES / "fixed/cell-1/figure-1/new.png"
    former_picture.parent.mkdir(parents=True)
    former_picture.touch()

    notebooks["no figure"] = with_fault(stored, NO_PNG)
    notebooks["no figure"].cells[1].metadata.tags = [EXERCISE]
    notebooks["older"] = with_fault(stored, NO_ARROW)
    notebooks["older"].metadata[DRAWN_WITH] = "matplotlib 3.0.0"
    notebooks["unknown"] = with_fault(stored, OTHER_STEPS)
    del notebooks["unknown"].metadata[DRAWN_WITH]
    notebooks["missing kernel"] = for_a_missing_kernel(stored, runs_in_mine=False)

    (folder / "styled").mkdir()
    (folder / "styled/matplotlibrc").write_text("font.family: serif")
    notebooks["styled/serif"] = with_fault(stored, "")

    with pytest.MonkeyPatch.context() as monkeypatch:
        install_kernels(folder, monkeypatch)
        return replay_together(folder, notebooks, "-n", "2", "--dist", "loadfile")


@pytest.mark.everyday
class TestInOneReplay:
    def test_the_kernel_that_a_lesson_names_need_not_exist(self, replayed):
        assert failed_cells(replayed, "missing kernel") == [2]
        assert "A figure looks different" in replayed.failures("missing kernel")[2]

    @pytest.mark.parametrize("name", FAULTS)
    def test_a_wrong_figure_fails_and_leaves_three_pictures(self, replayed, folder, name):
        _, *failures = replayed.failures(name)
        places = sorted(path.parent for path in (folder / PICTURES / name).rglob("new.png"))
        for code, failure, place in zip(DRAWINGS, failures, places, strict=True):
            assert says(failure, f"{code} … {place.relative_to(folder)} … make notebooks")
            assert {path.name for path in place.iterdir()} == FILES

    def test_the_pictures_are_removed_once_the_figure_is_fixed(self, replayed, folder):
        assert failed_cells(replayed, "fixed") == []
        assert why_pixels_were_not_compared(replayed, "fixed") == ""
        assert not list((folder / PICTURES / "fixed").rglob("*.png"))

    def test_a_missing_figure_fails_unless_the_output_is_ignored(self, replayed):
        assert failed_cells(replayed, "no figure") == [2]

    def test_with_another_or_an_unknown_matplotlib_only_texts_are_compared(self, replayed):
        assert failed_cells(replayed, "older") == []
        assert failed_cells(replayed, "unknown") == [1, 2]
        assert says(replayed.printed, f"ana adds tea … {NOTE} … 3.0.0")
        assert replayed.printed.count(NOTE) == 1

    def test_other_settings_in_the_folder_are_no_failure(self, replayed):
        assert failed_cells(replayed, "serif") == []
        assert "changed settings" in why_pixels_were_not_compared(replayed, "serif")


@pytest.mark.slow
def test_another_kernel_can_be_named(stored, tmp_path, monkeypatch):
    install_kernels(tmp_path, monkeypatch)
    notebooks = {"lesson": for_a_missing_kernel(stored, runs_in_mine=True)}
    replayed = replay_together(tmp_path, notebooks, "--nbval-kernel-name=mine")
    assert failed_cells(replayed, "lesson") == [2]
    assert "A figure looks different" in replayed.printed


@pytest.mark.slow
def test_other_settings_from_a_start_up_file_are_no_failure(stored, tmp_path, monkeypatch):
    monkeypatch.setenv("IPYTHONDIR", str(tmp_path))
    file = tmp_path / "profile_default/startup/style.py"
    file.parent.mkdir(parents=True)
    file.write_text("import matplotlib; matplotlib.rc('text', antialiased=False)")
    replayed = replay_together(tmp_path, {"lesson": with_fault(stored, "")})
    assert failed_cells(replayed, "lesson") == []
    assert replayed.printed.count(NOTE) == 1

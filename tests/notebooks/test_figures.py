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
from tests import REPOSITORY, says
from tests.notebooks.execute import EVERY, EXERCISE, RESULTS, run
from tests.notebooks.figures import figures_in, look_the_same, save_comparison
from tests.notebooks.lessons import code_cells, read
from tests.notebooks.renderer import DRAWN_WITH
from tests.notebooks.replay import nbval
from tests.project.requirements import pinned_versions

SET_UP = """
from crdtviz import Trace, draw_merge_graph, timeline
from crdtviz.pictures.primitives import canvas, painter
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
NO_PNG = "canvas._notebook_png = lambda *_: b''"
OTHER_STEPS = 'trace = Trace("or_set", "fixed", "add ana tea", ["ana", "ben"])'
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


@pytest.mark.slow
@pytest.mark.everyday
def test_rounding_is_no_change(figure, monkeypatch):
    monkeypatch.setattr("crdtviz.pictures.primitives.canvas.small_png", rounded_differently)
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


def replay(folder, *notebooks, options=()):
    """Replay some notebooks. If there are several, each gets its own process, as with `make nbval`."""
    for number, notebook in enumerate(notebooks):
        nbformat.write(notebook, folder / f"lesson{number}.ipynb")
    if len(notebooks) > 1:
        options = [*options, "-n", len(notebooks), "--dist", "loadfile"]
    return nbval("-c", REPOSITORY / "pyproject.toml", "--rootdir", folder, "-rN", *options, ".", folder=folder)


def install_kernel(folder, name, python):
    """Write the files of a kernel that sets the variable MY_KERNEL."""
    command = [python, "-m", "ipykernel_launcher", "-f", "{connection_file}"]
    settings = {"argv": command, "display_name": name, "language": "python", "env": {"MY_KERNEL": "yes"}}
    path = folder / "kernels" / name / "kernel.json"
    path.parent.mkdir(parents=True)
    path.write_text(json.dumps(settings))


@pytest.mark.slow
@pytest.mark.everyday
class TestReplay:
    @pytest.mark.parametrize("options", [[], ["--nbval-kernel-name=mine"]], ids=["default", "named"])
    def test_the_kernel_that_a_lesson_names_need_not_exist(self, stored, tmp_path, monkeypatch, options):
        install_kernel(tmp_path, "python3", python="/deleted/bin/python")
        install_kernel(tmp_path, "mine", python=sys.executable)
        monkeypatch.setenv("JUPYTER_PATH", str(tmp_path))
        notebook = with_fault(stored, "")
        notebook.metadata.kernelspec.name = "conda-env-course-py"
        notebook.cells[2].source = NO_ARROW + "\n" + notebook.cells[2].source
        notebook.cells.append(new_code_cell(f"import os\nassert ('MY_KERNEL' in os.environ) == {bool(options)}"))
        report = replay(tmp_path, notebook, options=options).stdout
        assert "1 failed, 3 passed" in report and "A figure looks different" in report

    @pytest.mark.parametrize("fault", [NO_ARROW, BLANK, OTHER_STEPS], ids=["missing arrow", "blank", "other steps"])
    def test_a_wrong_figure_fails_and_leaves_three_pictures_until_it_is_fixed(self, stored, tmp_path, fault):
        report = replay(tmp_path, with_fault(stored, fault)).stdout
        assert "2 failed" in report
        folders = sorted(path.parent for path in tmp_path.glob("test-results/nbval/**/new.png"))
        for code, folder in zip(DRAWINGS, folders, strict=True):
            assert says(report, f"{code} … {folder.relative_to(tmp_path)} … make notebooks")
            assert {path.name for path in folder.iterdir()} == FILES

        fixed = replay(tmp_path, with_fault(stored, ""))
        assert fixed.returncode == 0 and NOTE not in fixed.stdout
        assert not list(tmp_path.rglob("*.png"))

    def test_a_missing_figure_fails_unless_the_output_is_ignored(self, stored, tmp_path):
        notebook = with_fault(stored, NO_PNG)
        notebook.cells[1].metadata.tags = [EXERCISE]
        assert says(replay(tmp_path, notebook).stdout, f"{DRAWINGS[1]} … 1 failed")

    def test_with_another_or_an_unknown_matplotlib_only_texts_are_compared(self, stored, tmp_path):
        older = with_fault(stored, NO_ARROW)
        older.metadata[DRAWN_WITH] = "matplotlib 3.0.0"
        unknown = with_fault(stored, OTHER_STEPS)
        del unknown.metadata[DRAWN_WITH]
        report = replay(tmp_path, older, unknown).stdout
        assert says(report, "ana adds tea … 3.0.0 … 2 failed, 4 passed")
        assert report.count(NOTE) == 1

    @pytest.mark.parametrize(
        ("file", "setting"),
        [
            ("matplotlibrc", "font.family: serif"),
            ("profile_default/startup/style.py", "import matplotlib; matplotlib.rc('text', antialiased=False)"),
        ],
    )
    def test_other_settings_are_no_failure(self, stored, tmp_path, monkeypatch, file, setting):
        monkeypatch.setenv("IPYTHONDIR", str(tmp_path))
        (tmp_path / file).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / file).write_text(setting)
        done = replay(tmp_path, with_fault(stored, ""))
        assert done.returncode == 0, done.stdout
        assert done.stdout.count(NOTE) == 1

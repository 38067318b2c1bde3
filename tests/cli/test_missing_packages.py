"""After the installation with only Jinja2, a command works, or says in one line what to install."""

import subprocess
import sys
from importlib.util import find_spec
from pathlib import Path
from types import ModuleType

import pytest

from tests import says

WITH_BEAUTIFUL_SOUP = "jinja2", "markupsafe", "bs4", "soupsieve", "typing_extensions"


@pytest.fixture
def crdtviz(tmp_path):
    """Runs a command in a Python that finds only the standard library, crdtviz and the given packages."""
    library = tmp_path / "library"
    library.mkdir()
    (tmp_path / "steps.txt").write_text("add a milk\na -> b\n", encoding="utf-8")

    def call(command, packages=("jinja2", "markupsafe")):
        for name in ("crdtviz", *packages):
            file = Path(find_spec(name).origin)
            source = file.parent if file.name == "__init__.py" else file
            (library / source.name).symlink_to(source)
        words = [sys.executable, "-S", "-m", "crdtviz", *command.split()]  # -S leaves out the installed packages
        return subprocess.run(words, cwd=tmp_path, env={"PYTHONPATH": str(library)}, capture_output=True, text=True)

    return call


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("command", "package"),
    [
        ("lab", "jupyterlab"),
        ("lab --port 8899 mine", "jupyterlab"),
        ("run or_set broken steps.txt", "bs4"),
        ("marks or_set .", "py_landlock"),
    ],
)
def test_a_missing_package_is_named_in_one_line(crdtviz, tmp_path, command, package):
    before = sorted(tmp_path.iterdir())
    done = crdtviz(command)
    (line,) = done.stderr.splitlines()
    assert done.returncode == 2 and says(line, f"{package} … install")
    assert sorted(tmp_path.iterdir()) == before


@pytest.mark.everyday
def test_a_figure_names_matplotlib(crdtviz):
    done = crdtviz("draw or_set --schedule steps.txt --out a.svg", WITH_BEAUTIFUL_SOUP)
    (line,) = done.stderr.splitlines()
    assert done.returncode == 2 and says(line, "matplotlib … install")


def test_jinja2_itself_is_named(crdtviz):
    done = crdtviz("hunt or_set broken", packages=())
    (line,) = done.stderr.splitlines()
    assert done.returncode == 2 and says(line, "pip install jinja2")


@pytest.mark.everyday
@pytest.mark.parametrize("command", ["lab --help", "new or_set mine.py", "hunt or_set broken", "check or_set"])
def test_other_commands_need_only_jinja2(crdtviz, command):
    done = crdtviz(command)
    assert (done.returncode, done.stderr) == (0, "")


@pytest.mark.everyday
@pytest.mark.parametrize("more", [[], ["networkx"]])
def test_a_page_has_its_merge_graph_or_says_that_it_needs_networkx(crdtviz, tmp_path, more):
    done = crdtviz("draw or_set --schedule steps.txt --out a.html --graph", [*WITH_BEAUTIFUL_SOUP, *more])
    page = (tmp_path / "a.html").read_text(encoding="utf-8")
    assert done.returncode == 0 and "milk" in page
    assert ("<polyline" in page) == bool(more)
    for text in (done.stdout, page):
        assert ("pip install networkx" in text) == (not more)


@pytest.mark.everyday
def test_timelines_do_not_need_networkx():
    code = "import sys; sys.modules['networkx'] = None; from crdtviz import Trace, timeline; "
    code += "trace = Trace('or_set', 'broken', 'add a x; add b y'); "
    code += "print([type(timeline(trace, states=states)).__name__ for states in (False, True)])"
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, timeout=60)
    assert done.stdout == "['Axes', 'Axes']\n", done.stderr


def test_in_a_browser_the_advice_on_loading_matplotlib_is_an_import_that_works():
    code = "import sys, crdtviz; sys.platform = 'emscripten'; sys.modules['matplotlib'] = None; crdtviz.save(0, '')"
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, timeout=60)
    _, line, _ = done.stderr.splitlines()[-1].split("`")
    names = {}
    exec(line, names)
    imported = [value.__name__ for value in names.values() if isinstance(value, ModuleType)]
    assert any(name.startswith("matplotlib") for name in imported), line

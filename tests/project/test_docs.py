"""The examples in the documentation do what it says, in the order in which a reader meets them."""

import doctest
import re
import shlex
import subprocess
import sys
from importlib import import_module
from itertools import combinations
from pathlib import Path

import grimp
import nbformat
import pytest

import crdtviz
from crdtviz.cli.entry import main
from crdtviz.records.cases import RECORDS
from tests import README, REPOSITORY, says
from tests.notebooks.execute import CORE, EVERY
from tests.project.manual import BLOCK, read
from tests.project.repository import files
from tests.tools import pictures

FENCED = re.compile(r"^ *```.*?^ *```$", re.DOTALL | re.MULTILINE)


def pages() -> list[str]:
    """The Markdown files at the top of the repository, in docs, and in the folders with its code."""
    paths = [*REPOSITORY.glob("*.md")]
    for folder in ("binder", "crdtviz", "docs", "notebooks", "tests", "tools"):
        paths += (REPOSITORY / folder).rglob("*.md")
    names = [path.relative_to(REPOSITORY).as_posix() for path in paths]
    return sorted(name for name in names if "/." not in name)  # not the copies in .ipynb_checkpoints


PAGES = pages()
FOLDER_READMES = [page for page in PAGES if page.endswith("/README.md")]
# Adding a data type changes the package, so test_contributing.py runs those examples in a copy.
WITH_EXAMPLES = [page for page in PAGES if BLOCK.search(read(page)) and page != "docs/add-a-data-type.md"]


class Checker(doctest.OutputChecker):
    """A page has an ordinary space where a program prints one that does not break."""

    def check_output(self, want: str, got: str, flags: int) -> bool:
        return super().check_output(want, got.replace("\xa0", " "), flags)


@pytest.fixture
def reader(tmp_path, monkeypatch):
    """A reader in an empty folder."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "path", [str(tmp_path), *sys.path])
    yield
    for name in [path.stem for path in tmp_path.glob("*.py")]:
        sys.modules.pop(name, None)


def run(command: str, capsys: pytest.CaptureFixture) -> str:
    """What a command prints, with ordinary spaces."""
    program, *words = shlex.split(command.removeprefix("python -m "))
    assert program == "crdtviz", f"the test cannot run {command}"
    main(words)
    return capsys.readouterr().out.replace("\xa0", " ")


@pytest.mark.everyday
@pytest.mark.parametrize("page", WITH_EXAMPLES)
def test_examples_do_what_the_page_says(page, reader, capsys):
    names = {}
    for number, (language, code) in enumerate(BLOCK.findall(read(page))):
        if language == "console":
            for command, told in re.findall(r"^\$ (.*)\n((?:[^$].*\n)*)", code, re.MULTILINE):
                assert run(command, capsys) == told.replace("\xa0", " ")
        elif file := re.match(r"# ([\w/]+\.(?:py|txt))\n", code):
            Path(file[1]).parent.mkdir(exist_ok=True)
            Path(file[1]).write_text(code, encoding="utf-8")
        elif code.startswith(">>>"):
            test = doctest.DocTestParser().get_doctest(code, names, page, page, 0)
            runner = doctest.DocTestRunner(Checker(), verbose=False)
            assert not runner.run(test, clear_globs=False).failed, capsys.readouterr().out
            names = test.globs
        else:
            cell = Path(f"cell_{number}.py").resolve()  # so that its source can be found, as in a notebook
            cell.write_text(code, encoding="utf-8")
            exec(compile(code, cell, "exec"), names)


def test_every_public_name_has_an_example_in_the_docs_or_in_a_lesson():
    text = "\n".join(map(read, WITH_EXAMPLES))
    code = "\n".join(code for _, code in BLOCK.findall(text))
    for file in EVERY:
        cells = nbformat.read(file, as_version=4).cells
        code += "".join(f"\n{cell.source}" for cell in cells if cell.cell_type == "code")
    exempt = {"Found", "Family", "Replica"}  # types that users do not call
    missing = [name for name in {*crdtviz.__all__} - exempt if not re.search(rf"\b{name}\b", code)]
    assert missing == []


@pytest.mark.parametrize("page", [page for page in PAGES if not page.endswith("README.md")])
def test_the_readme_links_to_every_page(page):
    assert f"]({page})" in read("README.md"), f"README.md has to link to every page, so also to {page}"


@pytest.mark.parametrize("page", FOLDER_READMES)
def test_the_readme_of_a_folder_only_points_to_the_manual(page):
    assert "../docs/" in read(page)
    assert "\n## " not in read(page), "put a topic into docs/"


def test_the_readme_names_the_five_models_with_their_rules():
    rows = re.findall(r"crdtviz/models/(\w+)\.py\) \| `(\w+)`", read("README.md"))
    assert rows == [(name, crdtviz.FAMILIES[name].rule) for name in RECORDS]


def test_the_figures_of_the_readme_follow_from_the_measured_ones():
    readme = read("README.md")
    measured = read("docs/benchmarks.md")
    (seconds,) = re.findall(r"less than ([\d.]+) seconds", readme)
    (steps,) = re.findall(r"^\| a step.*", measured, re.MULTILINE)
    assert max(map(int, re.findall(r"\d+", steps))) < 1000 * float(seconds)
    (memory,) = re.findall(r"a kernel during.* to (\d+ MB)", measured)
    assert memory in readme
    (until_steps,) = re.findall(r"the live lesson.*? MB, \*\*([\d.]+)", measured)
    ((download, until_code),) = re.findall(r"Python is ready \| \*\*([\d.]+)\*\* MB, \*\*([\d.]+)", measured)
    figures = [f"{float(figure):.0f}" for figure in (until_steps, until_code, download)]
    assert says(readme, "about {} seconds … about {} … {} MB".format(*figures))


@pytest.mark.parametrize(("version", "on_phone"), [("LwwBroken", ["milk"]), ("LwwFixed", [])])
def test_the_example_of_the_readme_ends_as_its_text_says(version, on_phone):
    ((_, example),) = BLOCK.findall(read("README.md"))
    names = {}
    exec(example.replace("LwwBroken", version), names)
    assert names["phone"].view() == on_phone
    assert names["laptop"].view() == []


def test_the_example_of_the_models_needs_no_installed_package():
    section = read("docs/python-api.md").split("## Use the models alone")[1]
    _, example = BLOCK.findall(section)[0]
    typed = "".join(re.findall("^>>> (.*\n)", example, re.MULTILINE))
    command = [sys.executable, "-S", "-i"]
    done = subprocess.run(command, input=typed, cwd=REPOSITORY, capture_output=True, text=True)
    assert done.stdout.strip() == example.splitlines()[-1], done.stderr


def labels(figure: Path) -> list[str]:
    """The texts in an SVG file from matplotlib. Its coordinates can differ between versions of that library."""
    return re.findall("<!-- (.*) -->", figure.read_text(encoding="utf-8"))


@pytest.mark.parametrize(("page", "name"), pictures.TIMELINES.items())
def test_a_page_shows_the_timeline_that_its_example_draws(page, name, tmp_path):
    assert f"pictures/{name})" in read(page)
    pictures.save_timeline(page, tmp_path / name)
    drawn = labels(tmp_path / name)
    assert drawn
    assert labels(pictures.FOLDER / name) == drawn, "run: make pictures"


def test_the_readme_shows_the_animation():
    assert f'<img src="{pictures.ANIMATION.relative_to(REPOSITORY)}"' in README.read_text(encoding="utf-8")
    assert pictures.ANIMATION.exists()


def anchor(heading: str) -> str:
    """The address of a heading on its page, as GitHub and GitLab make it."""
    return re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-")


def anchors(page: Path) -> list[str]:
    """The addresses of all headings on a page. A comment in a block of code is not a heading."""
    prose = FENCED.sub("", page.read_text(encoding="utf-8"))
    return [anchor(heading) for heading in re.findall(r"^#+ (.*)$", prose, re.MULTILINE)]


@pytest.mark.parametrize("page", PAGES)
def test_links_between_the_pages_lead_somewhere(page):
    broken = []
    for file, place in re.findall(r"\]\((?!\w+:)([^)#\s]*)(?:#([^)\s]*))?\)", read(page)):
        target = (REPOSITORY / page).parent / file if file else REPOSITORY / page
        if not target.exists():
            broken.append(file)
        elif place and place not in anchors(target):
            broken.append(f"{file}#{place}")
    assert broken == []


def test_the_pages_that_code_and_lessons_name_exist():
    named = set()
    for file in files():
        text = (REPOSITORY / file).read_text(encoding="utf-8", errors="ignore")
        named.update(re.findall(r"(?<!/)docs/[\w-]+\.md", text))
    assert named
    assert named - set(PAGES) == set()


@pytest.mark.parametrize("page", ["README.md", "notebooks/00_start_here.ipynb"])
def test_the_tables_of_lessons_have_every_core_lesson_and_are_in_order(page):
    rows = re.findall(r'^[ "]*\| [^|]*\b(0[1-9]_\w+)', read(page), re.MULTILINE)
    assert rows == [path.stem for path in EVERY[1:] if path in CORE or path.stem in rows]


def test_the_code_layout_has_every_folder_below_those_that_it_imports():
    layout = read("docs/architecture.md").split("## Code layout")[1].split("\n## ")[0]
    folders = re.findall(r"^\| `([\w/]+)/`", layout, re.MULTILINE)
    packages = ["crdtviz." + folder.replace("/", ".") for folder in folders]
    graph = grimp.build_graph("crdtviz", cache_dir=None)
    for above, below in combinations(packages, 2):
        assert not graph.direct_import_exists(importer=above, imported=below, as_packages=True), (above, below)
    elsewhere = {module for module in graph.modules if not module.startswith(tuple(packages))}
    assert elsewhere == {"crdtviz", "crdtviz.__main__", "crdtviz.widgets"}
    assert all(import_module(package).__doc__ for package in packages)


def test_the_files_and_constants_on_the_page_of_the_architecture_exist():
    places = re.findall(r"(?:`(\w+)` in )?`(\w+/[\w/]+\.\w+)`", read("docs/architecture.md"))
    assert places
    for constant, file in places:
        folder = REPOSITORY if file.startswith(("binder/", "tests/", "tools/")) else REPOSITORY / "crdtviz"
        assert constant in (folder / file).read_text(encoding="utf-8"), file

"""The set-up: make's commands, nothing imported that is not asked for, and a tidy top level."""

import ast
import gc
import importlib.metadata
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import venv
from pathlib import Path

import pytest
from hypothesis import given, strategies

import crdtviz
from tests import FIGURES, PROJECT, REPOSITORY, mark
from tests.benchmarks import benchmark, course_memory, faults, open_lessons, visits
from tests.cases import everyday, slow
from tests.project.pythons import NEWEST, OLDEST
from tests.project.repository import files, make
from tests.project.requirements import DEPENDENCIES, RUNTIME, TEST, conda, distribution

PUBLISHED = {"nexus", "xotl"}  # the tests find them, where make has put them
BROWSER = {"pyodide", "pyodide_js"}  # Python in a browser has them
TOP_LEVEL = {
    "notebooks", "crdtviz", "tests", "binder", "tools", "docs", "environment.yml", "pyproject.toml", "Makefile",
    "README.md", "CONTRIBUTING.md", "LICENSE", "CHANGELOG.md", ".ci", "package.json", "package-lock.json",
}  # fmt: skip


def imported(folder: str) -> dict[str, Path]:
    """The top-level packages that a folder's files import, each with one file that does."""
    found = {}
    for path in sorted((REPOSITORY / folder).rglob("*.py")):
        for node in ast.walk(ast.parse(path.read_text())):
            if isinstance(node, ast.Import):
                names = [alias.name for alias in node.names]
            elif isinstance(node, ast.ImportFrom) and node.level == 0:
                names = [node.module]
            else:
                continue
            found.update({name.split(".")[0]: path.relative_to(REPOSITORY) for name in names})
    return found


def test_the_tools_of_the_web_site_are_not_in_the_way_of_jupyterlab():
    extensions = Path(sys.prefix, "share", "jupyter", "labextensions")
    assert not (extensions / "@jupyterlite").exists()


@pytest.mark.parametrize(("path", "version"), [("environment.yml", NEWEST), ("binder/environment.yml", OLDEST)])
def test_conda_gets_the_newest_python_and_binder_the_oldest(path, version):
    assert conda(path)[0] == [f"python={version}", "pip"]


def test_the_lock_file_of_npm_names_no_registry():
    packages = json.loads((REPOSITORY / "package-lock.json").read_text(encoding="utf-8"))["packages"]
    assert packages
    assert [name for name, package in packages.items() if "resolved" in package] == []


@pytest.mark.everyday
@pytest.mark.parametrize(("folder", "allowed"), [("crdtviz", DEPENDENCIES), ("tests", RUNTIME + TEST)])
def test_every_import_is_a_direct_dependency(folder, allowed):
    known = {distribution(requirement) for requirement in allowed}
    providers = importlib.metadata.packages_distributions()
    missing = {
        name: str(path)
        for name, path in imported(folder).items()
        if name not in sys.stdlib_module_names | {"crdtviz", "tests", "tools"} | PUBLISHED | BROWSER
        and (folder, name) != ("tests", "numpy")  # it comes with matplotlib
        and not known & {distribution(provider) for provider in providers.get(name, [name])}
    }
    assert missing == {}, f"{folder} imports what pyproject.toml does not ask for"


def test_the_top_level_holds_nothing_else():
    top = {Path(name).parts[0] for name in files()}
    others = {name for name in top if not name.startswith(".")} - TOP_LEVEL
    assert not others, "the top level holds only what TOP_LEVEL lists; put a page for a course into docs/"
    assert {"Makefile", "pyproject.toml", "environment.yml", "LICENSE", "README.md", ".ci"} <= top


@pytest.mark.parametrize("name", ["uv.lock", "crdtviz-lessons/00_start_here.ipynb"])
def test_git_ignores_what_uv_and_lab_write_into_a_clone(tmp_path, name):
    shutil.copy(REPOSITORY / ".gitignore", tmp_path)
    subprocess.run(["git", "init", "-q"], cwd=tmp_path, check=True)
    assert subprocess.run(["git", "check-ignore", "-q", name], cwd=tmp_path).returncode == 0


@pytest.mark.parametrize(
    ("command", "text"),
    [
        ("bench", benchmark.TABLE),
        ("bench ARGS=tabs", open_lessons.TABLE),
        ("bench ARGS=course", course_memory.TABLE),
        ("bench ARGS=site", visits.TABLE),
        ("bench ARGS=faults", faults.TABLE),
    ],
)
def test_figures_stand_where_they_are_written(command, text):
    _, written, _ = FIGURES.read_text(encoding="utf-8").split(mark(command))
    assert re.sub(r"\*\*[\d.]+( to \d+)?\*\*", "{}", written) == text


def test_the_changelog_begins_with_this_version_and_dates_each():
    headings = re.findall(r"^## (.*)", (REPOSITORY / "CHANGELOG.md").read_text(encoding="utf-8"), re.MULTILINE)
    released = [heading for heading in headings if heading != "Unreleased"]
    assert released[0].startswith(f"{crdtviz.__version__} ")
    assert all(re.search(r"\d{4}-\d\d-\d\d", heading) for heading in released)


@given(strategies.none())
def test_hypothesis_has_no_callback_that_a_time_limit_could_interrupt(_):
    assert [callback for callback in gc.callbacks if "hypothesis" in callback.__module__] == []


def test_one_version_number():
    assert "version" in PROJECT["dynamic"] and importlib.metadata.version("crdtviz") == crdtviz.__version__


def test_help_lists_every_target():
    listed = re.findall(r"^  make ([\w-]+) +\S", make("help"), re.MULTILINE)
    pages = "site handouts slides worksheets links notebooks pictures"
    assert listed == f"help lab edit test test-all eslint nbval fuzz {pages} bench mutants check lock clean".split()
    assert make() == make("help")


def test_make_clean_keeps_students_work_and_the_backups_of_notebooks(tmp_path):
    shutil.copy(REPOSITORY / "Makefile", tmp_path)
    work = ["notebooks/.ipynb_checkpoints/mine.ipynb", "crdtviz-lessons/mine.ipynb", "crdtviz-lessons/build/notes.txt"]
    caches = ["build/index.html", *(f"{folder}/__pycache__/a.pyc" for folder in ("crdtviz", "tests", "tools"))]
    for name in work + caches:
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).touch()
    make("clean", folder=tmp_path)
    assert [name for name in work + caches if (tmp_path / name).exists()] == work


@pytest.mark.parametrize(
    "arguments", [["ARGS=--no-browser --port=9"], ["--", "--no-browser", "--port=9"]], ids=" ".join
)
@pytest.mark.parametrize("goal", ["lab", "edit"])
def test_arguments_reach_jupyterlab(goal, arguments):
    (line,) = [line for line in make("-n", goal, *arguments).splitlines() if "-m crdtviz lab" in line]
    assert line.split()[-2:] == ["--no-browser", "--port=9"] and line.count("--port") == 1


def run_as_a_kernel(goal: str, folder: Path, command: list) -> str:
    """Run a command in a folder, with the environment that a goal of make passes on. Return what it prints."""
    start, _ = make("-n", goal).splitlines()[-1].split(" -m ")
    start_kernel = "import subprocess, sys; subprocess.run(sys.argv[2:], cwd=sys.argv[1], check=True)"
    arguments = shlex.join(["-c", start_kernel, str(folder), *map(str, command)])
    return subprocess.check_output(f"{start} {arguments}", shell=True, cwd=REPOSITORY, text=True)


@pytest.mark.parametrize("goal", ["lab", "nbval", "notebooks"])
def test_kernels_find_the_package_without_its_pth_file(goal, tmp_path):
    venv.create(tmp_path, symlinks=True)
    code = "from importlib.util import find_spec; print(find_spec('crdtviz').origin)"
    printed = run_as_a_kernel(goal, tmp_path, [tmp_path / "bin/python", "-c", code])
    assert Path(printed.strip()).is_relative_to(REPOSITORY)


def test_kernels_run_the_sitecustomize_of_their_python(tmp_path):
    venv.create(tmp_path, symlinks=True)
    (packages,) = tmp_path.glob("lib/*/site-packages")
    (packages / "sitecustomize.py").touch()
    command = [tmp_path / "bin/python", "-c", "import sitecustomize; print(sitecustomize.__file__)"]
    assert run_as_a_kernel("lab", tmp_path, command) == subprocess.check_output(command, text=True)


@pytest.mark.parametrize("goal", [everyday("lab"), slow("nbval"), slow("notebooks")])
def test_a_students_module_next_to_a_lesson_is_not_hidden_by_a_folder_of_the_clone(goal, tmp_path):
    names = ["binder", "docs", "tests", "tools"]
    for name in names:
        (tmp_path / f"{name}.py").write_text(f"print('my {name}')")
    (tmp_path / "cell.py").write_text(f"import {', '.join(names)}")
    # Only a real kernel puts the current folder after PYTHONPATH.
    printed = run_as_a_kernel(goal, tmp_path, [sys.executable, "-m", "jupyter_client.runapp", "cell.py"])
    assert re.findall(r"my (\w+)", printed) == names


@pytest.mark.parametrize("goal", ["slides", "links"])
@pytest.mark.parametrize(
    ("given", "address"),
    [
        ("https://hub.edu/?repo=a%2Fb&path=it's;(1)#2", "https://hub.edu/?repo=a%2Fb&path=it's;(1)#2"),
        ("'https://hub.edu/?a&b'", "https://hub.edu/?a&b"),
    ],
)
def test_an_address_arrives_whole(goal, given, address):
    command = make("-n", goal, f"ARGS={given}").splitlines()[-1]
    assert subprocess.getoutput(f"echo {command}").split()[-1] == address


@pytest.mark.parametrize("path", ["binder/postBuild", ".ci/run"])
def test_scripts_can_be_run(path):
    assert os.access(REPOSITORY / path, os.X_OK)
    subprocess.run(["bash", "-n", path], cwd=REPOSITORY, check=True)

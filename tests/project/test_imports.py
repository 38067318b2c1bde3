"""Imports run one way, so a newcomer can read the package from the ground up; and the core stays cheap to import."""

import copyreg
import inspect
import subprocess
import sys
from graphlib import TopologicalSorter
from pathlib import Path

import grimp
import pytest

import crdtviz
from tests import REPOSITORY

HEAVY = ["matplotlib", "networkx", "numpy", "ipywidgets", "IPython", "traitlets", "hypothesis", "jinja2"]


def test_folders_keep_the_contract_in_pyproject():
    command = [Path(sys.executable).with_name("lint-imports"), "--no-cache"]
    done = subprocess.run(command, cwd=REPOSITORY, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr


def test_no_modules_import_each_other_in_a_circle():
    graph = grimp.build_graph("crdtviz", cache_dir=None)
    imports = {module: graph.find_modules_directly_imported_by(module) for module in graph.modules}
    order = list(TopologicalSorter(imports).static_order())  # it raises CycleError
    assert order.index("crdtviz.runs.storage") < order.index("crdtviz.runs.trace")


def test_the_core_loads_no_picture_and_no_widget():
    code = "import crdtviz, crdtviz.search.verify, crdtviz.homework.score"
    code += f"; import sys; print([name for name in {HEAVY} if name in sys.modules])"
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, timeout=60)
    assert (done.stdout, done.stderr) == ("[]\n", "")


def test_the_package_installs_no_import_hook():
    code = "import sys; before = [*sys.meta_path]; import crdtviz; assert sys.meta_path == before"
    subprocess.run([sys.executable, "-c", code], check=True, timeout=60)


def test_the_package_does_not_change_how_other_code_copies_and_pickles():
    modules = [str(getattr(reducer, "__module__", "")) for reducer in copyreg.dispatch_table.values()]
    assert not any(module.startswith("crdtviz") for module in modules)


@pytest.mark.everyday
@pytest.mark.parametrize("start", [["-m", "gradecrdtviz"], ["-Bmgradecrdtviz"]])
def test_another_tool_with_a_command_marks_still_finds_its_modules(tmp_path, start):
    (tmp_path / "gradecrdtviz").mkdir()
    (tmp_path / "gradecrdtviz" / "__init__.py").write_text("import crdtviz")
    (tmp_path / "gradecrdtviz" / "__main__.py").write_text("import neighbour")
    (tmp_path / "neighbour.py").write_text("print('found')")
    command = [sys.executable, *start, "marks", "crdtviz"]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, timeout=60)
    assert done.stdout == "found\n", done.stderr


@pytest.mark.parametrize("name", crdtviz.__all__)
def test_an_export_is_documented(name):
    held = getattr(crdtviz, name)
    if callable(held):
        assert held.__doc__
        assert not held.__doc__.startswith(f"{held.__name__}("), "Python has generated this docstring."
    else:  # a value has only the docstring of its type
        assert name in crdtviz.__doc__


def test_dir_lists_the_exports_and_other_names_raise_an_error():
    assert set(crdtviz.__all__) <= set(dir(crdtviz))
    assert not hasattr(crdtviz, "nothing")


def test_no_file_imports_a_file_of_tests():
    graph = grimp.build_graph("tests", "tools", "crdtviz", cache_dir=None)
    tests = [module for module in sorted(graph.modules) if ".test_" in module]
    assert __name__ in tests
    for module in tests:
        importers = graph.find_modules_that_directly_import(module)
        assert not importers, f"Move what they need from {module} into a module that is named after its job."


def test_help_can_read_the_signature_of_every_public_function():
    exports = [getattr(crdtviz, name) for name in crdtviz.__all__]
    signatures = [inspect.signature(export) for export in exports if inspect.isfunction(export)]
    assert signatures

"""Imports run one way, so a newcomer can read the package from the ground up; and the core stays cheap to import."""

import re
import subprocess
import sys
from graphlib import TopologicalSorter
from pathlib import Path

import grimp

import crdtviz
from tests import REPOSITORY
from tests.project.repository import files, has_a_file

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


def test_public_names_are_documented_and_listed():
    assert all(getattr(crdtviz, name).__doc__ for name in crdtviz.__all__)
    assert set(crdtviz.__all__) <= set(dir(crdtviz)) and not hasattr(crdtviz, "nothing")


def test_only_the_tests_of_compatibility_import_from_former_paths():
    former = []
    for name in files():
        if name.endswith((".py", ".ipynb")) and not name.startswith(("tests/earlier/", "tests/compat/", "crdtviz/")):
            modules = re.findall(r"(?:from|import) (crdtviz(?:\.\w+)+)", (REPOSITORY / name).read_text("utf-8"))
            former += [(name, module) for module in modules if not has_a_file(module)]
    assert former == []


def test_no_file_imports_a_file_of_tests():
    graph = grimp.build_graph("tests", "binder", "crdtviz", cache_dir=None)
    tests = [module for module in sorted(graph.modules) if ".test_" in module]
    assert __name__ in tests
    for module in tests:
        importers = graph.find_modules_that_directly_import(module)
        assert not importers, f"Move what they need from {module} into a module that is named after its job."

"""A reader of a class or a module sees all that it offers, and a release offers no helper by accident."""

import inspect
import re
from dataclasses import replace
from importlib import import_module

import pytest

import crdtviz
from crdtviz import FAMILIES, Family, Player, Playground, Trace
from crdtviz.compat.table import FORMER
from tests.earlier.releases import NAMES
from tests.earlier.surface import public_members
from tests.project.repository import has_a_file

PRESENT = [f"crdtviz.{path}" for path in FORMER if has_a_file(f"crdtviz.{path}")]
# New public methods, such as "Trace.view". An entry is needed only until a release has recorded it.
NEW_FOR_USERS: set[str] = set()


@pytest.mark.parametrize("made", [Family, Playground, Trace])
def test_a_class_has_only_the_methods_in_its_source(made):
    source = inspect.getsource(made)
    own = {*public_members(made, docs="")} & {*vars(made)}
    assert [name for name in own if not re.search(rf"^    (def )?{name}\b", source, re.MULTILINE)] == []
    functions = filter(inspect.isfunction, vars(made).values())
    assert [function for function in functions if "compat" in function.__module__] == []


@pytest.mark.parametrize("path", PRESENT)
def test_a_module_exports_what_its_file_states(path):
    module = import_module(path)
    statements = re.findall(r"^__all__.*", inspect.getsource(module), re.MULTILINE)
    assert getattr(module, "__all__", []) == re.findall(r'"(\w+)"', "".join(statements))


@pytest.mark.parametrize("package", ["cli", "records", "runs", "schedules", "widgets"])
def test_a_star_imports_every_name_that_a_release_recorded(package):
    imported = {}
    exec(f"from crdtviz.{package} import *", imported)
    recorded = re.findall(rf"crdtviz\.{package}:(\w+)", " ".join(NAMES))
    assert set(recorded) <= set(imported)
    assert "Any" not in imported


def test_a_new_method_of_an_exported_class_is_private_unless_it_is_meant_for_users():
    released = re.findall(r"crdtviz:(\w+\.\w+)", " ".join(NAMES))
    public = set()
    for name in crdtviz.__all__:
        held = getattr(crdtviz, name)
        if inspect.isclass(held):
            public |= {f"{held.__name__}.{member}" for member in public_members(held, docs="")}
    assert public - set(released) <= NEW_FOR_USERS


def test_a_picture_with_an_optional_third_argument_is_not_taken_for_a_former_one():
    def boxes(worlds, name, unit="states"):
        return [(f"{name} had {len(worlds)} {unit}", [])]

    family = replace(FAMILIES["or_set"], picture=boxes)
    assert "ana had 2 states" in Player(family, "add ana milk", ["ana"]).html()

"""The folder of models stands alone, and its replicas can be made, printed and looked up by hand."""

import inspect
import os
import pydoc
import shutil
import subprocess
import sys
from datetime import datetime
from pathlib import Path

import pytest

from crdtviz import FAMILIES, ScheduleError, load, models
from crdtviz.models import CounterAttempt, Delta, DeltaFixed, DeltaSet, OrFixed, OrSet
from crdtviz.types.subclasses import Kind, kind_of

FOLDER = Path(models.__file__).parent
NAMES = [name for name in FAMILIES if (FOLDER / f"{name}.py").exists()]  # a contributed type may be one file in types/
each_family = pytest.mark.parametrize("name", NAMES)

RUN_EXAMPLES = """
import doctest, importlib.util, sys
for name in sys.argv[1:]:
    failed, tried = doctest.testmod(importlib.import_module(name))
    assert tried and not failed, name
assert importlib.util.find_spec("crdtviz") is None
"""

DESCRIBE_MODELS = """
import importlib, inspect, sys
models = importlib.import_module(sys.argv[1])
for name, model in inspect.getmembers(models, inspect.isclass):
    print(name, sorted(vars(model)))
    for _, method in inspect.getmembers(model, inspect.isfunction):
        print(inspect.getsource(method))
ana = models.DeltaFixed("ana")
ana.merge(models.DeltaFixed("ben").add("x"))
print(ana.add("y"), ana)
"""


def python(*arguments, folder=None, seed="0"):
    """Run a Python without any installed package, and return what it prints."""
    environment = os.environ | {"PYTHONPATH": "", "PYTHONHASHSEED": seed}
    command = [sys.executable, "-S", *arguments]
    done = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


@pytest.mark.everyday
@pytest.mark.parametrize("seed", ["1", "2", "3"])
def test_a_copy_of_the_folder_passes_the_examples_of_each_file_without_any_package(tmp_path, seed):
    shutil.copytree(FOLDER, tmp_path / "copied")
    names = [f"copied.{file.stem}".removesuffix(".__init__") for file in sorted(FOLDER.glob("*.py"))]
    assert len(names) > len(NAMES) >= 8
    python("-c", RUN_EXAMPLES, *names, folder=tmp_path, seed=seed)


@pytest.mark.everyday
def test_importing_the_package_changes_no_model(tmp_path):
    shutil.copytree(FOLDER, tmp_path / "copied")
    copied = python("-X", "utf8", "-c", DESCRIBE_MODELS, "copied", folder=tmp_path)
    installed = python("-X", "utf8", "-c", DESCRIBE_MODELS, "crdtviz.models", folder=FOLDER.parents[1])
    assert copied == installed


@each_family
def test_each_class_is_exported(name):
    family = FAMILIES[name]
    for made in (family.base, *family.versions.values()):
        assert made.__module__ == f"crdtviz.models.{name}" and made.__name__ in models.__all__
        assert getattr(models, made.__name__) is made


@each_family
def test_help_says_why_a_version_is_wrong_or_right_and_what_each_method_does(name):
    family = FAMILIES[name]
    for version in family.versions.values():
        comment = inspect.getcomments(version).splitlines()[0]
        assert comment.removeprefix("# ") in pydoc.render_doc(version)
    for method in [*family.events, "view"]:
        assert method == family.rule or getattr(family.base, method).__doc__, method


@pytest.mark.parametrize("name", [name for name in NAMES if name != "tombstone_gc"])
def test_a_replica_that_does_not_use_the_members_needs_only_its_name(name):
    for version in FAMILIES[name].versions.values():
        assert vars(version("nora")) == vars(version("nora", ["nora", "omar"]))


@each_family
def test_a_replica_prints_its_class_and_all_its_fields(name):
    replica = FAMILIES[name].fixed("nora", ["nora", "omar"])
    text = repr(replica)
    assert text.startswith(type(replica).__name__) and all(f"{field}=" in text for field in vars(replica))
    assert "0x" not in text and "class" not in text


def test_a_delta_prints_its_sets_in_numerical_order():
    ana = DeltaFixed("ana")
    for _ in range(12):
        ana.add("tea")
    dots = ", ".join(str(("ana", number)) for number in range(1, 13))
    assert dots in repr(ana.rem("tea"))


TIMES = [(-5, -1), (-1, 0), (0.5, 1.5), ((1, "ana"), (1, "ben")), (datetime(2020, 1, 1), datetime(2020, 1, 2))]


@pytest.mark.parametrize(("early", "late"), TIMES)
@pytest.mark.parametrize(("name", "update"), [("lww_element_set", "add milk"), ("lww_map", "set milk 2")])
def test_times_can_be_any_values_that_can_be_compared(name, update, early, late):
    family = FAMILIES[name]
    method, *arguments = update.split()
    for version in [*family.versions.values(), *family.promises.values()]:
        ana, ben = version("ana"), version("ben")
        getattr(ana, method)(*arguments, early)
        ben.merge(ana)
        assert ben.view() == ana.view() != []
        ben.rem("milk", late)
        ben.merge(ana)
        assert ben.view() == []


def test_joined_deltas_have_the_same_effect_as_one_after_the_other():
    ana, one_by_one, at_once = DeltaFixed("ana"), DeltaFixed("ben"), DeltaFixed("ben")
    first, *others = ana.add("x"), ana.add("y"), ana.rem("x")
    one_by_one.merge(first)
    for delta in others:
        one_by_one.merge(delta)
        first.merge(delta)
    at_once.merge(first)
    assert vars(at_once) == vars(one_by_one) and at_once.view() == ["y"]


def test_deltas_can_be_collected_in_an_empty_one():
    ana, ben, batch = DeltaFixed("ana"), DeltaFixed("ben"), Delta("ana")
    batch.merge(ana.add("x"))
    batch.merge(ana.add("y"))
    ben.merge(batch)
    assert ben.view() == ["x", "y"]


def test_a_delta_cannot_add():
    delta = DeltaFixed("ana").add("x")
    with pytest.raises(TypeError, match="DeltaFixed"):
        delta.add("y")
    assert delta.view() == ["x"]


def test_a_subclass_of_the_delta_set_needs_its_rule_or_a_merge_of_its_own():
    class Unfinished(DeltaSet):
        pass

    class OwnMerge(DeltaSet):
        def merge(self, source):
            self.dots |= source.dots

    with pytest.raises(AttributeError, match="absorbs"):
        Unfinished("ana").add("x")
    assert OwnMerge("ana").add("x").view() == ["x"]


@pytest.mark.parametrize("table", ["up", "down"])
def test_reading_an_entry_of_a_counter_changes_nothing(table):
    ana, ben = CounterAttempt("ana"), CounterAttempt("ben")
    assert getattr(ben, table)["ana"] == 0
    assert repr(ben) == repr(CounterAttempt("ben"))
    ana.decrement()
    ben.merge(ana)
    assert ben.view() == -1


def test_a_replica_that_contains_itself_can_be_printed():
    class Selfish(OrSet):
        def tag(self, replica, element, counter):
            return self

    nora = Selfish("nora")
    nora.add("lake")
    assert repr(nora).count("lake") == 1


def test_a_subclass_that_prints_itself_in_its_own_way_is_judged_like_any_other():
    class Quiet(OrFixed):
        def __repr__(self):
            return "a replica"

    assert kind_of(FAMILIES["or_set"], Quiet) is Kind.ONLY_RULE


@pytest.mark.parametrize("module", ["crdtviz.models", "crdtviz.models.or_set", "crdtviz.types.or_set"])
def test_a_misspelled_class_gets_the_names_of_the_models(module):
    with pytest.raises(ScheduleError, match='"OrFixed"'):
        load(f"{module}:OrFix")

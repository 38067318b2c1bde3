"""Adapters that `crdtviz new` writes: they fit every data type, and the code that they suggest is right."""

import ast
import re
import runpy
from dataclasses import replace
from pathlib import Path

import pytest

from crdtviz import ScheduleError, Trace, hunt, load
from crdtviz.cli.entry import main
from crdtviz.schedules.events import grammar
from crdtviz.search.adapters import adapter, write_adapter
from crdtviz.search.user_classes import lacking
from crdtviz.types import FAMILIES, find
from tests import says
from tests.types.flag import flag


class Prices:
    """A map in which the latest price of each element counts: a data type that nobody has prepared."""

    def __init__(self, me, members):
        self.table = {}

    def price(self, element, value, time):
        self.table[element] = max(self.table.get(element, (0, "")), (time, value))

    def merge(self, source):
        for element, (time, value) in source.table.items():
            self.price(element, value, time)

    def view(self):
        return sorted((element, value) for element, (_, value) in self.table.items())


class Peak:
    """The highest temperature that anybody has measured: a data type whose view is a float."""

    def __init__(self, me, members):
        self.peak = 0.0

    def warm(self):
        self.peak += 0.5

    def merge(self, source):
        self.peak = max(self.peak, source.peak)

    def view(self):
        return self.peak


def new_type(base, events):
    versions = {name: type(name, (base,), {}) for name in ("broken", "attempt", "fixed")}
    return replace(FAMILIES["or_set"], events=grammar(events), versions=versions, law=lambda event, before, after: [])


NEW_TYPES = {
    "prices": new_type(Prices, "price: replica, element, value, timestamp; merge: source, destination"),
    "peak": new_type(Peak, "warm: replica; merge: source, destination"),
    "switch": flag(),
}


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    """An empty folder to write into, and new data types."""
    monkeypatch.chdir(tmp_path)
    for name, family in NEW_TYPES.items():
        monkeypatch.setitem(FAMILIES, name, family)


@pytest.mark.everyday
@pytest.mark.parametrize("family", [*FAMILIES, "lww_element_set:remove-wins", "mv_register:once", *NEW_TYPES])
def test_an_adapter_needs_only_its_package(family, capsys):
    assert main(["new", family, "theirs.py"]) == 0
    assert f"hunt {family} theirs.py:Theirs" in capsys.readouterr().out
    assert not lacking(load("theirs.py:Theirs"), find(family))
    with pytest.raises(ScheduleError) as caught:
        hunt(family, load("theirs.py:Theirs"))
    assert says(str(caught.value), "__init__ … line … theirs.py") and "raise" not in str(caught.value)

    class Package(find(family).fixed):
        def __init__(self, client_id):
            super().__init__(client_id, ["a", "b"])

        def __iter__(self):
            return iter(self.view())

        def items(self):
            return self.view().items()

        def __int__(self):
            return self.view()

        def __bool__(self):
            return self.view()

        def __float__(self):
            return self.view()

        def __str__(self):
            return self.view()

    text = Path("theirs.py").read_text(encoding="utf-8")
    Path("theirs.py").write_text(re.sub(r"raise NotImplementedError.*  # ", "", text), encoding="utf-8")
    theirs = load("theirs.py:Theirs")
    theirs.__init__.__globals__["Package"] = Package
    found = hunt(family, theirs, max_events=3)
    assert found.schedule is None and found.most == 3 and not found.error


def test_the_outline_shows_the_members_as_a_class_gets_them_also_after_a_reset():
    given = []

    class Recorder(FAMILIES["or_set"].fixed):
        def __init__(self, me, members):
            super().__init__(me, members)
            given.append(members)

    write_adapter("or_set", "theirs.py")
    shown = re.search(r".'a', 'b'.", Path("theirs.py").read_text(encoding="utf-8"))[0]
    Trace("or_set", Recorder, "add a x", ["a", "b"])
    assert given[0] == ast.literal_eval(shown)
    Trace("or_set", Recorder, "reset a", ["a", "b"])
    assert {*map(type, given)} == {tuple}


def test_a_method_that_is_not_filled_in_is_named_when_it_is_needed(capsys):
    write_adapter("or_set", "theirs.py")
    text = Path("theirs.py").read_text(encoding="utf-8").replace("self.data = Package(client_id=me)", "")
    for method, code in {
        "__init__": "self.data = set()",
        "view": "return self.data",
        "add": "self.data.add(element)",
        "merge": "self.data |= source.data",
        "rem": "",
    }.items():
        Path("theirs.py").write_text(text, encoding="utf-8")
        status = main(["hunt", "or_set", "theirs.py:Theirs"])
        assert f"fill in {method}," in "".join(capsys.readouterr()) and status == (0 if method == "rem" else 2)
        text = text.replace(f'raise NotImplementedError("fill in {method}")', code)


@pytest.mark.parametrize(
    ("file", "name"), [("my_set.py", "MySet"), ("lww-map 2.py", "LwwMap2"), ("2sets.py", "Theirs"), ("né.py", "Né")]
)
def test_the_class_is_named_after_its_file(file, name):
    assert write_adapter("or_set", file).endswith((f"{file}:{name}", f"'{file}:{name}'"))
    assert load(f"{file}:{name}")


@pytest.mark.parametrize("family", ["or_set", "playlist:2"])
@pytest.mark.parametrize("file", [r"C:\Users\ana\new.py", 'a"""b.py', "it's.py", "two\nlines.py"])
def test_any_file_name_gives_valid_python(family, file):
    write_adapter(family, file)
    (defined,) = [item for item in runpy.run_path(file).values() if isinstance(item, type)]
    assert not lacking(defined, find(family))


def test_a_starter_file_does_not_name_the_folder_of_the_teacher():
    Path("spring").mkdir()
    assert "spring/party.py:Party" in write_adapter("playlist:2", "spring/party.py")
    text = Path("spring/party.py").read_text(encoding="utf-8")
    assert " party.py:Party" in text and "spring" not in text


def test_a_command_for_windows_has_double_quotes(monkeypatch):
    monkeypatch.setattr("sys.platform", "win32")
    assert write_adapter("or_set", "my set.py").endswith(' "my set.py:MySet"')


@pytest.mark.parametrize(
    ("arguments", "said"),
    [
        ("or_set mine.py", '"mine.py" exists … another name'),
        ("or_set theirs", '"theirs" … .py'),
        ("or_set missing/theirs.py", "missing/theirs.py"),
        ("orset theirs.py", '"orset" … "or_set"'),
        ("or_set", "file"),
    ],
)
def test_a_file_that_cannot_be_written_gets_one_sentence(arguments, said, capsys):
    Path("mine.py").write_text("precious", encoding="utf-8")
    assert main(["new", *arguments.split()]) == 2
    err = capsys.readouterr().err
    assert err.count("\n") == 1 and says(err, said)
    assert Path("mine.py").read_text(encoding="utf-8") == "precious" and len([*Path().iterdir()]) == 1


def test_the_outline_states_a_task_of_its_own_for_each_data_type_and_semantics():
    def task(family):
        text, _ = adapter(family, "mine.py")
        return re.search("The task: (.*?)\n#\n", text, flags=re.DOTALL)[1]

    names = "lww_element_set or_set mv_register causal_context tombstone_gc lww_map counter text".split()
    names += [f"{name}:{semantics}" for name in names for semantics in FAMILIES[name].promises]
    assert len(set(map(task, names))) == len(names)
    assert not [name for name in names if "fixed version" in task(name)]
    assert task("counter:repeated") == task("counter")


def test_the_outline_for_a_register_does_not_suggest_a_set_which_would_lose_equal_values():
    text, _ = adapter("mv_register", "mine.py")
    _, _, view = text.partition("def view")
    assert "a list" in view and "a set" not in view

"""A counterexample as a test for pytest: it fails for the class that was tested, and passes once that is fixed."""

import os
import subprocess
import sys

import pytest

from crdtviz import FAMILIES, hunt, load, seek
from crdtviz.types import name_of_type
from tests import says
from tests.cases import slow

SETS = '''
from crdtviz import FAMILIES

class Right(FAMILIES["or_set"].fixed):
    """The class after it was fixed."""

class Forgets(Right):
    def merge(self, source):
        self.live = set(source.live)

class Raises(Right):
    def rem(self, element):
        raise KeyError(element)

class Invents(Right):
    def view(self):
        return ["?", *super().view()]

class ShowsItsName(Right):
    def view(self):
        return [f"{element} of {self.me}" for element in super().view()]
'''
ODD = ["it's", '"""', "a\\b", "two words", "x\ny", "\x1b[2J", "# no comment", "é 🥛"]


def passes(text, folder):
    """Whether pytest passes for a text in a file of its own. It must collect a test."""
    (folder / "test_pasted.py").write_text(text, encoding="utf-8")
    command = [sys.executable, "-m", "pytest", "-q", "-p", "no:cacheprovider", "test_pasted.py"]
    plain = {**os.environ, "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}  # plugins take long to load
    done = subprocess.run(command, cwd=folder, capture_output=True, text=True, timeout=60, env=plain)
    assert done.returncode in (0, 1), done.stdout
    assert says(done.stdout, "1 passed" if done.returncode == 0 else "1 failed")
    return done.returncode == 0


@pytest.fixture
def sets(tmp_path, monkeypatch):
    (tmp_path / "sets.py").write_text(SETS, encoding="utf-8")
    monkeypatch.chdir(tmp_path)
    monkeypatch.syspath_prepend(tmp_path)
    return tmp_path


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("name", "law", "said"),
    [
        ("Forgets", "shows", "# 1. a adds x. a shows x. … Should be"),
        slow("Raises", "shows", "# 2. a removes x. … KeyError: 'x'"),
        slow("ShowsItsName", "agrees", "a shows x of a; b shows x of b"),
    ],
)
def test_a_counterexample_fails_until_the_class_is_fixed(sets, name, law, said):
    text = hunt("or_set", load(f"sets.py:{name}"), law).as_test()
    assert says(text, said) and not passes(text, sets)
    (sets / "sets.py").write_text(f"{SETS}\n{name} = Right\n", encoding="utf-8")
    assert passes(text, sets)


@pytest.mark.everyday
def test_what_is_wrong_before_the_first_event_is_a_test_too(sets):
    invents = type(
        "Invents", (FAMILIES["or_set"].base,), {"tag": load("sets.py:Right").tag, "view": lambda self: ["?"]}
    )
    found = hunt("or_set", invents)
    assert found.schedule == ()
    assert not passes(found._replace(version="sets:Invents").as_test(), sets)


def test_names_with_quotes_and_line_breaks_stay_what_they_are(sets):
    for name in ODD:
        found = hunt("or_set", load("sets.py:Forgets"), replicas=[name, "b"], elements=[f"{name}{name}"])
        held: dict = {}
        body = found.as_test().replace("    assert", "    global trace_\n    trace_ = trace\n    assert")
        exec(body, held)
        test = next(item for key, item in held.items() if key.startswith("test_"))
        with pytest.raises(AssertionError):
            test()
        assert (held["trace_"].schedule, held["trace_"].replicas) == ([*found.schedule], found.replicas)
        assert "\x1b" not in found.as_test()


@pytest.mark.everyday
@pytest.mark.parametrize("family", FAMILIES)
def test_versions_of_this_package_need_no_import(family, tmp_path):
    found = seek(family, "broken")
    held: dict = {}
    exec(found.as_test(), held)
    test = next(item for key, item in held.items() if key.startswith("test_"))
    with pytest.raises(AssertionError):
        test()
    exec(found._replace(version="fixed").as_test(), held)
    held[next(key for key in held if key.startswith("test_fixed"))]()


def test_nothing_found_is_only_a_comment(tmp_path):
    text = hunt("or_set", "fixed", max_events=2).as_test()
    assert says(text, "# … 2 steps") and text.count("\n") == 1
    exec(text)


def test_an_error_of_several_lines_stays_a_comment():
    stopped = hunt("or_set", "fixed", max_events=1)._replace(error="ValueError: two\nlines")
    assert [line[0] for line in stopped.as_test().splitlines()] == ["#", "#"]


def test_a_class_that_no_other_file_can_import_leaves_a_line_to_complete():
    class Local(FAMILIES["or_set"].versions["broken"]):
        pass

    text = hunt("or_set", Local).as_test()
    assert says(text, "from my_module import Local  # … module")
    Local.__module__ = "__main__"
    Local.__qualname__ = "Local"
    assert hunt("or_set", Local).as_test() == text


@pytest.mark.parametrize("name", [*FAMILIES, "lww_element_set:remove-wins", "mv_register:once"])
def test_a_find_names_its_data_type(name):
    assert hunt(name, "broken", max_events=1).family == name
    assert name_of_type(FAMILIES[name.partition(":")[0]]) == name.partition(":")[0]


@pytest.mark.parametrize("replicas", [["a", "b"], ["my phone", "tablet"]])
def test_the_test_of_an_operation_based_class_speaks_of_no_merge(replicas):
    source = hunt("text", "broken", replicas=replicas).as_test()
    assert "merge" not in source
    names = {}
    exec(source, names)
    (test,) = [function for name, function in names.items() if name.startswith("test_")]
    with pytest.raises(AssertionError):
        test()

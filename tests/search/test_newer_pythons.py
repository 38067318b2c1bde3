"""A class is searched, drawn and marked like any other, whichever features of Python it uses."""

import builtins
import copy
from fractions import Fraction
from itertools import count, cycle, islice, repeat

import pytest

from crdtviz import FAMILIES, Outcome, Player, Recording, ScheduleError, Trace, hunt, load, marks, timeline
from crdtviz.user_code.copies import Freezer
from tests import says
from tests.homework.marks import marks_of
from tests.homework.mocks import RIGHT, notebook
from tests.pictures.painted import words_in


def _changed(before="", **replacements):
    """The source of a right OR-Set, with some lines before it, and with some of its parts replaced."""
    parts = {
        "name": "class MySet:",
        "start": "self.counter = 0",
        "step": "self.counter += 1",
        "tag": "self.me, self.counter))",
        "added": "self.added = set()",
        "merge": "merge(self, source)",
    }
    source = RIGHT.decode()
    for part, text in replacements.items():
        assert parts[part] in source
        source = source.replace(parts[part], text)
    return f"{before}\n{source}".encode()


COUNTS = {"start": "self.counter = itertools.count(1)", "step": "pass", "tag": "self.me, next(self.counter)))"}
SOURCES = {
    "count": _changed("import itertools", **COUNTS),
    "repeat": _changed(
        "from itertools import count, repeat",
        start="self.tags = zip(repeat(me), count())",
        step="pass",
        tag="*next(self.tags)))",
    ),
    "undefined_annotation": _changed(merge="merge(self, source: Undefined)"),
    "invalid_annotation": _changed(merge="merge(self, source: 'MySet' | None)"),
    "future": _changed(
        "from __future__ import annotations\nfrom dataclasses import dataclass\n"
        "@dataclass\nclass Box:\n    next: 'Box' | None = None",
        start="self.counter, self.box = 0, Box()",
    ),
    "alias": _changed("type Tag = tuple[str, str, int]", added="self.added = set[Tag]()"),
    "type_parameter": _changed(
        "class Box[T]: pass",
        name="class MySet[T]:\n    type Tag = tuple[T, str, int]",
        start="self.counter, self.boxes = 0, [Box[T](), Box[self.Tag]()]",
    ),
    "sentinel": _changed(
        "import builtins\n_NONE = builtins.sentinel('NONE') if hasattr(builtins, 'sentinel') else object()",
        start="self.counter, self.last = 0, _NONE",
        step="self.counter += self.last is _NONE",
    ),
}


def _loaded(source, folder):
    (folder / "mine.py").write_bytes(source)
    return load(f"{folder / 'mine.py'}:MySet")


@pytest.mark.parametrize("name", SOURCES)
def test_it_is_searched_and_recorded(name, tmp_path):
    version = _loaded(SOURCES[name], tmp_path)
    assert hunt("or_set", version, max_events=3).outcome is Outcome.PASSED

    story = Recording("or_set", version, ["ana", "ben"])
    ana, ben = story.replicas
    ana.add("milk")
    message = copy.deepcopy(ana)
    ana.add("eggs")
    ben.merge(message)
    assert ben.view() == ["milk"]
    assert "eggs" in Player(story).html()


@pytest.mark.slow
def test_they_get_full_marks_in_files_and_notebooks(tmp_path):
    files = {f"{name}.py": source for name, source in SOURCES.items()}
    files |= {f"{name}_notebook.ipynb": notebook(source) for name, source in SOURCES.items()}
    _, rows = marks_of(tmp_path, files)
    assert {name: row["total"] for name, row in rows.items()} == dict.fromkeys(files, "100")


@pytest.mark.slow
def test_a_count_passes_the_full_check(tmp_path):
    assert all(part["passed"] for part in marks("or_set", _loaded(SOURCES["count"], tmp_path)))


@pytest.mark.everyday
def test_a_count_without_the_name_of_the_replica_gets_the_same_counterexample_as_a_number(tmp_path):
    def schedule(source):
        same_tags = source.replace(b"self.me = me", b"self.me = ''")
        return hunt("or_set", _loaded(same_tags, tmp_path), max_events=4).schedule

    assert schedule(RIGHT)
    assert schedule(SOURCES["count"]) == schedule(RIGHT)


def test_a_class_that_copies_its_own_count_fails_as_it_does_elsewhere(tmp_path):
    parts = COUNTS | {"step": "copy.deepcopy(self.counter)"}
    source = _changed("import copy, itertools", **parts)
    with pytest.raises(ScheduleError, match="cannot pickle.*itertools.count"):
        hunt("or_set", _loaded(source, tmp_path), max_events=1)


def test_a_timeline_shows_how_far_a_count_has_come(tmp_path):
    trace = Trace("or_set", _loaded(SOURCES["count"], tmp_path), "add ana milk; add ana eggs")
    texts = words_in(timeline(trace, states=True))
    assert says(" ".join(texts), "count(2) … count(3)")


@pytest.mark.parametrize("original", [count(), count(-3, 2), count(0.5, 0.25), count(10**30), repeat(("a", 1))])
def test_a_copy_goes_on_like_its_original(original):
    next(original)
    twin = Freezer().copy(original)
    assert list(islice(twin, 3)) == list(islice(original, 3))


@pytest.mark.parametrize("iterator", [cycle("ab"), repeat("a", 2), count(Fraction(1, 2))])
def test_an_iterator_that_cannot_be_copied_gets_a_remedy(iterator):
    with pytest.raises(TypeError, match="cannot be copied.*__getstate__"):
        Freezer().copy(iterator)


def test_a_rule_is_checked_whatever_its_annotations_are(tmp_path):
    rule = "def tag(self, replica: Name, element, counter: 'int' | None) -> Tag:\n    return replica, counter\n"
    (tmp_path / "rule.py").write_text(rule)
    assert hunt("or_set", load(f"{tmp_path / 'rule.py'}:tag"), max_events=3).outcome is Outcome.PASSED


def test_a_wrong_constructor_is_explained_whatever_its_annotations_are(tmp_path):
    source = RIGHT.replace(b"me, members):", b"me: Name, added: Tags = None):")
    source = source.replace(b"self.added = set()", b"self.added = added or set()")
    with pytest.raises(ScheduleError, match="`added`"):
        hunt("or_set", _loaded(source, tmp_path))


def test_a_map_may_show_a_frozendict():
    frozendict = getattr(builtins, "frozendict", dict)  # new in Python 3.15

    class Frozen(FAMILIES["lww_map"].fixed):
        def view(self):
            return frozendict(entry.split(": ") for entry in super().view())

    assert hunt("lww_map", Frozen, max_events=2).outcome is Outcome.PASSED

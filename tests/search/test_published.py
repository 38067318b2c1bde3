"""Packages that others have published, each behind an adapter of a few lines: what is said of them is true."""

import site
import sys
from pathlib import Path

import pytest

from crdtviz import Trace, hunt, seek
from crdtviz.schedules.writing import plot
from tests.work import counting

PUBLISHED = Path(sys.prefix, "published")  # `make` puts them there: their own pins do not go with ours
if not PUBLISHED.exists():
    pytest.skip("the published packages are not installed: run make test", allow_module_level=True)
site.addsitedir(str(PUBLISHED))

from crdt_merge.core import ORSet as Merged  # noqa: E402
from nexus import NexusMap  # noqa: E402
from xotl.crdt.base import Process  # noqa: E402
from xotl.crdt.sets import ORSet as Clocked  # noqa: E402


class CrdtMerge:
    def __init__(self, me, members):
        self.set = Merged()

    def add(self, element):
        self.set.add(element)

    def rem(self, element):
        self.set.remove(element)

    def merge(self, source):
        self.set = self.set.merge(source.set)

    def view(self):
        return self.set.value


class Xotl(Clocked):
    def __init__(self, me, members):
        super().__init__(process=Process(me, members.index(me)))

    rem = Clocked.remove

    def view(self):
        return self.value


class Nexus:
    def __init__(self, me, members):
        self.map = NexusMap(me)

    def add(self, element):
        self.map.or_set_add("things", element)

    def rem(self, element):
        self.map.or_set_remove("things", element)

    def merge(self, source):
        self.map.merge(source.map.encode())

    def view(self):
        return self.map.or_set_values_of("things")


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("version", "shortest"),
    [
        (CrdtMerge, "a adds x; b merges a's copy; a removes x; b merges a's copy"),
        (Xotl, "a adds x; b merges a's copy; a adds y; b removes x; b merges a's copy"),
    ],
)
def test_a_published_set_breaks(version, shortest):
    with counting() as work:
        found = hunt("or_set", version)
    assert work.calls < 1_600_000  # about twice as many as the worst case needs
    assert plot(found.schedule) == shortest and not found.error
    trace = Trace("or_set", version, found.schedule, found.replicas)
    assert trace.wrong(len(trace)) == ["b"] and "x" in trace.view(len(trace), "b")


@pytest.mark.slow
def test_a_published_set_holds(monkeypatch):
    """The package's own code takes most of the time, so the work is counted in calls of its merge."""
    calls = 0
    merge = NexusMap.merge

    def counted(self, state):
        nonlocal calls
        calls += 1
        return merge(self, state)

    monkeypatch.setattr(NexusMap, "merge", counted)
    found = seek("or_set", Nexus)
    assert 0 < calls < 75_000
    assert not found.error  # no stage has reached its limit
    assert found.schedule is None and found.most == 5 and "random" in found.note
    assert hunt("or_set", Nexus, "agrees", max_events=4).schedule is None

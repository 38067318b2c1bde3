"""Marks do not depend on other load, and a teacher can give slow classes more time."""

import csv
import inspect
import time

import pytest

from crdtviz.cli.entry import main
from crdtviz.user_code.guard import guarded
from tests import says
from tests.cases import slow
from tests.search.second_part.small import GrowOnly

# Only the full search counts far enough to find its mistake.
COUNTER = """
import sys
import threading


class MySet:
    def __init__(self, me, members):
        self.me, self.up, self.down = me, dict.fromkeys(members, 0), dict.fromkeys(members, 0)

    def increment(self):
        if self.up[self.me] == 25:
            WAIT
        self.up[self.me] = min(self.up[self.me] + 1, 30)

    def decrement(self):
        self.down[self.me] += 1

    def merge(self, source):
        for name in self.up:
            self.up[name] = max(self.up[name], source.up[name])
            self.down[name] = max(self.down[name], source.down[name])

    def view(self):
        WORK
        return sum(self.up.values()) - sum(self.down.values())


waits = iter([7])  # seconds: more than a stage of the search may take
"""
WAIT = "threading.Event().wait(next(waits, 0))"  # once, as if other programs had the processor


def marked(folder, program, *options):
    """Return the row of marks.csv for a counter."""
    (folder / "ana.py").write_text(program, encoding="utf-8")
    assert main(["marks", "counter", str(folder / "ana.py"), "--out", str(folder / "marks"), *options]) == 0
    with (folder / "marks" / "marks.csv").open(encoding="utf-8-sig") as table:
        (row,) = csv.DictReader(table)
    return row


@pytest.mark.slow
def test_time_without_the_processor_does_not_cut_the_search_short(tmp_path, capsys):
    row = marked(tmp_path, COUNTER.replace("WAIT", WAIT).replace("WORK", "pass"), "--seconds", "20")
    assert row["hunt"] == "0" and "cut short" not in capsys.readouterr().out


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("work", "seconds", "cut_short"),
    [("sum(range(10**6))", 1, "testing"), slow("sys.gettrace() or sum(range(10**7))", 5, "search")],  # not traced there
)
def test_a_class_that_is_too_slow_is_not_marked_and_can_get_more_time(tmp_path, capsys, work, seconds, cut_short):
    row = marked(tmp_path, COUNTER.replace("WAIT", "pass").replace("WORK", work), "--seconds", str(seconds))
    assert row["total"] == "" and says(row["remark"], f"{cut_short} … --seconds")
    assert says(capsys.readouterr().out, f"cut short for ana … --seconds {4 * seconds}")
    assert "Well done" not in (tmp_path / "marks" / "feedback" / row["page"]).read_text(encoding="utf-8")


@pytest.mark.slow
def test_many_slow_calls_in_one_test_are_no_endless_loop(tmp_path):
    program = COUNTER.replace("WAIT", "pass").replace("WORK", "threading.Event().wait(next(waits, 0))")
    row = marked(tmp_path, program.replace("[7]", "[0.5] * 10"))
    assert int(row["total"]) > 50 and "did not end" not in row["remark"]


@pytest.mark.everyday
def test_a_limit_on_computing_ends_a_loop_but_not_a_wait(monkeypatch):
    def loop():
        while True:
            pass

    monkeypatch.setattr("crdtviz.user_code.limits.clock", time.process_time)
    assert not guarded(time.sleep, 0.4, seconds=0.2).timed_out
    assert guarded(loop, seconds=0.2).timed_out


@pytest.mark.slow
def test_homework_still_needs_decrement(tmp_path):
    row = marked(tmp_path, inspect.getsource(GrowOnly))
    assert row["hunt"] == "0" and "decrement" in row["remark"]
    assert "grow-only" not in "".join(page.read_text(encoding="utf-8") for page in tmp_path.glob("marks/feedback/*"))

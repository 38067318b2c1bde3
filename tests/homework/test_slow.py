"""Marks do not depend on other load, and a teacher can give slow classes more time."""

import csv
import inspect
import time

import pytest

from crdtviz.base.guard import guarded
from crdtviz.cli.entry import main
from tests import says
from tests.search.second_part.small import GrowOnly

pytestmark = pytest.mark.usefixtures("short_exams")

# Only the full search counts far enough to find its mistake.
COUNTER = """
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
WORK = "sum(range(100_000))"
FEW_TESTS = "import __main__\n__main__.TIME = 0.05\n"  # in the process that marks it: the time for the exam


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


@pytest.mark.slow
def test_the_summary_names_a_search_that_was_cut_short_and_the_option_for_more_time(tmp_path, capsys):
    program = COUNTER.replace("WAIT", "pass").replace("WORK", WORK)
    row = marked(tmp_path, program + FEW_TESTS, "--seconds", "1")
    assert int(row["hunt"]) > 0 and says(row["remark"], "cut short … tests were run")
    assert says(capsys.readouterr().out, "cut short for ana … --seconds 4")


def test_a_limit_on_computing_ends_a_loop_but_not_a_wait(monkeypatch):
    def loop():
        while True:
            pass

    monkeypatch.setattr("crdtviz.base.limits.clock", time.process_time)
    assert not guarded(time.sleep, 0.4, seconds=0.2).timed_out
    assert guarded(loop, seconds=0.2).timed_out


@pytest.mark.slow
def test_homework_still_needs_decrement(tmp_path):
    row = marked(tmp_path, inspect.getsource(GrowOnly))
    assert row["hunt"] == "0" and "decrement" in row["remark"]
    assert "grow-only" not in "".join(page.read_text(encoding="utf-8") for page in tmp_path.glob("marks/feedback/*"))

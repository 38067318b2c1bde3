"""A student loses no points for the surroundings. Where that cannot be told, the teacher is asked to check."""

import os
import signal
import subprocess
import sys
from textwrap import indent

import pytest

from crdtviz import ScheduleError
from tests import says
from tests.homework.marks import SANDBOX, marks_of
from tests.homework.mocks import RIGHT, notebook


def starts(method, code):
    """The right class, but with some code at the start of one of its methods."""
    head = f"def {method}:\n".encode()
    assert head in RIGHT
    return RIGHT.replace(head, head + indent(f"{code}\n", " " * 8).encode())


def row_of(folder, files, **limit):
    _, rows = marks_of(folder, files, **limit)
    (row,) = rows.values()
    return row


ADD, MERGE = "add(self, element)", "merge(self, source)"
RARELY = "if len(self.removed) > 1:\n    "
AS_IN_JUPYTER = {
    "a file beside it": {
        "ana/hw/set.py": starts(ADD, "open('data.txt').close()"),
        "ana/hw/data.txt": b"",
        "ana/a": b"",
    },
    "the user's name": {"ana.py": b"import getpass\n" + starts(ADD, "getpass.getuser()")},
    "display": {"ana.ipynb": notebook(starts(ADD, "display(self.added, raw=False)"))},
    "%time": {"ana.ipynb": notebook(RIGHT.replace(b"self.counter += 1", b"%time self.counter += 1"))},
    "the value of %time": {"ana.ipynb": notebook(RIGHT.replace(b"self.added = self", b"self.added = %time self"))},
    "a command of the shell": {"ana.ipynb": notebook(starts(ADD, "!echo added"))},
}
IN_DOUBT = {
    "a missing file": starts(MERGE, "open('data.txt')"),
    "a variable of the environment": starts(MERGE, f"{RARELY}import os; os.environ['COURSE']"),
    "a skipped command": RIGHT.replace(b"self.counter += 1", b"%prun self.counter += 1"),
    "an exported command": starts(MERGE, "get_ipython().run_line_magic('time', 'pass')"),
    "a merge that returns its result": starts(MERGE, "import copy; self = copy.copy(self)").replace(
        b"source.removed\n", b"source.removed\n        return self\n"
    ),
    "the end of the process": starts(MERGE, f"{RARELY}import os; os._exit(1)"),
}
MEMORY = {
    "at once": "data = [0] * 10**10",
    "step by step": "while True: self.me += self.me",
}


@pytest.mark.slow
@pytest.mark.parametrize("name", AS_IN_JUPYTER)
def test_a_class_that_is_right_in_jupyter_gets_all_points(tmp_path, name):
    row = row_of(tmp_path, AS_IN_JUPYTER[name])
    assert (row["total"], row["remark"]) == ("100", "")


@pytest.mark.slow
@pytest.mark.parametrize("name", IN_DOUBT)
def test_if_the_surroundings_may_have_cost_points_the_teacher_decides(tmp_path, name):
    row = row_of(tmp_path, {"ana.ipynb": notebook(IN_DOUBT[name])})
    assert row["remark"].startswith(("Please check", "Not marked"))


@pytest.mark.everyday
def test_an_error_in_the_students_own_line_needs_a_check_only_if_it_stops_most_tests(tmp_path):
    files = {"rare.py": starts(MERGE, f"{RARELY}undefined"), "typo.py": starts(MERGE, "undefined")}
    _, rows = marks_of(tmp_path, files)
    assert "NameError" in rows["rare.py"]["remark"] and "Please check" not in rows["rare.py"]["remark"]
    assert rows["typo.py"]["remark"].startswith("Please check")


@pytest.mark.everyday
def test_the_error_is_named_if_it_leaves_a_class_without_points(tmp_path):
    row = row_of(tmp_path, {"ana.py": starts(ADD, "undefined")})
    assert says(row["remark"], "Not marked … NameError … undefined")


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="only Linux limits memory")
@pytest.mark.parametrize("name", MEMORY)
def test_too_much_memory_costs_as_much_as_an_infinite_loop(tmp_path, name):
    files = {"loop.py": starts(MERGE, f"{RARELY}while True: pass"), "memory.py": starts(MERGE, RARELY + MEMORY[name])}
    _, rows = marks_of(tmp_path, files)
    assert rows["memory.py"]["total"] == rows["loop.py"]["total"] and int(rows["loop.py"]["removes"]) > 0
    assert says(rows["memory.py"]["remark"], "MemoryError … line")


@pytest.mark.slow
@pytest.mark.parametrize("seconds", [4, 17])  # the second is beyond the limit for code that waits
def test_a_computer_that_stalls_once_costs_no_points(tmp_path, monkeypatch, seconds):
    def stall(process):
        """Stop the process once, when its class has begun to merge."""
        marker = os.path.join(process.args[-1], "files", "merging")
        if not stalls and os.path.exists(marker):
            stalls.append(process.pid)
            process.send_signal(signal.SIGSTOP)
            with pytest.raises(subprocess.TimeoutExpired):
                process.wait(seconds)
            process.send_signal(signal.SIGCONT)
        return poll(process)

    stalls, poll = [], subprocess.Popen.poll
    monkeypatch.setattr(subprocess.Popen, "poll", stall)
    waits = "if not os.path.exists('merging'): open('merging', 'w').close(); threading.Event().wait(1)"
    row = row_of(tmp_path, {"ana.py": b"import os, threading\n" + starts(MERGE, waits)})
    assert stalls and (row["total"], row["remark"]) == ("100", "")


@pytest.mark.slow
def test_a_method_that_waits_forever_is_ended_and_the_teacher_is_told(tmp_path):
    row = row_of(tmp_path, {"ana.py": starts(MERGE, "import threading; threading.Event().wait()")})
    assert row["status"] == "marked" and says(row["remark"], "Please check … merge … line 21")


@pytest.mark.slow
def test_a_class_with_random_tags_gets_the_same_points_every_time(tmp_path):
    program = b"import random\n" + RIGHT.replace(b"self.me, self.counter", b"random.randrange(5)")
    _, rows = marks_of(tmp_path, {f"{name}.py": program for name in "abc"})
    assert len({(row["total"], row["remark"]) for row in rows.values()}) == 1


@pytest.mark.everyday
@pytest.mark.skipif(not SANDBOX, reason="the sandbox needs Landlock")
def test_a_package_that_the_sandbox_cannot_read_stops_the_command(tmp_path, monkeypatch):
    """On some file systems, the rules allow nothing. Here, they are lost on the way."""
    (tmp_path / "sitecustomize.py").write_text(
        "from crdtviz.homework import sandbox\n"
        "allow = sandbox._allow_only\n"
        "sandbox._allow_only = lambda rules: allow([rule for rule in rules if not rule[0].endswith('crdtviz')])\n"
    )
    monkeypatch.setattr("crdtviz.homework.sandbox.prepare", lambda: SANDBOX._replace(packages=packages))
    packages = [str(tmp_path), *SANDBOX.packages]
    with pytest.raises(ScheduleError, match="crdtviz.*--no-sandbox"):
        marks_of(tmp_path, {"ana.py": RIGHT})

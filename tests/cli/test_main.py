"""The command line: what it prints, how it exits, and one line for whatever the user gets wrong."""

import json
import os
import signal
import subprocess
import sys
import time
from io import StringIO
from pathlib import Path
from unittest.mock import patch

import pytest

from crdtviz import FAMILIES
from crdtviz.base.words import printable
from crdtviz.cli.entry import main
from crdtviz.records.cases import RECORDS, fixtures
from crdtviz.schedules.parsing import formats
from crdtviz.search import judge
from tests import says
from tests.cases import slow

LIST = "# a list\nadd a milk 1\nmerge a b\nrem b milk 2\nmerge b a\n"
WORDS = """\
1. a adds milk at time 1. a shows milk.
2. b merges a's copy. b shows milk.
3. b removes milk at time 2. b shows nothing.
4. a merges b's copy. broken: a shows milk. Should be: nothing. Because in step 4 a's merge ignores \
that milk was removed.
"""
HOMEWORK = '''
class Right:
    """A student's own set: every add has a label, and what a remove sees is struck out."""
    def __init__(self, me, members):
        self.me, self.there, self.gone, self.count = me, set(), set(), 0
    def add(self, thing):
        self.count += 1
        self.there.add((thing, self.me, self.count))
    def rem(self, thing):
        self.gone |= {one for one in self.there if one[0] == thing}
    def merge(self, source):
        print("merging")
        self.there, self.gone = self.there | source.there, self.gone | source.gone
    def view(self):
        return {thing for thing, *_ in self.there - self.gone}

class Wrong(Right):
    def rem(self, thing):
        self.there = {one for one in self.there if one[0] != thing}

class Asks(Right):
    def rem(self, thing):
        input("Really?")
'''
WAITS = """
import time

class Waits(Right):
    def add(self, thing):
        super().add(thing)
        if self.count == 4:
            open("waiting", "w").close()
            time.sleep(999)
"""


@pytest.fixture
def cli(capsys, tmp_path, monkeypatch):
    """Runs one command where there are a schedule and some homework; gives its exit status, stdout and stderr."""
    (tmp_path / "list.txt").write_text(LIST, encoding="utf-8")
    (tmp_path / "sets.txt").write_text("add a milk\nmerge a b\n", encoding="utf-8")
    (tmp_path / "homework.py").write_text(HOMEWORK, encoding="utf-8")
    monkeypatch.chdir(tmp_path)

    def call(*arguments):
        status = main([str(argument) for argument in arguments])
        return status, *capsys.readouterr()

    return call


@pytest.mark.slow
def test_a_run_that_never_ends_is_stopped_and_says_where(cli, monkeypatch):
    monkeypatch.setattr("crdtviz.cli.commands.SECONDS", 0)
    Path("endless.py").write_text(
        f"{HOMEWORK}\nclass Endless(Right):\n    def merge(self, source):\n        while True: pass\n"
    )
    status, _, err = cli("run", "or_set", "endless.py:Endless", "sets.txt")
    assert status == 2 and says(err, "after a adds milk; b merges a's copy … loop")


def process(*arguments, data=b"", shell="", encoding="utf-8"):
    """The command line as a process of its own; `shell` is what follows it there."""
    command = [sys.executable, "-m", "crdtviz", *arguments]
    command = ["bash", "-c", f'"$@" {shell}', "bash", *command] if shell else command
    environment = {**os.environ, "PYTHONIOENCODING": encoding}
    return subprocess.run(command, input=data, capture_output=True, timeout=60, env=environment)


def test_check_counts_the_published_cases_of_all(cli):
    status, out, _ = cli("check")
    passed = [line.split()[2] for line in out.splitlines()[1:]]
    assert status == 0
    assert passed == "35/45 35/45 45/45 30/40 35/40 40/40 35/45 30/45 45/45 45/50 45/50 50/50 35/45 35/45 45/45".split()


@pytest.mark.parametrize("family", RECORDS)
def test_check_json_has_the_form_of_the_records(cli, family):
    for version in FAMILIES[family].versions:
        status, out, err = cli("check", family, version, "--variant", 3, "--json")
        report, known = json.loads(out), [case for case in fixtures(family) if case.variant == 3]
        answers = [(case.case, case.actual[version], case.expected) for case in known]
        assert [(one["check"], one["actual"], one["expected"]) for one in report["observations"]] == answers
        assert all(one["passed"] == (one["actual"] == one["expected"]) for one in report["observations"])
        assert report["passed"] == (version == "fixed") == (status == 0) and err == ""


@pytest.mark.slow
def test_homework_is_marked_part_by_part(cli, small_search):
    status, out, _ = cli("check", "or_set", "homework.py:Right")
    assert (
        status == 0
        and [line[0] for line in out.splitlines() if line[0] != " "] == ["✓"] * 4
        and says(out, "✓ 40 of 40")
    )
    status, out, _ = cli("check", "or_set", "homework.py:Wrong")
    assert status == 1 and "✗ 3 of 5" in out
    assert "a adds x; b merges a's copy; a removes x; b merges a's copy" in out
    status, out, _ = cli("check", "or_set", "homework.py:Asks", "--json")
    report = json.loads(out)
    assert status == 1 and not report["passed"] and report["observations"][-1]["points"][1] == 200
    assert says(out, "EOFError … line 23 of homework.py: input("), "it must not wait for an answer"
    assert cli("check", "tombstone_gc", "attempt")[0] == 1, "no screen shows its fault"


def test_run_tells_a_schedule_in_words(cli):
    assert cli("run", "lww_element_set", "broken", "list.txt") == (0, WORDS, "")
    told = json.loads(cli("run", "lww_element_set", "broken", "list.txt", "--replicas", "b, a", "--json")[1])
    assert told["replicas"] == ["b", "a"] and told["schedule"][1] == ["merge", "a", "b"]
    assert told["shows"][4] == [[], ["milk"]] and told["right"][4] == [[], []] and len(told["shows"]) == 5


def test_a_schedule_is_parsed_once(cli):
    with patch.object(formats, "own_lines", wraps=formats.own_lines) as parser:
        assert cli("draw", "lww_element_set", "--schedule", "list.txt", "--out", "list.html")[0] == 0
    assert parser.call_count == 1


@pytest.mark.everyday
def test_run_reads_standard_input_and_a_byte_order_mark():
    done = process("run", "lww_element_set", "broken", "-", data=b"\xef\xbb\xbf" + LIST.encode())
    assert done.stdout.decode() == WORDS


def test_run_and_hunt_write_what_run_reads(cli):
    Path("told.json").write_text(cli("run", "lww_element_set", "broken", "list.txt", "--json")[1], encoding="utf-8")
    assert cli("run", "lww_element_set", "broken", "told.json") == (0, WORDS, "")
    Path("found.json").write_text(cli("hunt", "or_set", "broken", "--json")[1], encoding="utf-8")
    assert says(cli("run", "or_set", "broken", "found.json")[1], "1. a adds x … 4. ")
    Path("none.json").write_text(cli("hunt", "or_set", "fixed", "--max-events", 1, "--json")[1], encoding="utf-8")
    status, out, err = cli("run", "or_set", "broken", "none.json")
    assert (status, out) == (2, "") and says(err, "schedule … no counterexample")


def test_names_cannot_break_a_line_or_drive_the_terminal(cli):
    Path("list.txt").write_text(json.dumps([["add", "a", "x\n  9. \x1b[2J\u2028", 1]]), encoding="utf-8")
    out = cli("run", "lww_element_set", "fixed", "list.txt")[1]
    assert "\x1b" not in out and "\\x1b[2J" in out and len(out.splitlines()) == 1
    assert printable("é 🥛 ‏א") == "é 🥛 ‏א"


@pytest.mark.everyday
def test_hunt_finds_the_shortest_schedule(cli):
    status, out, _ = cli("hunt", "lww_element_set", "broken")
    assert status == 0 and says(out, "after 3 steps:\n1. a adds x")
    found = json.loads(cli("hunt", "or_set", "homework.py:Wrong", "--json")[1])
    assert found["schedule"] == [["add", "a", "x"], ["merge", "a", "b"], ["rem", "a", "x"], ["merge", "a", "b"]]
    none = "hunt", "tombstone_gc", "fixed", "--replicas", 3, "--elements", 1, "--max-events", 3
    assert says(cli(*none)[1], "3 steps")
    told = json.loads(cli(*none, "--json")[1])
    assert (told["schedule"], told["how"], told["most"]) == (None, "", 3) and told["tried"] > 100
    assert "after 5 steps" in cli("hunt", "tombstone_gc", "attempt")[1]
    assert len(json.loads(cli("hunt", "tombstone_gc", "attempt", "--law", "own", "--json")[1])["schedule"]) == 5


@pytest.mark.slow
def test_an_interrupt_ends_a_hunt_at_once_and_says_how_far_it_came(cli):
    Path("waits.py").write_text(HOMEWORK + WAITS, encoding="utf-8")
    command = [sys.executable, "-m", "crdtviz", "hunt", "or_set", "waits.py:Waits", "--max-events", "9"]
    hunting = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
    while hunting.poll() is None and not Path("waiting").exists():
        time.sleep(0.01)
    hunting.send_signal(signal.SIGINT)
    out, err = hunting.communicate(timeout=60)
    assert (hunting.returncode, out) == (130, "") and says(err, "crdtviz: stopped … steps") and err.count("\n") == 1


@pytest.mark.everyday
def test_a_hunt_that_finds_nothing_tries_longer_schedules(cli, small_search, limit_memory):
    limit_memory(10**6)  # unlike a time limit, this ends the hunt at the same length on every machine
    found = json.loads(cli("hunt", "mv_register", "fixed", "--seconds", 60, "--json")[1])
    assert found["schedule"] is None and found["most"] > judge.SHORT and found["error"] == ""
    assert says(found["note"], f"Then … 2 replicas … up to {found['most']} steps")
    assert says(cli("hunt", "or_set", "fixed", "--replicas", 3, "--seconds", 60)[1], "3 replicas and 2 elements")
    assert json.loads(cli("hunt", "mv_register", "fixed", "--law", "agrees", "--json")[1])["most"] == judge.SHORT


def test_a_hunt_prints_a_regression_test(cli):
    status, out, _ = cli("hunt", "or_set", "homework.py:Wrong", "--as-test")
    assert status == 0 and says(out, "from homework import Wrong … def test_ … # 1. a adds x … assert")
    compile(out, "pasted", "exec")


class Terminal(StringIO):
    def isatty(self):
        return True


def test_a_terminal_shows_how_far_a_hunt_is_until_the_answer_comes(cli, monkeypatch):
    for more, shown in (([], True), (["--json"], False)):
        monkeypatch.setattr(sys, "stderr", terminal := Terminal())
        main(["hunt", "mv_register", "fixed", "--max-events", "3", *more])
        assert says(terminal.getvalue(), "1 step: … % … tried") == shown
        *_, last, end = terminal.getvalue().split("\r") if shown else ("", "")
        assert last.strip() == end == ""


@pytest.mark.parametrize(
    ("arguments", "said"),
    [
        ("", "required"),
        ("fly", "'fly'"),
        ("check orset fixed", '"orset" … "lww_element_set", "or_set"'),
        ("check or_set repaired", '"repaired" … "broken", "attempt", "fixed" … homework.py'),
        ("check or_set fixed --variant 6", "variant 6 … 1, 2, 3, 4, 5"),
        ("check or_set fixed --variant one", '--variant … "one" … integer'),
        ("check or_set fixed --variant", "--variant"),
        ("check --json", "or_set"),
        ("check or_set fixed more", "more"),
        ("check or_set homework.py:None", '"None" … "Right"'),
        ("check or_set homework.py:HOME", '"HOME" … "Right"'),
        ("check or_set missing.py:MySet", '"missing.py:MySet" … FileNotFoundError'),
        ("run or_set lesson.ipynb:Mine sets.txt", '"lesson.ipynb" … copy … homework.py:MySet'),
        ("hunt or_set list.txt:Mine", '"list.txt" … copy … homework.py:MySet'),
        ("hunt or_set no.such.module:Mine", "ModuleNotFoundError"),
        ("hunt or_set json:dumps", '"json:dumps" … class'),
        ("hunt or_set json:JSONDecoder", "add(element), rem(element), merge(source), view()"),
        ("hunt or_set:once fixed", '"once"'),
        ("hunt or_set fixed --law compact", '"compact" … "shows", "own", "agrees"'),
        ("hunt or_set fixed --max-events 0", '--max-events … "0" … integer'),
        ("run or_set fixed", "schedule"),
        ("hunt or_set fixed --seconds 0", '--seconds … "0" … integer'),
        ("hunt or_set fixed --json --as-test", "--json … --as-test"),
        ("run or_set fixed missing.txt", "missing.txt"),
        ("run or_set fixed .", "directory: ."),
        ("run lww_element_set fixed sets.txt", "event 1 … add … replica … element … timestamp"),
        ("run lww_element_set fixed list.txt --replicas a", 'event 2 … "b" … "a"'),
        ("run lww_element_set fixed list.txt --replicas a,a", 'replicas … "a" … twice'),
        ("run lww_element_set fixed list.txt --replicas ,", "replicas: name 1"),
        ("draw or_set --schedule list.txt", "--out"),
        ("draw lww_element_set --schedule list.txt --out x.gif", "x.gif"),
        ("draw lww_element_set broken --schedule list.txt --out x.gif --graph", ".svg, .pdf or .png"),
        ("draw lww_element_set --schedule list.txt --out no/x.svg", "no/x.svg"),
    ],
)
def test_what_the_user_can_mend_is_one_line_and_exit_2(cli, arguments, said):
    status, out, err = cli(*arguments.split())
    assert (status, out) == (2, "")
    assert err.startswith("crdtviz: ") and err.count("\n") == 1 and says(err, said)


@pytest.mark.parametrize(
    ("body", "said"),
    [
        ("def add(self, x): ...", "'view'"),
        ("view = None\n    def add(self, x): ...", "TypeError"),
        ("def add(self, x): raise SystemExit(7)\n    def view(self): return []", "SystemExit: 7 … a adds milk"),
    ],
)
@pytest.mark.parametrize(
    "command", ["run or_set own.py:Own sets.txt", "draw or_set own.py:Own --schedule sets.txt --out x.svg"]
)
def test_whatever_a_class_does_ends_in_one_line(cli, command, body, said):
    Path("own.py").write_text(f"class Own:\n    def __init__(self, me, members): ...\n    {body}\n", encoding="utf-8")
    status, out, err = cli(*command.split())
    assert (status, out) == (2, "") and err.count("\n") == 1 and says(err, said)


@pytest.mark.parametrize(
    ("content", "said"),
    [
        ("add a x 1".encode("utf-16-le"), "list.txt … UTF-8"),
        (b"PK\x03\x04\x14\x00\x06\x00\x9d\x81", "list.txt … plain text"),  # how a spreadsheet begins
        (b"", "list.txt … event … add a x"),
        (b"{}", "schedule … list"),
        (b"[[]]", "event"),
        (b"[" * 100_000, "JSON"),
        (b'merge a b\nadd a "x 1', "event 2 (line 2)"),
        (b'[["merge", "a", "b"], ["add", "a", "x", 1.5]]', "event 2 … timestamp … integer"),
    ],
)
def test_what_is_wrong_with_a_file_is_said_in_one_line(cli, content, said):
    Path("list.txt").write_bytes(content)
    status, out, err = cli("run", "lww_element_set", "fixed", "list.txt")
    assert (status, out) == (2, "") and err.count("\n") == 1 and says(err, said)


@pytest.mark.slow
def test_a_reader_that_leaves_a_full_disk_and_a_terminal_without_the_marks():
    command = "check", "or_set", "fixed", "--variant", "1"
    assert process(*command, shell="| true").stderr == b""
    full = process(*command, shell="> /dev/full")
    assert full.returncode == 2 and full.stderr.count(b"\n") == 1 and b"Traceback" not in full.stderr
    assert process(*command, encoding="ascii").stdout.startswith("✓ fixed".encode())


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("encoding", "element"),
    [slow("utf-8", "é 🥛"), slow("utf-8", "a\x7f\x85\u2028"), ("cp1252", "é 🥛"), slow("ascii", "é\x7f\x85\u2028")],
)
def test_json_is_valid_in_any_encoding_of_the_terminal(encoding, element):
    schedule = [["add", "a", element]]
    done = process("run", "or_set", "fixed", "-", "--json", data=json.dumps(schedule).encode(), encoding=encoding)
    assert json.loads(done.stdout)["schedule"] == json.loads(done.stdout.decode(encoding))["schedule"] == schedule


@pytest.mark.slow
def test_a_regression_test_is_the_same_file_in_any_encoding_of_the_terminal(tmp_path):
    (tmp_path / "sets.py").write_text(HOMEWORK.replace("Wrong", "Café"), encoding="utf-8")
    command = "hunt", "or_set", f"{tmp_path / 'sets.py'}:Café", "--as-test"
    written = process(*command, encoding="cp1252").stdout
    assert not written.isascii() and written == process(*command).stdout
    compile(written, "test_pasted.py", "exec")


@pytest.mark.everyday
@pytest.mark.parametrize(("ending", "head"), [("svg", b"<?xml "), slow("png", b"\x89PNG"), slow("pdf", b"%PDF")])
def test_draw_writes_a_picture(cli, ending, head):
    all_versions = [["--graph"], []] if ending == "svg" else []
    for more in (["broken", "--graph"], ["fixed"], *all_versions):
        command = ["draw", "lww_element_set", *more, "--schedule", "list.txt", "--out", f"list.{ending}"]
        assert cli(*command) == (0, "", "")
        assert Path(f"list.{ending}").read_bytes().startswith(head)


def test_draw_writes_a_page_that_steps(cli):
    assert cli("draw", "lww_element_set", "--schedule", "list.txt", "--out", "list.html") == (0, "", "")
    assert Path("list.html").read_text().count('name="step"') == 5


def test_draw_writes_a_page_with_merge_graphs_also_for_your_own_class(cli):
    assert cli(*"draw or_set homework.py:Right --schedule sets.txt --out x.html --graph".split()) == (0, "", "")
    assert "<svg" in Path("x.html").read_text(encoding="utf-8")


def test_help_and_version(capsys):
    for arguments, said in ((["--help"], "hunt"), (["run", "--help"], "A,B"), (["--version"], "crdtviz 0")):
        with pytest.raises(SystemExit) as left:
            main(arguments)
        assert left.value.code == 0 and said in capsys.readouterr().out


@pytest.mark.usefixtures("only_matplotlibs_fonts")
def test_draw_warns_of_characters_that_the_font_lacks(tmp_path, capsys):
    (file := tmp_path / "steps.txt").write_text("add ana 茶", encoding="utf-8")
    assert main(["draw", "or_set", "fixed", "--schedule", str(file), "--out", str(tmp_path / "tea.png")]) == 0
    (warning,) = capsys.readouterr().err.splitlines()
    assert "茶" in warning and (tmp_path / "tea.png").exists()


@pytest.mark.parametrize(
    "tested", ["counter broken", "lww_element_set:remove-wins fixed", "tombstone_gc homework.py:Right"]
)
@pytest.mark.parametrize("form", ["", "--json"])
def test_a_variant_without_published_cases_does_not_pass(cli, tested, form):
    status, out, error = cli(*f"check {tested} --variant 1 {form}".split())
    assert (status, out) == (2, "")
    assert says(error, "no published cases … --variant")


@pytest.mark.parametrize("clocks", ["a=-5", "b=+7"])
def test_a_wrong_clock_in_the_json_of_a_hunt_is_applied_without_a_warning(cli, clocks):
    _, found, _ = cli(*f"hunt lww_element_set fixed --clocks {clocks} --json".split())
    Path("found.json").write_text(found, encoding="utf-8")
    status, out, error = cli(*"run lww_element_set fixed found.json".split())
    assert (status, error) == (0, "")
    assert says(out, "its clock says … Should be")


@pytest.mark.everyday
@pytest.mark.parametrize("method", ["merge", "add"])
@pytest.mark.parametrize("out", ["a.svg", "a.html"])
def test_draw_stops_an_infinite_loop_as_run_does(cli, monkeypatch, method, out):
    monkeypatch.setattr("crdtviz.cli.commands.SECONDS", -1)
    loops = f"\nclass Loops(Right):\n    def {method}(self, other):\n        while True:\n            pass\n"
    Path("loops.py").write_text(HOMEWORK + loops, encoding="utf-8")
    status, _, error = cli(*f"draw or_set loops.py:Loops --schedule sets.txt --out {out}".split())
    assert status == 2 and "infinite loop" in error
    assert not Path(out).exists()

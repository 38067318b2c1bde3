"""Marks for a folder of homework: fair ones, for whatever students hand in, in a table that spreadsheets can open."""

import json
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from crdtviz import ScheduleError
from crdtviz.cli.entry import main
from crdtviz.homework.marking import mark_folder
from crdtviz.homework.requirements import requirements
from tests import says
from tests.cases import slow
from tests.homework.marks import marks_of
from tests.homework.mocks import lay_out
from tests.homework.solutions import solution
from tests.project.repository import git

HERE = Path(__file__).parent / "submissions"
RIGHT = (HERE / "right_tags.py").read_text(encoding="utf-8")
PARTS = [requirement.name for requirement in requirements("or_set")]
ANA, BO = "Ana Smith_123_assignsubmission_file", "Bo Lee_124_assignsubmission_file"


def starts(method, line):
    """The right class, but with a first line in one of its methods."""
    return RIGHT.replace(f"def {method}:\n", f"def {method}:\n        {line}\n")


ENDLESS = """while True:
            try:
                1 / 0
            except:
                pass"""
BUILT = {
    "00123.py": RIGHT + "for number in range(10**6):\n    print(number)\n",
    "=1+1.py": RIGHT.replace("\n", "\r\n").replace("    ", "\t"),
    "Zoë 李 (1).py": f"\ufeff{RIGHT}",
    "empty.py": "",
    "no_package.py": "import sortedsets\n" + RIGHT.replace("set()", "sortedsets.Set()"),
    "imports_late.py": starts("merge(self, source)", "import sortedsets"),
    "imports_all.py": "from sortedsets import *\nSet = SortedSet\n" + RIGHT.replace("set()", "Set()"),
    "colab.py": f"from google.colab import files\n{RIGHT}\nfiles.download('colab.py')\n",
    "colab_typo.py": "from google.colab import files\n" + starts("rem(self, element)", "undefined"),
    "no_colon.py": RIGHT.replace("source):", "source)"),
    "catches_all.py": starts("rem(self, element)", ENDLESS),
    "memory.py": starts("merge(self, source)", "data = [0] * 10**10"),
    "ends_python.py": starts("merge(self, source)", "import os; os._exit(0)"),
    "asks.py": starts("rem(self, element)", 'input("<script>Sure?</script>")'),
    "menu.py": f"{RIGHT}\nwhile input('Again? ') != 'no':\n    pass\n",
    "leaves.py": f"{RIGHT}\nimport threading, time\nthreading.Thread(target=time.sleep, args=[600]).start()\n",
    "copies.py": "from latin import MySet\n",
    f"{ANA}/homework.py": "from tag import tag\n" + RIGHT.replace("(element, self.me", "(element, tag(self.me)"),
    f"{ANA}/tag.py": "def tag(me):\n    return me\n",
    f"{BO}/homework.py": "from tag import tag\n" + RIGHT.replace("(element, self.me", "(element, tag(self.me)"),
    f"{BO}/tag.py": "def tag(me):\n    return 1\n",
    "__pycache__/old.py": "",
    ".hidden.py": "",
}
CELLS = "%matplotlib inline\nimport random", RIGHT, "x = MySet('a', ['a'])\nx.nothing()", "while True: pass", "1 +"
FEW = "=1+1.py", "two_phase.py", "asks.py", "outline.py", "no_colon.py"


def unusual_files():
    """The right class in all sorts of files, and with all sorts of errors."""
    files = {name: text.encode() for name, text in BUILT.items()}
    files["latin.py"] = f"# für Zoë\n{RIGHT}".encode("latin-1")
    cells = [{"cell_type": "code", "source": text.splitlines(keepends=True)} for text in CELLS]
    files["notebook.ipynb"] = json.dumps({"cells": cells}).encode()
    return files


@pytest.fixture(scope="module")
def programs(tmp_path_factory):
    """The marks of different programs. Only slow tests use them."""
    files = {file.name: file.read_bytes() for file in HERE.glob("*.py")}
    return marks_of(tmp_path_factory.mktemp("programs"), files)


@pytest.fixture(scope="module")
def unusual(tmp_path_factory):
    """The marks of the unusual files that are not among the `few`. Only slow tests use them."""
    files = {name: content for name, content in unusual_files().items() if name not in FEW}
    return marks_of(tmp_path_factory.mktemp("unusual"), files)


@pytest.fixture(scope="module")
def few(tmp_path_factory):
    """The marks of one submission of each kind."""
    built = unusual_files()
    files = {name: built.get(name) or (HERE / name).read_bytes() for name in FEW}
    return marks_of(tmp_path_factory.mktemp("few"), files)


@pytest.fixture(scope="module")
def everybody(few, unusual, programs):
    """The rows of all submissions."""
    return few[1] | unusual[1] | programs[1]


@pytest.fixture(params=["few", slow("unusual"), slow("programs")])
def marked(request):
    return request.getfixturevalue(request.param)


def total(rows, name):
    return int(rows[name]["total"])


def test_a_right_class_a_wrong_one_and_one_that_fails_get_their_marks(few):
    _, rows = few
    assert len(rows) == len(FEW)
    assert total(rows, "outline.py") < total(rows, "two_phase.py") < total(rows, "./=1+1.py") == 100
    assert 0 < total(rows, "asks.py") < 50 and says(rows["asks.py"]["remark"], "input() … line 16")
    assert "line 20" in rows["no_colon.py"]["remark"]


@pytest.mark.slow
def test_each_submission_has_one_row(everybody):
    assert len(everybody) == len([*HERE.glob("*.py")]) + 21


@pytest.mark.slow
def test_a_right_class_earns_all_points_however_it_is_written_and_saved(everybody):
    right = [name for name in everybody if name.startswith("right")]
    right += ["00123.py", "./=1+1.py", "Zoë 李 (1).py", "latin.py", "menu.py", "leaves.py", "notebook.ipynb"]
    right += ["colab.py", f"{ANA}/homework.py"]
    assert {name: total(everybody, name) for name in right} == dict.fromkeys(right, 100)


@pytest.mark.slow
def test_marks_rank_mistakes_as_a_teacher_would(everybody):
    order = "right_tags merge_changes_source tags_collide two_phase comes_back never_removes no_merge"
    totals = [total(everybody, f"{name}.py") for name in [*order.split(), "outline"]]
    assert totals == sorted(set(totals), reverse=True) and (totals[0], totals[-1]) == (100, 0)
    for weak in ("merge_overwrites.py", "only_adds.py"):
        assert total(everybody, weak) < total(everybody, "comes_back.py")
    assert total(everybody, "comes_back.py") <= total(everybody, "merge_appends.py") < 100
    assert 0 < total(everybody, f"{BO}/homework.py") < 100, "it must not import Ana's tags"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "said"),
    [
        ("rem_crashes.py", "AttributeError … line 9 of rem_crashes.py"),
        ("endless_rem.py", "rem … line 11 of endless_rem.py"),
        ("catches_all.py", "rem"),
        ("asks.py", "input() … line 16"),
        ("memory.py", "merges … MemoryError … line 21"),
        ("ends_python.py", "merge ended Python"),
        ("no_merge.py", "merge"),
        ("colab_typo.py", "undefined"),
    ],
)
def test_a_method_that_fails_costs_what_depends_on_it(everybody, name, said):
    assert 0 < total(everybody, name) < 50 and says(everybody[name]["remark"], said)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "said"),
    [
        ("no_package.py", "sortedsets … line 1"),
        ("imports_late.py", "sortedsets … line 21"),
        ("imports_all.py", "sortedsets … line 1"),
        ("no_colon.py", "line 20"),
        ("copies.py", "latin"),
        ("empty.py", "add(element) … view()"),
    ],
)
def test_what_cannot_be_marked_says_what_is_missing(everybody, name, said):
    assert says(everybody[name]["remark"], said)


def test_what_cannot_be_marked_does_not_look_like_an_earned_zero(few):
    place, rows = few
    unmarked, zero = rows["no_colon.py"], rows["outline.py"]
    assert {unmarked[column] for column in ["total", *PARTS]} == {""} and zero["total"] == "0"
    assert (unmarked["status"], zero["status"]) == ("not marked", "marked")
    assert "0 of" not in (place / "feedback" / unmarked["page"]).read_text(encoding="utf-8")
    assert "0 of" in (place / "feedback" / zero["page"]).read_text(encoding="utf-8")


def test_each_requirement_has_a_column_and_the_others_keep_their_names_and_order(few):
    assert [*few[1]["outline.py"]] == ["submission", "total", *PARTS, "page", "remark", "id", "name", "status"]


def test_the_table_is_safe_in_spreadsheets_and_sorted(marked):
    place, rows = marked
    assert (place / "marks.csv").read_bytes().startswith(b"\xef\xbb\xbf")
    assert not [cell for row in rows.values() for cell in row.values() if cell.startswith(("=", "+", "-", "@"))]
    names = [name.removeprefix("./").casefold() for name in rows]
    assert names == sorted(names)
    scored = [row for row in rows.values() if row["status"] == "marked"]
    assert all(int(row["total"]) == sum(int(row[part]) for part in PARTS) for row in scored)


def pages_of(marked):
    place, rows = marked
    return {name: (place / "feedback" / row["page"]).read_text(encoding="utf-8") for name, row in rows.items()}


def test_every_student_gets_a_page_without_script(marked):
    _, rows = marked
    pages = pages_of(marked)
    assert len({row["page"].casefold() for row in rows.values()}) == len(rows)
    assert not [name for name, page in pages.items() if "<script" in page]


def test_a_page_has_what_the_class_asked_as_text_and_the_steps_to_run_again(few):
    pages = pages_of(few)
    assert "&lt;script&gt;Sure?" in pages["asks.py"]
    assert says(pages["two_phase.py"], "add ana milk\nrem ana milk\nadd ana milk … run or_set two_phase.py:MySet")


def written(folder):
    return {file.relative_to(folder).as_posix(): file.read_bytes() for file in folder.rglob("*") if file.is_file()}


@pytest.mark.slow
def test_a_second_run_gives_the_same_and_loses_nothing(tmp_path, capsys):
    work = tmp_path / "work"
    out = work / "marks"
    work.mkdir()
    for name in ("tags_collide.py", "no_merge.py", "two_phase.py"):
        shutil.copy(HERE / name, work)
    (work / "notes.txt").touch()
    arguments = ["marks", "or_set", str(work), "--out", str(out)]
    main(arguments)
    first = written(out)
    main(arguments)
    assert written(out) == first and not (out / "feedback-1").exists(), "nothing has changed, so nothing is kept"
    assert "marks-1.csv" not in capsys.readouterr().out

    (out / "feedback" / "mine.html").write_bytes(b"<p>Mine")
    (out / "feedback" / "tags_collide.html").write_bytes(first["feedback/tags_collide.html"] + b"<p>Come and see me")
    (out / "feedback" / "two_phase.html").write_bytes(b"<p>Saved by an editor that drops the head")
    edited = written(out)
    (work / "no_merge.py").unlink()
    (work / "notes.txt").unlink()
    main(arguments)
    second = written(out)
    assert says(capsys.readouterr().out, "marks-1.csv … unused-1.csv … feedback-1")
    assert second.pop("feedback/mine.html") == edited.pop("feedback/mine.html")
    assert second[".gitignore"] == edited.pop(".gitignore")
    for name, content in edited.items():
        assert second.pop(name.replace("feedback/", "feedback-1/").replace(".csv", "-1.csv")) == content
    assert {*second} == {".gitignore", "marks.csv", "feedback/tags_collide.html", "feedback/two_phase.html"}
    assert second["feedback/tags_collide.html"] == first["feedback/tags_collide.html"]
    assert second["marks.csv"].splitlines() == [
        row for row in first["marks.csv"].splitlines() if b"no_merge" not in row
    ]


@pytest.mark.slow
def test_a_student_can_mark_a_single_file(tmp_path, capsys):
    assert main(["marks", "or_set", str(HERE / "two_phase.py"), "--out", str(tmp_path / "marks")]) == 0
    assert says(capsys.readouterr().out, "of 100 points … two_phase.html")
    (tmp_path / "mine.py").write_text(BUILT["no_colon.py"], encoding="utf-8")
    assert main(["marks", "or_set", str(tmp_path / "mine.py"), "--out", str(tmp_path / "marks")]) == 0
    said = capsys.readouterr().out
    assert says(said, "line 20 … mine.html … feedback-1") and "of 100" not in said


@pytest.mark.slow
def test_in_a_project_a_known_program_or_the_rule_of_another_year_does_not_earn_all_points(tmp_path):
    known = b"from crdtviz.types.playlist import AllWishes\n\n\nclass MySet(AllWishes):\n    pass\n"
    other_year = solution(tmp_path, "only the last step").read_bytes()  # of playlist:1
    _, rows = marks_of(tmp_path, {"known.py": known, "other.py": other_year}, "playlist:3")
    assert rows["known.py"]["storage"] == "0" and says(rows["known.py"]["remark"], "Please check … grows")
    assert total(rows, "other.py") < 50


@pytest.mark.everyday
def test_the_teacher_is_asked_to_check_a_class_that_loses_all_points_by_one_character(tmp_path):
    _, rows = marks_of(tmp_path, {"ana.py": RIGHT.replace("self.added - ", "self.added & ").encode()})
    assert rows["ana.py"]["total"] == "0" and rows["ana.py"]["remark"].startswith("Please check")


@pytest.mark.everyday
def test_on_an_older_python_an_error_comes_with_a_remark_on_the_version(tmp_path, monkeypatch):
    monkeypatch.setattr("crdtviz.homework.choices._NEWEST_PYTHON", (4, 0))
    files = {
        "syntax.py": f"eager import json\n{RIGHT}".encode(),
        "builtin.py": starts("merge(self, source)", "len(self.added) > 2 and frozenlist()").encode(),
        "wrong.py": (HERE / "two_phase.py").read_bytes(),
    }
    _, rows = marks_of(tmp_path, files)
    told = [name for name, row in rows.items() if f"Python 3.{sys.version_info.minor}" in row["remark"]]
    assert told == ["builtin.py", "syntax.py"]
    assert rows["builtin.py"]["remark"].startswith("Please check")


@pytest.mark.slow
def test_an_interrupt_keeps_what_is_done(tmp_path):
    def interrupt(*_):
        raise KeyboardInterrupt

    with pytest.raises(KeyboardInterrupt):
        mark_folder("or_set", HERE, tmp_path / "marks", "MySet", 1, interrupt)
    assert len((tmp_path / "marks" / "marks.csv").read_text(encoding="utf-8").splitlines()) == 2
    with pytest.raises(KeyboardInterrupt, match="marks-1.csv"):
        mark_folder("or_set", HERE, tmp_path / "marks", "MySet", 1, interrupt)


@pytest.mark.everyday
@pytest.mark.parametrize("own", [{}, {"marks/notes.md": b"", "marks/.gitignore": b"*.log", "marks/a.log": b""}])
def test_git_adds_no_marks_but_still_adds_the_teachers_own_files(tmp_path, own):
    lay_out(tmp_path, own)
    for name in ("ana", "ben"):  # the second run keeps the first one under other names
        marks_of(tmp_path, {f"{name}.py": b"", "list.txt": b""})
    git(tmp_path, "init")
    git(tmp_path, "add", "--all")
    added = subprocess.check_output(["git", "ls-files", "marks"], cwd=tmp_path, text=True)
    assert {*added.split()} == {*own} - {"marks/a.log"}


def test_a_folder_without_submissions_is_named(tmp_path):
    for folder in (tmp_path, tmp_path / "nowhere"):
        with pytest.raises(ScheduleError, match=folder.name):
            mark_folder("or_set", folder, tmp_path / "marks", "MySet", 1, print)
    assert not (tmp_path / "marks").exists()

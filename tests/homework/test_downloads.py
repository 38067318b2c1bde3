"""Whatever a teacher downloads, every student has exactly one row, and every file is used or listed."""

import csv
import shutil
from functools import cache
from threading import Event
from unicodedata import normalize

import pytest

from crdtviz import ScheduleError
from crdtviz.homework.choices import mark
from crdtviz.homework.downloads import Download, single
from crdtviz.homework.marking import mark_folder
from crdtviz.homework.output import page_names
from crdtviz.homework.process import Marking
from tests import says
from tests.cases import slow, slow_except
from tests.homework.marks import SANDBOX
from tests.homework.mocks import (
    CANVAS,
    GRADESCOPE,
    HELPER,
    MOODLE,
    NEEDS_HELPER,
    PDF,
    RIGHT,
    STARTER,
    WRONG,
    lay_out,
    notebook,
    tarred,
    zipped,
)

NO_COLON = RIGHT.replace(b"source):", b"source)")
DOWNLOADS = {"Canvas": CANVAS, "Moodle": MOODLE, "Gradescope": GRADESCOPE}
STUDENTS = {  # id: name, and what the program is
    "Canvas": {
        "101": ("smithana", "right"),
        "102": ("smithana", "wrong"),
        "103": ("leebo", "right"),
        "104": ("müllerzoë", "right"),
        "105": ("李明", "right"),
        "106": ("diazeva", "not marked"),
        "107": ("okoro", "not marked"),
        "108": ("novak", "not marked"),
    },
    "Moodle": {
        "11": ("Ana Smith", "right"),
        "12": ("Ana Smith", "wrong"),
        "13": ("Zoë O'Brien", "right"),
        "14": ("Bo Lee", "not marked"),
        "15": (". Wati", "right"),
        "16": ("Eva Diaz", "right"),
        "17": ("Jan Novak", "not marked"),
    },
    "Gradescope": {
        "0123": ("Ana Smith", "right"),
        "124": ("Zoë Müller", "right"),
        "bo@example.edu": ("'=<b>Bo</b>", "right"),
        "125": ("Ana Smith", "wrong"),
        "126": ("Eva Diaz", "not marked"),
    },
}


def table(file):
    with file.open(encoding="utf-8-sig", newline="") as opened:
        return [*csv.DictReader(opened)]


@pytest.fixture(scope="module")
def marked(tmp_path_factory):
    """A function that marks the zipped download of a system, the first time that a test asks for it.

    It returns the folder with the marks, the rows by id, and the summary.
    """

    @cache
    def marks_of(system):
        place = lay_out(tmp_path_factory.mktemp(system), {"download.zip": zipped(DOWNLOADS[system])})
        folders = place / "download.zip", place / "marks"
        summary = mark_folder("or_set", *folders, "MySet", 2, lambda *_: None)
        return place / "marks", {row["id"]: row for row in table(place / "marks" / "marks.csv")}, summary

    return marks_of


def read(source, tmp_path):
    (tmp_path / "scratch").mkdir(exist_ok=True)
    return Download(source, tmp_path / "scratch", tmp_path / "marks")


def students(source, tmp_path):
    return [student for each in read(source, tmp_path).submissions for student in each.students]


@pytest.mark.everyday
@pytest.mark.parametrize("system", slow_except(DOWNLOADS, "Gradescope"))
def test_rows_equal_students_and_every_right_program_has_full_marks(marked, system):
    out, rows, summary = marked(system)
    outcomes = {"100": "right", "": "not marked"}
    assert {id: (row["name"], outcomes.get(row["total"], "wrong")) for id, row in rows.items()} == STUDENTS[system]
    assert len(table(out / "marks.csv")) == len(STUDENTS[system])
    unmarked = [name for name, outcome in STUDENTS[system].values() if outcome == "not marked"]
    counts = f"{len(rows) - len(unmarked)} of {len(rows)} … \n{len(unmarked)} "
    assert all(says(summary, f"{counts} … {name} … unused.csv") for name in unmarked)
    assert {row["page"] for row in rows.values()} == {page.name for page in (out / "feedback").iterdir()}


@pytest.mark.everyday
@pytest.mark.parametrize("system", slow_except(DOWNLOADS, "Gradescope"))
def test_every_file_is_used_or_listed(marked, system):
    out, rows, _ = marked(system)
    unused = {row["file"]: row["reason"] for row in table(out / "unused.csv")}
    assert all(unused.values())
    for file in DOWNLOADS[system]:
        is_marked = any(row["total"] and row["submission"].startswith(file) for row in rows.values())
        is_used = is_marked or "helper" in file or file.endswith(".yml") or file == "novak_108_9011_myset.py"
        assert is_used != any(f"{file}/".startswith(f"{place}/") for place in unused), file


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("system", "id", "said"),
    [
        slow("Canvas", "106", "text.html"),
        slow("Canvas", "107", "answers.pdf"),
        slow("Canvas", "108", "project.zip … password"),
        slow("Moodle", "14", "onlinetext.html"),
        slow("Moodle", "17", "work.zip … damaged"),
        ("Gradescope", "126", "submission_13 … missing"),
    ],
)
def test_what_could_not_be_marked_has_a_reason(marked, system, id, said):
    assert says(marked(system)[1][id]["remark"], said)


@pytest.mark.slow
def test_a_page_calls_students_and_files_by_their_own_names(marked):
    out, rows, _ = marked("Canvas")
    assert "run or_set myset.py:MySet" in (out / "feedback" / rows["102"]["page"]).read_text(encoding="utf-8")
    out, rows, _ = marked("Gradescope")
    assert says((out / "feedback" / rows["124"]["page"]).read_text(encoding="utf-8"), "Zoë Müller … &lt;b&gt;Bo")


@pytest.mark.slow
def test_moodle_can_tell_whose_page_it_is(marked, tmp_path):
    long = tmp_path / f"{'Maria ' * 20}_18_assignsubmission_file"
    pages = {id: row["page"] for id, row in marked("Moodle")[1].items()} | {"18": page_names([long])[long]}
    for id, page in pages.items():
        name, participant, plugin_type, plugin, file = page.split("_")
        assert (participant, plugin_type) == (id, "assignsubmission") and file in ("feedback.html", "myset.html")
        assert plugin in ("file", "onlinetext") and name[0] not in ".~"


WRAPPINGS = {
    "unpacked": lambda files: files,
    "in another folder": lambda files: {f"week 3/{name}": content for name, content in files.items()},
    "as a zip in a folder": lambda files: {"all.zip": zipped(files), "notes.txt": b""},
    "next to its folder": lambda files: {"all.zip": zipped(files)} | {f"all/{name}": files[name] for name in files},
    "next to its files": lambda files: {"all.zip": zipped(files)} | files,
    "in two parts": lambda files: {"a.zip": zipped(files), "b.tgz": tarred(files)},
    "from macOS": lambda files: {
        normalize("NFD", path): content
        for name, content in files.items()
        for path in (name, f"__MACOSX/{name}", f"._{name}", ".DS_Store")
    },
}


@pytest.mark.everyday
@pytest.mark.parametrize("wrapping", WRAPPINGS)
@pytest.mark.parametrize("system", DOWNLOADS)
def test_it_does_not_matter_how_a_download_is_packed(system, wrapping, tmp_path):
    files = WRAPPINGS[wrapping](DOWNLOADS[system])
    expected = sorted((name.lstrip("'"), id) for id, (name, _) in STUDENTS[system].items())
    assert sorted(students(lay_out(tmp_path / "folder", files), tmp_path)) == expected
    lay_out(tmp_path, {"download.zip": zipped(files)})
    assert sorted(students(tmp_path / "download.zip", tmp_path)) == expected


@pytest.mark.parametrize(
    ("names", "expected"),
    [
        ("anon_x7Kq2_9001_a.py LATE_anon_12345_9002_a.py", [("", "anon_x7Kq2"), ("", "anon_12345")]),
        ("team_a_101_9001_sheet_3_4_a.py bo_102_link.html", [("bo", "102"), ("team_a", "101")]),
        ("1_101_9001_set.py", [("1", "101")]),
        (
            "12_LATE_101_9001_set.py 2024_102_9002_3_set.py 7_103_text.html",
            [("12", "101"), ("2024", "102"), ("7", "103")],
        ),
        ("ana_101_9001_a.py ana_101_9002_b.pdf ~$ana_101_9002_b.pdf", [("ana", "101")]),
        ("Default_assignsubmission_file/a.py Team_7_assignsubmission_file/a.py", [("Default", ""), ("Team", "7")]),
        ("assignment_1_export/submission_1/a.py", [("submission_1", "")]),
        ("ana.py ana.ipynb ana.pdf ana.zip bo.py.txt eva.tar.gz", [("ana", ""), ("bo", ""), ("eva", "")]),
        ("ana/a.py ana/test_1_2_a.py ana/test_2_3_a.py", [("ana", "")]),
    ],
)
def test_names_say_whose_work_it_is(names, expected, tmp_path):
    assert students(lay_out(tmp_path / "work", dict.fromkeys(names.split(), b"")), tmp_path) == expected


@pytest.mark.parametrize(
    "names",
    [
        "sheet_3_4711_ana.py sheet_3_4712_bo.py",
        "2026_03_01_ana.py 2026_03_02_bo.py 2026_04_01_eva.py",
        "2026_03_01_ana.py 2026_04_02_bo.py",
        "ana_2026_1_set.py bo_2026_2_set.py",
        "ana_1_2026_set.py bo_2_2026_set.py",
    ],
)
def test_other_numbers_in_names_are_not_taken_for_ids(names, tmp_path):
    found = students(lay_out(tmp_path / "work", dict.fromkeys(names.split(), RIGHT)), tmp_path)
    assert found == [(name.removesuffix(".py"), "") for name in names.split()]


def test_a_zipped_folder_of_students_is_a_class(tmp_path):
    lay_out(tmp_path, {"all.zip": zipped({"work/ana.py": RIGHT, "work/bo/set.py": RIGHT})})
    assert students(tmp_path / "all.zip", tmp_path) == [("ana", ""), ("bo", "")]


@pytest.mark.parametrize("above", ["cs/hw", "2027/cs/sheet 3/all"])
@pytest.mark.parametrize("work", [{"ana.py": RIGHT, "ben.py": WRONG}, {"ana/a.py": RIGHT, "ben.zip": b""}])
def test_a_class_can_be_deep_in_an_archive(above, work, tmp_path):
    lay_out(tmp_path, {"all.zip": zipped({f"{above}/{name}": content for name, content in work.items()})})
    assert students(tmp_path / "all.zip", tmp_path) == [("ana", ""), ("ben", "")]


@pytest.mark.parametrize("helper", [HELPER, HELPER + WRONG], ids=["functions", "a class"])
def test_the_only_student_in_an_archive_stays_one_student(helper, tmp_path):
    lay_out(tmp_path, {"all.zip": zipped({"hw/ana/src/myset.py": NEEDS_HELPER, "hw/ana/src/helper.py": helper})})
    assert students(tmp_path / "all.zip", tmp_path) == [("ana", "")]


@pytest.mark.everyday
@pytest.mark.parametrize("other", [WRONG, b"print('to do')"], ids=["two students", "one student"])
def test_the_summary_says_how_an_inner_folder_was_read(other, tmp_path):
    lay_out(tmp_path, {"all.zip": zipped({"cs/hw/ana.py": WRONG, "cs/hw/ben.py": other})})
    summary = mark_folder("or_set", tmp_path / "all.zip", tmp_path / "marks", "MySet", 2, lambda *_: None)
    assert says(summary, "cs/hw … one student")


@pytest.mark.parametrize("ending", ["/myset.py", "/src/a.ipynb", ".zip"])
def test_numbers_in_the_names_of_folders_and_archives_are_not_taken_for_ids(ending, tmp_path):
    names = ["sheet_3_4711_ana", "sheet_3_4712_ben"]
    content = zipped({"a.py": RIGHT}) if ending == ".zip" else RIGHT
    work = lay_out(tmp_path / "work", {name + ending: content for name in names})
    assert students(work, tmp_path) == [(name, "") for name in names]


def test_the_only_student_on_canvas_can_hand_in_a_file_again(tmp_path):
    work = lay_out(tmp_path / "work", {"ana_101_9001_set.py": WRONG, "ana_101_9002_set-1.py": RIGHT})
    assert students(work, tmp_path) == [("ana", "101")]


def test_the_only_student_on_canvas_can_hand_in_an_archive_of_data(tmp_path):
    work = lay_out(tmp_path / "work", {"ana_101_9001_set.py": RIGHT, "ana_101_9002_data.zip": zipped({"a.txt": b""})})
    assert students(work, tmp_path) == [("ana", "101")]


def test_a_folder_with_work_and_an_environment_is_a_student(tmp_path):
    work = lay_out(
        tmp_path / "work",
        {"ana/pyvenv.cfg": b"", "ana/myset.py": RIGHT, "venv/pyvenv.cfg": b"", "venv/get-pip.py": b""},
    )
    assert students(work, tmp_path) == [("ana", "")]


def test_only_the_marks_of_a_teacher_are_no_student(tmp_path):
    names = "ana/marks.csv ana/feedback/a.html ana/a.py bo/marks.csv old/marks.csv old/feedback/a.html venv/pyvenv.cfg"
    download = read(lay_out(tmp_path / "work", dict.fromkeys(names.split(), b"")), tmp_path)
    assert [each.students[0].name for each in download.submissions] == ["ana", "bo"]
    assert {*download.unused} == {"old", "venv"}


def test_the_summary_names_files_of_nobody(tmp_path):
    work = lay_out(tmp_path / "work", {"ana/answers.pdf": PDF, "scan.pdf": PDF})
    assert says(mark_folder("or_set", work, tmp_path / "marks", "MySet", 1, lambda *_: None), "0 of 1 … scan.pdf")


@pytest.mark.parametrize(
    ("content", "said"),
    [
        (zipped(MOODLE)[:300], "all.zip … damaged"),
        (zipped({}), "all.zip … no submissions"),
        (zipped({"submission_metadata.yml": b"a: ["}), "submission_metadata.yml … again"),
        (zipped({"submission_metadata.yml": b"- a"}), "submission_metadata.yml … again"),
    ],
    ids=["cut off", "empty", "no YAML", "other YAML"],
)
def test_a_download_that_cannot_be_read_changes_nothing(content, said, tmp_path):
    lay_out(tmp_path, {"all.zip": content})
    with pytest.raises(ScheduleError) as raised:
        mark_folder("or_set", tmp_path / "all.zip", tmp_path / "marks", "MySet", 1, print)
    assert says(str(raised.value), said) and not (tmp_path / "marks").exists()


@pytest.fixture
def row_of():
    return lambda folder: mark(single(folder), Marking("or_set", "MySet", Event(), SANDBOX))


@pytest.mark.slow
def test_a_clone_is_marked_by_its_program_whatever_else_is_in_it(tmp_path, row_of):
    files = {
        "myset.py": STARTER,
        "myset.ipynb": notebook(b"%pip install crdtviz", STARTER),
        "a.py/solution.PY": NEEDS_HELPER.replace(b"MySet", b"Mine").decode().encode("utf-16"),
        "helper/__init__.py": HELPER,
        "marks.csv": b"",
        "venv/pyvenv.cfg": b"",
        "venv/lib/myset.py": WRONG,
        ".git/HEAD": b"",
    }
    clone = lay_out(tmp_path / "ana", files)
    for link, target in {"venv/python": "nowhere", "data": "nowhere", "loop": "."}.items():
        (clone / link).symlink_to(target)
    row = row_of(clone)
    assert (row.file, row.result.total) == ("ana/a.py/solution.PY", 100)
    assert {*row.unused} == {f"ana/{name}" for name in "myset.py myset.ipynb marks.csv venv .git data loop".split()}


@pytest.mark.slow
def test_of_equal_files_the_best_counts_and_the_remark_says_so(tmp_path, row_of):
    row = row_of(lay_out(tmp_path / "ana", {"a.py": WRONG, "b.py": NO_COLON, "c.py": RIGHT}))
    assert row.result.total == 100
    assert says(" ".join(row.result.doubts), "c.py … a.py … b.py … line 20")


@pytest.mark.everyday
def test_a_starter_file_does_not_hide_a_solution_that_cannot_be_run(tmp_path, row_of):
    row = row_of(lay_out(tmp_path / "ana", {"a.py": STARTER, "a.py.txt": NO_COLON}))
    assert row.result.unmarked and "a.py.txt" in row.result.remarks[0]


def test_a_repaired_copy_of_a_download_is_used_in_place_of_the_archive(tmp_path):
    work = lay_out(tmp_path / "work", {"all.zip": zipped(MOODLE)})
    shutil.unpack_archive(work / "all.zip", work / "all")
    download = read(work, tmp_path)
    assert all(upload.path.is_relative_to(work) for each in download.submissions for upload in each.uploads)
    assert [*download.unused] == ["all.zip"]

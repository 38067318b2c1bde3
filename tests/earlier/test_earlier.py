"""What users made with earlier versions still works."""

import json
import runpy
import shutil

import pytest

from crdtviz.check import marks
from crdtviz.cli import main
from tests.cases import slow
from tests.earlier.releases import HERE, LESSONS, SOLUTIONS
from tools.shared.lessons import run

PROGRAMS = sorted(path.stem for path in HERE.glob("programs/*.py"))
SCHEDULES = HERE / "schedules"


@pytest.mark.parametrize("program", [slow(name) if name == "0.2.0" else name for name in PROGRAMS])
def test_a_program_runs(program, tmp_path):
    shutil.copytree(SCHEDULES / "0.1.0", tmp_path, dirs_exist_ok=True)  # the first program reads them from its folder
    copy = shutil.copy(HERE / "programs" / f"{program}.py", tmp_path)
    runpy.run_path(str(copy))


@pytest.mark.slow
@pytest.mark.everyday
@pytest.mark.parametrize("lesson", LESSONS)
def test_a_lesson_folder_runs(lesson):
    everything = {"__name__": "__main__"}
    for source in LESSONS[lesson]:
        exec(source, everything)


@pytest.mark.slow
@pytest.mark.everyday
@pytest.mark.parametrize("exercise", SOLUTIONS)
def test_the_solution_of_a_lesson_is_still_solved(exercise):
    """A Workshop reports what goes wrong instead of raising it, so a lesson can run and be useless."""
    result = run(SOLUTIONS[exercise])
    assert result.solved, result.reason


@pytest.mark.parametrize("file", ["schedule.txt", "schedule.json"])
def test_a_schedule_opens_from_the_command_line(file, capsys, tmp_path):
    schedule = str(SCHEDULES / "0.1.0" / file)
    assert main(["run", "lww_element_set", "broken", schedule, "--replicas", "tablet,phone", "--json"]) == 0
    told = json.loads(capsys.readouterr().out)
    assert told["replicas"] == ["tablet", "phone"] and len(told["schedule"]) == 5
    assert told["shows"][5] == [["brown bread"], ["brown bread", "milk"]] and told["right"][5] == [["brown bread"]] * 2
    picture = tmp_path / "x.html"
    assert main(["draw", "lww_element_set", "--schedule", schedule, "--out", str(picture)]) == 0
    assert picture.read_text(encoding="utf-8").count('name="step"') == 6
    assert main(["check", "lww_element_set", "broken", "--variant", "1", "--json"]) == 1


@pytest.mark.parametrize("suffix", ["txt", "json"])
@pytest.mark.parametrize("family", ["counter", "text"])
def test_a_schedule_of_0_3_0_gives_the_events_and_views_that_it_gave_then(family, suffix, capsys):
    folder = SCHEDULES / "0.3.0"
    then = json.loads((folder / f"{family}.json").read_text(encoding="utf-8"))  # what `run --json` printed
    assert main(["run", family, "fixed", str(folder / f"{family}.{suffix}"), "--json"]) == 0
    output, warnings = capsys.readouterr()
    assert then.items() <= json.loads(output).items() and not warnings


@pytest.mark.slow
def test_marks_and_check_have_the_keys_of_the_first_version(capsys):
    parts = marks("or_set", "broken")
    assert {*map(frozenset, parts)} == {frozenset(("check", "actual", "expected", "passed", "note", "points"))}
    assert [part["points"][1] for part in parts] == [5, 5, 200] and not any(part["passed"] for part in parts)
    assert main(["check", "or_set", "broken", "--json"]) == 1
    told = json.loads(capsys.readouterr().out)
    assert told.keys() == {"observations", "passed"} and len(told["observations"]) == 43
    assert {"check", "actual", "expected", "passed"} <= set.intersection(*map(set, told["observations"]))

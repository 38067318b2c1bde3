"""Schedules that were stored in any version of the format give the events and views that they gave then.

Each folder is named after the release that wrote it. From 0.2.0 on, a JSON file is what that release's `run --json`
printed for the text file beside it. Never change these files.
"""

import json
from pathlib import Path

import pytest

from crdtviz.cli.entry import main

SCHEDULES = Path(__file__).with_name("schedules")
WITH_RESULTS = [
    "0.2.0/lww_element_set",  # version 2: sentences, times of day and `reset`
    "0.2.0/or_set",  # version 2: a table
    "0.2.0-09b4ad3/or_set",  # version 3: late states
    "0.3.0/counter",  # version 4
    "0.3.0/text",
    "0.4.0/counter",  # version 5: amounts
    "0.4.0/text",  # version 5: words
]


@pytest.fixture(params=["utf-8", "utf-8-sig", "utf-16", "cp1252"])
def run(request, tmp_path, capsys):
    """A function that saves a stored schedule in one of the encodings of editors, runs it, and returns the result."""

    def run_file(family, name):
        file = tmp_path / "schedule"
        file.write_text((SCHEDULES / name).read_text(encoding="utf-8"), encoding=request.param)
        assert main(["run", family, "fixed", str(file), "--json"]) == 0
        output, warnings = capsys.readouterr()
        assert not warnings or (request.param in warnings and len(warnings.splitlines()) == 1)
        return json.loads(output)

    return run_file


@pytest.mark.parametrize("suffix", ["txt", "json"])
def test_a_schedule_of_version_1_gives_the_same_events(run, suffix):
    events = json.loads((SCHEDULES / "0.1.0/schedule.json").read_text(encoding="utf-8"))
    result = run("lww_element_set", f"0.1.0/schedule.{suffix}")
    assert result["schedule"] == events
    assert result["shows"][-1] == [["brown bread"], ["brown bread"]]


@pytest.mark.parametrize("suffix", ["txt", "json"])
@pytest.mark.parametrize("name", WITH_RESULTS)
def test_a_later_schedule_gives_the_same_events_and_views(run, name, suffix):
    then = json.loads((SCHEDULES / f"{name}.json").read_text(encoding="utf-8"))
    now = run(Path(name).name, f"{name}.{suffix}")
    assert then.items() <= now.items()

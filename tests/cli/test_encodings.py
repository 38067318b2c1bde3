"""The commands write UTF-8, also where Python would choose another encoding, as for a pipe on Windows."""

import json
import sys
from io import BytesIO, TextIOWrapper

import pytest

from crdtviz.cli.entry import main


@pytest.fixture(params=["cp1252", "ascii"])
def run(request, monkeypatch, tmp_path):
    """A function that runs a schedule, and returns the bytes of stdout and stderr."""

    def run_schedule(schedule, *options):
        file = tmp_path / "schedule.txt"
        file.write_bytes(schedule)
        written = BytesIO()
        stream = TextIOWrapper(written, request.param, write_through=True)
        with monkeypatch.context() as patch:
            patch.setattr(sys, "stdout", stream)
            patch.setattr(sys, "stderr", stream)
            main(["run", "or_set", "fixed", str(file), *options])
        return written.getvalue()

    return run_schedule


def test_the_output_can_be_read_back_with_the_same_items(run):
    events = [["add", "a", "done ✓"], ["add", "a", "done +"], ["add", "a", "茶"], ["rem", "a", "done ✓"]]
    output = run(json.dumps(events).encode())
    assert json.loads(run(output, "--json"))["schedule"] == events


def test_an_error_keeps_the_characters_of_its_line(run):
    assert "茶" in run("茶 dances".encode()).decode()

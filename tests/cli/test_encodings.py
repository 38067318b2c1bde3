"""The commands write UTF-8, also where Python would choose another encoding, and say if a file is in another one."""

import json
import sys
from io import BytesIO, TextIOWrapper

import pytest

from crdtviz.cli.entry import main
from tests import says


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


@pytest.mark.parametrize(
    "data",
    [
        "add аня молоко".encode("cp1251"),
        "add 安娜 牛奶".encode("gbk"),
        "add zoë tea  # ".encode() + b"\xff",
        "аня танцует".encode("cp1251"),  # this one is refused too
    ],
)
def test_one_line_names_the_encoding_of_a_file_that_is_not_unicode(run, data):
    [line] = [line for line in run(data).decode().splitlines() if "UTF-8" in line]
    assert says(line, "cp1252 … save … UTF-8")


def test_a_byte_that_no_tried_encoding_has_gets_that_line_too(run):
    assert "save it as UTF-8" in run(b"add ana tea  # \x81").decode()


@pytest.mark.parametrize(
    ("text", "encoding"),
    [
        ("add zoë 茶", "utf-8"),
        ("add zoë 茶", "utf-8-sig"),
        ("add zoë 茶", "utf-16"),
        ("add a x", "ascii"),
        ("", "utf-8"),
    ],
)
def test_a_file_in_unicode_gets_no_remark(run, text, encoding):
    assert "UTF-8" not in run(text.encode(encoding)).decode()

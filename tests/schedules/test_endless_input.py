"""The command line stops reading where a schedule cannot be within the limit any more."""

import io
from pathlib import Path

import pytest

from crdtviz.cli.entry import main
from tests import says


class Endless(io.RawIOBase):
    """A pipe that repeats one line. It fails the test before it fills the memory."""

    def __init__(self, line):
        self.line, self.sent = line, 0

    def readable(self):
        return True

    def readinto(self, buffer):
        buffer[:] = (self.line * len(buffer))[: len(buffer)]
        self.sent += len(buffer)
        assert self.sent < 10**7
        return len(buffer)


@pytest.mark.parametrize("line", [b"add a x\n", b"\xff", "🥛".encode()])
def test_endless_standard_input_gets_the_size_limit(monkeypatch, capsys, line):
    monkeypatch.setattr("sys.stdin", io.TextIOWrapper(io.BufferedReader(Endless(line))))
    assert main(["run", "or_set", "fixed", "-"]) == 2
    assert says(capsys.readouterr().err, "characters … limit … 500,000")


@pytest.mark.skipif(not Path("/dev/zero").exists(), reason="needs an endless file")
def test_an_endless_file_gets_the_size_limit(capsys, tmp_path):
    assert main(["run", "or_set", "fixed", "/dev/zero"]) == 2
    assert main(["draw", "or_set", "--schedule", "/dev/zero", "--out", str(tmp_path / "x.html")]) == 2
    assert capsys.readouterr().err.count("500,000") == 2


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_the_limit_counts_characters_not_bytes(tmp_path, encoding):
    (tmp_path / "long.txt").write_text("add a x #".ljust(500_000, "🥛"), encoding=encoding)
    assert main(["run", "or_set", "fixed", str(tmp_path / "long.txt")]) == 0

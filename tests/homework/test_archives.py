"""Archives have limits, stay inside their folder, and say why they cannot be used."""

import stat
import zipfile

import pytest

from crdtviz import ScheduleError
from crdtviz.homework.archives import Allowance, unpack
from crdtviz.homework.files import Files, Upload
from tests import says
from tests.homework.mocks import RIGHT, lay_out, tarred, with_password, zipped


def unpacked(tmp_path, archive):
    """The files that come out of an archive, anywhere in `tmp_path`; and what was left out."""
    to = tmp_path / "outer" / "to"
    to.mkdir(parents=True)
    left_out = unpack(lay_out(tmp_path, {"a.zip": archive}) / "a.zip", to, Allowance(1, 10))
    files = [path for path in tmp_path.rglob("*") if path.is_symlink() or path.is_file() and path.name != "a.zip"]
    return {path.relative_to(to).as_posix() for path in files}, left_out


@pytest.mark.parametrize("pack", [zipped, tarred])
def test_nothing_is_written_outside_the_folder(pack, tmp_path):
    names = ["../a.py", "b/../../b.py", "..\\c.py", str(tmp_path / "d.py"), "e/" * 60 + "e.py", "f" * 300]
    files, left_out = unpacked(tmp_path, pack(dict.fromkeys([*names, "src\\right.py"], RIGHT)))
    assert files == {"src/right.py"} and len(left_out) == len(names)


def test_links_are_left_out(tmp_path):
    link = zipfile.ZipInfo("up")
    link.external_attr = (stat.S_IFLNK | 0o777) << 16
    for name, archive in {"zip": zipped({link: "..", "up/a": b""}), "tar": tarred({"up": "..", "up/a": b""})}.items():
        files, left_out = unpacked(tmp_path / name, archive)
        assert files == {"up/a"} and "link" in left_out["up"]


def test_a_second_file_of_one_name_is_listed(tmp_path):
    files, left_out = unpacked(tmp_path, zipped({"a.py": RIGHT, "./a.py": b"", "a.py/b.py": b""}))
    assert files == {"a.py"} and {*left_out} == {"a.py", "a.py/b.py"}


@pytest.mark.parametrize("encoding", ["cp437", "utf-8"])
def test_names_are_read_also_without_the_flag_for_utf_8(encoding, tmp_path):
    name = "Zoë Müller.py".encode(encoding)
    archive = zipped({"x" * len(name): RIGHT}).replace(b"x" * len(name), name)
    assert unpacked(tmp_path, archive) == ({"Zoë Müller.py"}, {})


@pytest.mark.parametrize("pack", [zipped, tarred])
def test_on_windows_a_forbidden_character_is_replaced_and_overwrites_nothing(pack, tmp_path, monkeypatch):
    monkeypatch.setattr("crdtviz.homework.archives.ON_WINDOWS", True)
    names = ["ana?.py", "ana*.py", 'ben/"final" 10:30.py', "C:/cleo.py"]
    files, left_out = unpacked(tmp_path, pack(dict.fromkeys(names, RIGHT)))
    assert files == {"ana_.py", "ben/_final_ 10_30.py", "C_/cleo.py"} and [*left_out] == ["ana_.py"]


UNUSABLE = {
    "too large": (zipped({"a": bytes(600_000), "b": bytes(600_000)}), "1 MB"),
    "too large a tar": (tarred({"a": bytes(1_000_001)}), "1 MB"),
    "too many files": (zipped({f"{number}.py": b"" for number in range(11)}), "10 files"),
    "encrypted": (with_password(zipped({"a.py": RIGHT})), "password"),
    "bzip2": (zipped({"a.py": RIGHT}, zipfile.ZIP_BZIP2), "compressed"),
    "changed": (zipped({"a.py": RIGHT}, zipfile.ZIP_STORED).replace(b"MySet", b"MyBag"), "damaged"),
    "cut off": (tarred({"a.py": RIGHT})[:150], "damaged"),
    "empty": (b"", "damaged"),
    "rar": (b"Rar!\x1a\x07\x00", "unpack"),
}


@pytest.mark.parametrize("case", UNUSABLE)
def test_an_archive_that_cannot_be_used_says_why(case, tmp_path):
    archive, said = UNUSABLE[case]
    with pytest.raises(ScheduleError, match=said):
        unpacked(tmp_path, archive)
    assert sum(path.stat().st_size for path in tmp_path.glob("outer/to/*")) <= 1_000_000


def test_an_environment_does_not_count_towards_the_limit(tmp_path):
    archive = zipped({"a.py": RIGHT, "venv/lib/site-packages/numpy/core.so": bytes(2_000_000)})
    files, left_out = unpacked(tmp_path, archive)
    assert files == {"a.py"} and [*left_out] == ["venv/lib/site-packages"]


def copied(tmp_path, archive):
    return Files([Upload(lay_out(tmp_path, {"a.zip": archive}) / "a.zip", "a.zip", "a.zip")], tmp_path / "files")


def test_archives_inside_each_other_have_an_end(tmp_path):
    archive = zipped({"a.py": RIGHT})
    for _ in range(10):
        archive = zipped({"a.py": RIGHT, "a.zip": archive})
    files = copied(tmp_path, archive)
    assert len(files.places) == 3 and [*files.unreadable] == ["a.zip/a.zip/a.zip/a.zip"]


def test_the_archives_of_a_student_share_one_limit(tmp_path, monkeypatch):
    monkeypatch.setattr("crdtviz.homework.files.MEGABYTES", 1)
    half = zipped({"data": bytes(600_000)})
    files = copied(tmp_path, zipped({"1.zip": half, "2.zip": half}))
    assert [*files.places.values()] == ["a.zip/1.zip/data"] and says(files.unreadable["a.zip/2.zip"], "1 MB")

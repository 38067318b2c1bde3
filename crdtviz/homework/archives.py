"""Unpack zip and tar archives that anybody may have made: within limits, without links, and only into one folder."""

import lzma
import os
import re
import stat
import sys
import tarfile
import zipfile
import zlib
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from pathlib import Path, PurePosixPath
from typing import Literal, NamedTuple

from ..base.errors import ScheduleError

ARCHIVE = re.compile(r"\.(zip|tar|tgz|tar\.(gz|bz2|xz)|7z|rar)$", re.IGNORECASE)  # the last two only to say so
DEPTH = 3  # archives inside each other
LEVELS = 50  # folders inside each other
TOOL_FOLDERS = {".git", "__MACOSX", "__pycache__", "node_modules", "site-packages"}  # they can be larger than the limit
BY_A_TOOL = "it is hidden, or was made by a tool"
ENCRYPTED, UTF_8 = 0x1, 0x800  # flags of a file in a zip archive
DAMAGE = zipfile.BadZipFile, tarfile.TarError, zlib.error, lzma.LZMAError, EOFError, NotImplementedError, ValueError
BY_HAND = "unpack it by hand"
ON_WINDOWS = sys.platform == "win32"


@dataclass
class Allowance:
    """How much some archives may hold together, and how much of that is taken."""

    megabytes: int
    files: int
    bytes_taken: int = 0
    files_taken: int = 0

    def take(self, size: int) -> None:
        """Count a file of `size` bytes. Raises ScheduleError if there is no room for it."""
        if self.bytes_taken + size > self.megabytes * 10**6 or self.files_taken == self.files:
            limit = f"{self.megabytes:,} MB or {self.files:,} files"
            raise ScheduleError(f"it goes over the limit of {limit}; unpack by hand what is needed")
        self.bytes_taken += size
        self.files_taken += 1


class Member(NamedTuple):
    """Something in an archive. `extract` writes it into a folder, and never writes more than `size` bytes."""

    name: str
    kind: Literal["file", "folder", "link"]
    size: int
    extract: Callable[[Path], object]


def is_archive(path: Path) -> bool:
    """Return whether a path is a file with the name of an archive."""
    return bool(ARCHIVE.search(path.name)) and path.is_file()


def unpack(archive: Path, to: Path, allowance: Allowance) -> dict[str, str]:
    """Unpack an archive into an empty folder. Return what was left out, as {name: reason}.

    Raises ScheduleError, with the cause and the remedy, if the archive cannot be used.
    """
    left_out = {}
    try:
        for member in members(archive):
            path = PurePosixPath(member.name)
            tool_folders = [folder for folder in (path, *path.parents) if folder.name in TOOL_FOLDERS]
            if tool_folders:
                left_out[str(tool_folders[-1])] = BY_A_TOOL
                continue
            allowance.take(member.size)
            if reason := _extract(member, to):
                left_out[str(path)] = reason
    except ScheduleError:
        raise
    except DAMAGE:
        raise ScheduleError(f"it is damaged, or neither a zip nor a tar archive; get it again, or {BY_HAND}") from None
    except OSError as error:
        raise ScheduleError(f"it cannot be unpacked ({error.strerror or error}); {BY_HAND}") from None
    return left_out


def _extract(member: Member, to: Path) -> str:
    """Write a member of an archive into a folder. Return why that was not done, or ""."""
    path = PurePosixPath(member.name)
    if path.is_absolute() or ".." in path.parts:
        return "its name leads out of the archive"
    if len(path.parts) > LEVELS:
        return f"it is inside more than {LEVELS} folders"
    if os.path.exists(to / path):
        if member.kind == "folder":
            return ""
        return "something else in the archive has the same name"
    try:
        if member.kind == "link":
            (to / path).parent.mkdir(parents=True, exist_ok=True)  # a student with only a link still gets a row
            return "it is a link or a device in an archive"
        member.extract(to)
    except OSError as error:
        if error.filename is None:  # the disk is full, for example
            raise
        return f"its name cannot be used ({error.strerror})"
    return ""


def members(archive: Path) -> Iterator[Member]:
    """Yield what is in an archive. Its content says of which kind it is, because people rename archives."""
    if tarfile.is_tarfile(archive):  # first, because a tar archive with a zip archive at its end passes for both
        return tar_members(archive)
    return zip_members(archive)


def tar_members(archive: Path) -> Iterator[Member]:
    """Yield what is in a tar archive."""
    with tarfile.open(archive) as opened:
        for info in opened:
            info.name = _usable_name(info.name)
            extract = partial(opened.extract, info, set_attrs=False)
            if info.isfile():
                yield Member(info.name, "file", info.size, extract)
            else:
                yield Member(info.name, "folder" if info.isdir() else "link", 0, extract)


def zip_members(archive: Path) -> Iterator[Member]:
    """Yield what is in a zip archive."""
    with zipfile.ZipFile(archive) as opened:
        for info in opened.infolist():
            if info.flag_bits & ENCRYPTED:
                raise ScheduleError(f"it needs a password; {BY_HAND}")
            # with the other methods, Python would fill the memory before it notices that a size is untrue
            if info.compress_type not in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED):
                raise ScheduleError(f"it is compressed in an unusual way; {BY_HAND}")
            info.filename = _usable_name(zip_name(info))
            extract = partial(opened.extract, info)
            if stat.S_ISLNK(info.external_attr >> 16):
                yield Member(info.filename, "link", 0, extract)
            else:
                yield Member(info.filename, "folder" if info.is_dir() else "file", info.file_size, extract)


def _usable_name(name: str) -> str:
    """Return the name under which a member of an archive can be written on this system."""
    name = name.replace("\\", "/")  # some programs on Windows write backslashes
    if ON_WINDOWS:
        return re.sub('["*:<>?|]', "_", name)
    return name


def zip_name(info: zipfile.ZipInfo) -> str:
    """Return the name of a file in a zip archive. Without a flag it is in code page 437, but macOS writes UTF-8."""
    if not info.flag_bits & UTF_8:
        with suppress(UnicodeError):
            return info.filename.encode("cp437").decode("utf-8")
    return info.filename

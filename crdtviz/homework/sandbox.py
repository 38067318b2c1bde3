"""Keep a student's code away from the teacher's files, environment and TCP connections, with Linux's Landlock.

docs/marking.md says what this does not cover.
"""

from __future__ import annotations

import os
import sys
import sysconfig
import zoneinfo
from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple

from py_landlock import AccessFs, Landlock, LandlockError, get_abi_version

from ..base.errors import ScheduleError

PACKAGE = Path(__file__).resolve().parents[1]
OLDEST_LANDLOCK = 4  # of Linux 6.7; older ones let a program use TCP, and the oldest let it truncate any file
# Not all of /usr or sys.prefix: the submissions may be in /usr/src, or in the folder of a virtual environment.
LIBRARIES = "/lib", "/lib64", "/usr/lib", "/usr/lib64", "/usr/local/lib"
READABLE_FILES = "/etc/ld.so.cache", "/etc/mime.types", "/dev/urandom"
REMEDY = "in a container or a separate account, or for your own program, add --no-sandbox"
MISSING = f"this computer has no sandbox for students' programs, which needs Linux 6.7 or newer with Landlock; {REMEDY}"


class Sandbox(NamedTuple):
    """What the process that tests a submission gets of this computer.

    readable: the folders that it can read, apart from its own.
    environment: its variables.
    """

    readable: list[str]
    environment: dict[str, str]


def prepare() -> Sandbox:
    """Return the sandbox for this installation of Python. Raises ScheduleError if the computer has none."""
    try:
        version = get_abi_version()
    except LandlockError:
        raise ScheduleError(MISSING) from None
    if version < OLDEST_LANDLOCK:
        raise ScheduleError(MISSING)
    python = [sysconfig.get_path("stdlib"), os.path.join(sys.base_prefix, "lib")]  # conda has its C libraries there
    # Only folders with installed packages: the path may also have the teacher's own folders, and the whole clone.
    packages = [os.path.abspath(folder) for folder in sys.path if any(Path(folder).glob("*.dist-info"))]
    environment = {
        "PYTHONPATH": os.pathsep.join([str(PACKAGE.parent), *packages]),
        "PYTHONNOUSERSITE": "1",  # the home folder is the student's, and Python would run code in it before `enter`
    }
    return Sandbox([*python, *packages, str(PACKAGE), *LIBRARIES, *zoneinfo.TZPATH], environment)


def enter(readable: Iterable[str], own: Iterable[Path]) -> None:
    """Restrict this process and its children for good: they can write only in the `own` folders, and start no program.

    Call it before a second thread starts, because existing threads are not restricted.
    """
    rules = Landlock()
    rules.allow_read(*filter(os.path.isdir, readable))
    rules.add_path_rule(*filter(os.path.exists, READABLE_FILES), access=AccessFs.READ_FILE)
    rules.add_path_rule(os.devnull, access=AccessFs.READ_FILE | AccessFs.WRITE_FILE)
    rules.allow_read_write(*own)
    rules.add_path_rule(*own, access=AccessFs.REFER)  # to move a file from one folder to another
    rules.apply()

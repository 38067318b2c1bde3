"""Keep a student's code away from the teacher's files, environment and TCP connections, with Linux's Landlock.

docs/marking.md says what this does not cover.
"""

import os
import sys
import sysconfig
import zoneinfo
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

from py_landlock import AccessFs, Landlock, LandlockError, get_abi_version

from ..base.errors import ScheduleError

PACKAGE = Path(__file__).resolve().parents[1]
OLDEST_LANDLOCK = 4  # of Linux 6.7; older ones let a program use TCP, and the oldest let it truncate any file
# Not all of /usr or sys.prefix: the submissions may be in /usr/src, or in the folder of a virtual environment.
LIBRARIES = "/lib", "/lib64", "/usr/lib", "/usr/lib64", "/usr/local/lib"
READABLE_FILES = "/etc/ld.so.cache", "/etc/mime.types", "/dev/urandom"
REMEDY = "add --no-sandbox if you are in a container or a separate account, or if the program is your own"


class Sandbox(NamedTuple):
    """The sandbox for this installation of Python.

    packages: the folders in which packages are installed.
    """

    packages: list[str]

    def environment(self, home: Path) -> dict[str, str]:
        """Return the variables for a process that is going to `enter` the sandbox."""
        return {
            "HOME": str(home),
            "TMPDIR": str(home),
            "USER": "student",  # for `getpass`, which cannot read the list of accounts
            "PYTHONPATH": os.pathsep.join([str(PACKAGE.parent), *self.packages]),
            "PYTHONNOUSERSITE": "1",  # students can write into `home`, and Python would run that code before `enter`
        }


def prepare() -> Sandbox:
    """Return the sandbox. Raises ScheduleError if the computer has none."""
    try:
        version = get_abi_version()
    except LandlockError:
        version = None
    if version is None or version < OLDEST_LANDLOCK:
        raise ScheduleError(f"this computer has no sandbox, which needs Linux 6.7 or newer with Landlock; {REMEDY}")
    packages = []
    for folder in sys.path:  # it may also have the teacher's own folders, and the whole clone
        if any(Path(folder).glob("*.dist-info")):
            packages.append(os.path.abspath(folder))
    return Sandbox(packages)


def enter(packages: Sequence[str], own: Sequence[Path]) -> None:
    """Restrict this process and its children permanently. They can write only in `own`, and cannot start a program.

    Call it before a second thread starts, because existing threads are not restricted. Raises OSError if a folder
    cannot be read afterwards.
    """
    standard_library = sysconfig.get_path("stdlib")
    c_libraries = os.path.join(sys.base_prefix, "lib")  # those of conda
    readable = [standard_library, c_libraries, *LIBRARIES, *zoneinfo.TZPATH, *packages, str(PACKAGE)]
    rules = Landlock()
    rules.allow_read(*filter(os.path.isdir, readable))
    rules.add_path_rule(*filter(os.path.exists, READABLE_FILES), access=AccessFs.READ_FILE)
    rules.add_path_rule(os.devnull, access=AccessFs.READ_FILE | AccessFs.WRITE_FILE)
    rules.allow_read_write(*own)
    rules.add_path_rule(*own, access=AccessFs.REFER)  # to move a file from one folder to another
    rules.apply()
    for folder in [standard_library, str(PACKAGE), *packages, *map(str, own)]:
        os.listdir(folder)  # on some file systems, the rules allow nothing

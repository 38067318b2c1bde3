"""Keep a student's code away from the teacher's files, environment and connections, with Linux's Landlock.

docs/marking.md says what this does not cover.
"""

import os
import sys
import sysconfig
import zoneinfo
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

from py_landlock import (
    AccessFs,
    LandlockError,
    PathBeneathAttr,
    RulesetAttr,
    abi,
    add_rule,
    create_ruleset,
    get_abi_version,
    restrict_self,
)
from py_landlock.prctl import set_no_new_privs

from ..base.errors import ScheduleError

PACKAGE = Path(__file__).resolve().parents[1]
OLDEST_LANDLOCK = 4  # of Linux 6.7; older ones let a program use TCP, and the oldest let it truncate any file
# Not all of /usr or sys.prefix: the submissions may be in /usr/src, or in the folder of a virtual environment.
LIBRARIES = "/lib", "/lib64", "/usr/lib", "/usr/lib64", "/usr/local/lib"
READABLE_FILES = "/etc/ld.so.cache", "/etc/mime.types", "/dev/urandom"
_READ = AccessFs.READ_FILE | AccessFs.READ_DIR
_WRITE = AccessFs.WRITE_FILE | AccessFs.TRUNCATE | AccessFs.REMOVE_FILE | AccessFs.REMOVE_DIR
_MAKE = AccessFs.MAKE_REG | AccessFs.MAKE_DIR | AccessFs.MAKE_SYM | AccessFs.REFER  # the last is for moving a file
# py-landlock has no names for these rights, and its class Landlock cannot restrict them.
_UNIX_SOCKETS = 1 << 16  # on files, since version 9 of Landlock
_UDP = 1 << 2 | 1 << 3  # on the network, since version 10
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
    rules = [(folder, _READ) for folder in readable if os.path.isdir(folder)]
    rules += [(file, AccessFs.READ_FILE) for file in READABLE_FILES if os.path.exists(file)]
    rules.append((os.devnull, AccessFs.READ_FILE | AccessFs.WRITE_FILE))
    rules += [(str(folder), _READ | _WRITE | _MAKE) for folder in own]
    _allow_only(rules)
    for folder in [standard_library, str(PACKAGE), *packages, *map(str, own)]:
        os.listdir(folder)  # on some file systems, the rules allow nothing


def _allow_only(rules: Sequence[tuple[str, AccessFs]]) -> None:
    """Forbid all that this kernel can forbid, except some access to some paths."""
    version = get_abi_version()
    forbidden = RulesetAttr(
        handled_access_fs=abi.get_supported_fs(version),
        handled_access_net=abi.get_supported_net(version),
        scoped=abi.get_supported_scope(version),
    )
    if version >= 9:
        forbidden.handled_access_fs |= _UNIX_SOCKETS
    if version >= 10:
        forbidden.handled_access_net |= _UDP
    ruleset = create_ruleset(forbidden)
    for path, access in rules:
        opened = os.open(path, os.O_PATH)
        add_rule(ruleset, PathBeneathAttr(access, opened))
        os.close(opened)
    set_no_new_privs()
    restrict_self(ruleset, None)
    os.close(ruleset)

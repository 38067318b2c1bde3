"""The command line.

`options` defines the commands and their flags, `commands` carries them out, and `entry` turns the result into output
and an exit status. `terminal` shows progress and errors, and `lab` opens the lessons.
"""

import sys

from ..compat.importer import restore_names
from .entry import main

__all__ = ["main"]

restore_names(sys.modules[__name__])

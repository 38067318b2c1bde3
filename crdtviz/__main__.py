"""Run the command line: `python -m crdtviz`. Ctrl+C ends it without a traceback, even while it loads."""

import os
import sys
from signal import SIGINT, default_int_handler, signal


def leave(*_: object) -> None:
    """Exit on Ctrl+C while the package is still loading."""
    os.write(2, b"crdtviz: stopped\n")
    os._exit(130)


signal(SIGINT, leave)

from .cli.entry import main  # noqa: E402

signal(SIGINT, default_int_handler)
if __name__ == "__main__":
    sys.exit(main())

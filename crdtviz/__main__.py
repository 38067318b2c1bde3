"""Run the command line: `python -m crdtviz`. Ctrl+C ends it without a traceback, even while it loads."""

import os
import sys
from importlib.util import find_spec
from signal import SIGINT, default_int_handler, signal


def leave(*_: object) -> None:
    """Exit on Ctrl+C while the package is still loading."""
    os.write(2, b"crdtviz: stopped\n")
    os._exit(130)


signal(SIGINT, leave)

if not find_spec("jinja2"):  # after `pip install --no-deps`
    print("crdtviz: all commands need Jinja2, which is missing; run `pip install jinja2`", file=sys.stderr)
    sys.exit(2)

from .cli.entry import main  # noqa: E402

signal(SIGINT, default_int_handler)
if __name__ == "__main__":
    sys.exit(main())

"""The command `python -m tools.install`: repair the environment, and then install."""

import sys
from pathlib import Path

from . import main
from .repair import repair

if __name__ == "__main__":
    try:
        repair()
        sys.exit(main(Path(sys.argv[1]), sys.argv[2:]))
    except KeyboardInterrupt:
        print("\nThe installation was interrupted: run make again to finish it.", file=sys.stderr)
        sys.exit(130)

"""Run one command, and turn its result or its error into output and an exit status.

Exit status: 0; 1 if `check` finds a mistake; 2 for invalid input or a missing package, with one line on stderr, or one
for each bad event; 130 after Ctrl+C.
"""

import argparse
import sys

from ..base.errors import ScheduleError
from ..base.words import plain_spaces, printable
from ..search.stopping import Tally
from ..user_code.guard import guarded
from ..user_code.tracebacks import describe
from .commands import when
from .lab import join_values, open_lab
from .options import parser
from .terminal import complain, drop_output


def print_answer(answer: str, options: argparse.Namespace) -> None:
    """Print the output of a command. The spaces in JSON and in Python code stay as they are."""
    is_code = getattr(options, "json", False) or getattr(options, "as_test", False)
    if not is_code:
        answer = plain_spaces(answer)
    print("\n".join(map(printable, answer.split("\n"))), flush=True)


def main(arguments: list[str] | None = None) -> int:
    """Run one command and return its exit status."""
    for stream in (sys.stdout, sys.stderr):
        if hasattr(stream, "reconfigure"):
            stream.reconfigure(encoding="utf-8", errors="backslashreplace")
    options = argparse.Namespace(tally=Tally())  # a command that searches records there how far it has come
    try:
        words = sys.argv[1:] if arguments is None else [*arguments]
        if words[:1] == ["lab"]:
            words = join_values(words)
        _, more = parser().parse_known_args(words, options)
        if options.act is open_lab:
            open_lab(options.folder, more)
            return 0
        if more:
            raise ScheduleError(f"unrecognized arguments: {' '.join(more)} (see python -m crdtviz --help)")
        options.terminal = sys.stderr  # a class cannot write to it, but the progress of a hunt is shown there
        result = guarded(options.act, options, quiet=True)
        if result.failed:  # the user's class raised an error
            return complain(f"{describe(result.error)}, {when(result)}")
        answer, status = result.value
        if answer and sys.stdout is not None:
            print_answer(answer, options)
        return int(status)
    except BrokenPipeError:
        drop_output()  # the reading program has ended
        return 2
    except ScheduleError as error:
        for problem in error.problems:
            complain(problem)
        return 2
    except ModuleNotFoundError as error:
        return complain(f"{error}; install crdtviz again without --no-deps, which adds the missing packages")
    except OSError as error:
        if error.filename is None:
            drop_output()  # the output itself failed, for example on a full disk
        return complain(f"{error.strerror or error}: {error.filename}" if error.filename else str(error))
    except KeyboardInterrupt as error:
        known = str(options.tally)
        return complain("; ".join(filter(None, ["stopped", known, str(error)])), 130)

"""What differs where Python runs in a browser (Pyodide): a time limit, and libraries that are loaded only when needed.

No other thread can watch the time there. Every few steps of the interpreter, Pyodide reads a buffer, to which another
thread would write a signal. Here this buffer is an object that reads the clock. So nothing runs more slowly, and the
signal arrives as it does elsewhere.
"""

import signal
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

# 2 is SIGINT: after `seconds`, and then every half second, because one can get lost, as in a __del__.
# Until then, the signals of an enclosing time limit are passed on.
BUFFER = """(seconds, outer) => {
  let next = performance.now() + 1000 * seconds;
  return {
    late: false,
    get 0() {
      const now = performance.now();
      if (now < next) return outer ? outer[0] : 0;
      next = now + 500;
      this.late = true;
      return 2;
    },
    set 0(taken) {},
  };
}"""
buffers: list[Any] = []  # of nested time limits


@contextmanager
def interrupted(
    seconds: float,
    error: type[BaseException],
    *,
    when: Callable[[], bool],
) -> Iterator[None]:
    """Raise `error` in code that runs longer than `seconds`. One call into C, as in `sum(count())`, is not stopped."""
    from pyodide.code import run_js
    from pyodide_js import setInterruptBuffer

    done = False
    outer = buffers[-1] if buffers else None
    buffer = run_js(BUFFER)(seconds, outer)
    before = signal.getsignal(signal.SIGINT)

    def stop(*signalled: Any) -> None:
        if done:
            return
        if buffer.late:
            if when():
                raise error
        elif callable(before):
            before(*signalled)

    signal.signal(signal.SIGINT, stop)
    buffers.append(buffer)
    setInterruptBuffer(buffer)
    try:
        yield
        done = True
    finally:
        done = True
        buffers.pop()
        setInterruptBuffer(outer)
        signal.signal(signal.SIGINT, before)


class NotLoaded(ImportError):
    """Raised for a library that the browser has not loaded. A notebook shows only the message, without a traceback."""

    def _render_traceback_(self) -> list[str]:
        return [str(self)]


@contextmanager
def loading(libraries: str, line: str) -> Iterator[None]:
    """Explain why an import of a library fails in a browser, which loads it for cells with an import like `line`."""
    try:
        yield
    except ModuleNotFoundError:
        if sys.platform != "emscripten":
            raise
        where = "from cdn.jsdelivr.net, unless your network blocks that address"
        raise NotLoaded(f"This needs {libraries}. A cell with the line `{line}` loads it {where}.") from None

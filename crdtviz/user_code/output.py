"""Capture what code prints or displays, in any thread."""

import builtins
import sys
import threading
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, redirect_stderr, redirect_stdout
from io import BytesIO, TextIOWrapper
from typing import Any


class Bytes(BytesIO):
    """Bytes that can still be read after a user's code has closed its output."""

    def close(self) -> None:
        pass


class Output(TextIOWrapper):
    """Captured output. Like a real stream, and unlike a StringIO, it has a `buffer` and can be reconfigured."""

    def __init__(self) -> None:
        self.written = Bytes()
        super().__init__(self.written, "utf-8", "backslashreplace", newline="", write_through=True)

    def getvalue(self) -> str:
        return self.written.getvalue().decode(errors="replace")


buffers: dict[threading.Thread, Output] = {}  # where the output of each thread goes while it is captured
redirections = ExitStack()  # what has to be undone when no thread captures any more
buffers_lock = threading.RLock()


def current_buffer() -> Output | None:
    """Return where the output of this thread goes. The main thread also captures threads that its code starts."""
    return buffers.get(threading.current_thread()) or buffers.get(threading.main_thread())


class ThreadStream:
    """A stream that writes to the buffer of the current thread or, if it has none, to the real stream."""

    def __init__(self, stream: Any) -> None:
        self.stream = stream

    def __getattr__(self, name: str) -> Any:
        return getattr(current_buffer() or self.stream, name)


def redirect_terminal() -> None:
    """Replace the output streams, `input` and a notebook's `display`, until `redirections` is closed."""
    real_input = builtins.input

    def redirected_input(*prompt: object) -> str:
        if current_buffer():
            raise EOFError("input() cannot be answered here")
        return real_input(*prompt)

    redirections.enter_context(redirect_stdout(ThreadStream(sys.stdout)))
    redirections.enter_context(redirect_stderr(ThreadStream(sys.stderr)))
    redirections.callback(setattr, builtins, "input", real_input)
    builtins.input = redirected_input
    ipython = sys.modules.get("IPython")
    shell = ipython.get_ipython() if ipython else None
    if publisher := getattr(shell, "display_pub", None):
        _redirect_display(publisher)


def _redirect_display(publisher: Any) -> None:
    """Let `display` print its text. An output that can be updated, such as the progress of a search, is still shown."""
    real_publish = publisher.publish

    def publish(data: dict, *arguments: Any, **options: Any) -> None:
        if current_buffer() and not options.get("transient"):
            print(data.get("text/plain", ""))
        else:
            real_publish(data, *arguments, **options)

    redirections.callback(setattr, publisher, "publish", real_publish)
    publisher.publish = publish


@contextmanager
def captured() -> Iterator[Output]:
    """Capture what code prints, and make `input` raise EOFError. A cell that runs in another thread is not affected."""
    thread = threading.current_thread()
    with buffers_lock:
        if not buffers:
            redirect_terminal()
        outer = buffers.get(thread)
        buffers[thread] = Output()
    try:
        yield buffers[thread]
    finally:
        with buffers_lock:
            del buffers[thread]
            if outer:
                buffers[thread] = outer
            if not buffers:
                redirections.close()

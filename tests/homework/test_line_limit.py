"""The limit on the lines of a method counts what the method does, so that marks are the same on every Python."""

import sys
from importlib import import_module

import pytest

from crdtviz.homework.line_limit import LINES, EndlessLoop, Guard


@pytest.fixture
def guard(tmp_path, monkeypatch):
    """A guard that leaves this process as it is, and a module `large` whose import runs too many lines."""
    monkeypatch.delattr("os.fork", raising=False)
    monkeypatch.setattr("resource.setrlimit", lambda *_: None)
    (tmp_path / "large.py").write_text(f"for number in range({LINES}):\n    pass\n", encoding="utf-8")
    monkeypatch.syspath_prepend(tmp_path)
    guard = Guard(tmp_path, {})
    with guard.running, guard.trace:
        yield guard
    guard.count_lines(False)
    sys.modules.pop("large", None)


def test_an_import_in_a_method_is_no_endless_loop(guard):
    def view():
        return __import__("large").number

    assert guard.limited("view", view)() == LINES - 1


@pytest.mark.parametrize("module", ["large", "no_such_package"])
def test_a_loop_after_an_import_is_still_ended(guard, module):
    def loop():
        for _ in range(LINES):
            pass

    def view():
        try:
            import_module(module)
        except ImportError:
            pass
        loop()

    with pytest.raises(EndlessLoop):
        guard.limited("view", view)()


def test_describing_a_failed_import_is_not_counted(guard, monkeypatch):
    def describe(error):  # on Python 3.15, this searches all modules for a similar name
        for _ in range(LINES):
            pass
        return error.name

    monkeypatch.setattr("crdtviz.homework.line_limit.describe", describe)
    with pytest.raises(ModuleNotFoundError):
        guard.limited("view", lambda: import_module("no_such_package"))()
    assert guard.needed == "no_such_package"

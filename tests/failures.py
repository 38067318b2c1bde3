"""End a run with one line for each failed test, because a short excerpt of the log may be all that somebody sees."""

from collections import defaultdict
from collections.abc import Generator
from typing import Any

import pytest

MOST_LINES = 35  # the last 40 lines also have a heading, pytest's summary and a line from make
LONGEST_REASON = 400  # characters


@pytest.hookimpl(wrapper=True, tryfirst=True)  # so that it comes after pytest's own summaries
def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> Generator[None]:
    yield
    failed = terminalreporter.getreports("failed") + terminalreporter.getreports("error")
    failed = [report for report in failed if ".ipynb::" not in report.nodeid]  # nbval_plugin.py explains those
    if not failed:
        return
    terminalreporter.section("what failed, and why")
    for line in _lines(sorted(failed, key=lambda report: report.nodeid)):
        terminalreporter.write_line(line)


def _lines(failed: list[Any]) -> list[str]:
    """Return a line for each failure. If there are too many, those of a test, or even of a file, share a line."""
    if len(failed) <= MOST_LINES:
        return [f"{report.nodeid}: {_reason(report)}" for report in failed]
    groups = _grouped(failed, until="[")
    if len(groups) > MOST_LINES:
        groups = _grouped(failed, until="::")
    return [f"{name} ({len(reports)} failed): {_reason(reports[0])}" for name, reports in groups.items()]


def _grouped(failed: list[Any], until: str) -> dict[str, list[Any]]:
    """Group reports by the part of their names before a separator."""
    groups = defaultdict(list)
    for report in failed:
        name, _, _ = report.nodeid.partition(until)
        groups[name].append(report)
    return groups


def _reason(report: Any) -> str:
    """Return the beginning and the end of an error's message. That of another program often has its result last."""
    crash = getattr(report.longrepr, "reprcrash", None)  # a file that cannot be imported has none
    message = crash.message if crash else report.longreprtext
    reason = " ".join(message.split())
    if len(reason) <= LONGEST_REASON:
        return reason
    half = LONGEST_REASON // 2
    return f"{reason[:half]} … {reason[-half:]}"

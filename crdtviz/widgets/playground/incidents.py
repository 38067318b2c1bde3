"""Describe public bug reports: what users noticed, what happened, and a link to the report."""

from collections.abc import Container

from markupsafe import Markup

from ...records.bug_reports import Report, links, reports


def symptom(report: Report) -> str:
    """Return what users noticed: the first sentence of a report."""
    return report.what_happened.partition(". ")[0]


def about(report: Report) -> Markup:
    """Return what happened, with a link to the report, and why the answer here is another one."""
    link = Markup('<a href="{1}">{0}</a>').format(*links(report.source)[0])
    near = "" if report.fit == "exact" else " (The schedule here is similar, not the same.)"
    return Markup("{} {}{}{}").format(report.what_happened, link, near, report.differs and f" {report.differs}")


def choices(families: Container[str]) -> list[tuple[str, Report]]:
    """List the reports about some data types as (symptom, report), for a menu."""
    return [(symptom(report), report) for report in reports() if report.family in families]

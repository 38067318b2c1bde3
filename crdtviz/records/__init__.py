"""Published test cases and public bug reports as package data, and the answers of a version to the cases.

A *record* holds the boundary cases (fixtures) of one family in five variants, each with the expected answer and the
answer of each published version. The records come from the Failure Map, and are licensed under CC0-1.0. They describe
small teaching models, not a production library.

`cases` reads the records and answers them, `arguments` checks a case of your own, and `bug_reports` reads reports.json.
`failed_tests` puts a case and its answers into words, and `table` shows them for several versions.
"""

from .bug_reports import reports
from .cases import answers, fixtures, solve

__all__ = ["answers", "fixtures", "reports", "solve"]
# For earlier programs that use `import *`. compat/table.py supplies these names.
__all__ += ["Fixture", "GITHUB", "LATE", "RECORDS", "Report", "SOLVES", "Trace", "answer", "check_arguments"]
__all__ += ["describe", "find", "links", "pick", "project", "purged", "read", "union", "views"]

"""The result of marking a class, and the row that it becomes in the table."""

from dataclasses import dataclass, field
from pathlib import Path

Views = list[dict[str, list]]  # after 0, 1, … events, by replica


@dataclass
class Example:
    """A schedule that goes wrong, as the feedback page shows it."""

    requirements: list[str]  # the names of those that fail with these steps
    replicas: list[str]
    steps: str  # to run it again
    player: str
    words: list[str]  # what happens in each step
    summary: str
    error: str
    printed: str


@dataclass
class Result:
    """All that the process with a student's code reports."""

    points: dict[str, int] = field(default_factory=dict)  # by the name of the requirement
    remarks: list[str] = field(default_factory=list)
    doubts: list[str] = field(default_factory=list)  # why the teacher should check the points
    examples: list[Example] = field(default_factory=list)
    views: dict[str, list[Views]] = field(default_factory=dict)  # in each case of a requirement, if all were right
    unmarked: str = ""  # why the class has no points
    slow: bool = False  # whether the reason is a time limit
    empty: bool = False  # whether the class is still the outline
    class_name: str = ""
    defined_at: str = ""
    other_classes: list[str] = field(default_factory=list)  # each with its place
    sources: list[str] = field(default_factory=list)  # the files with the class and its bases
    imported: list[str] = field(default_factory=list)

    @property
    def total(self) -> int:
        return sum(self.points.values())


@dataclass
class Row:
    """A result, with what only the teacher's process may say about it."""

    result: Result
    file: str  # its path in the download
    own_name: str  # the name that the student gave that file
    upload: Path
    unused: dict[str, str]  # the files that played no part, as {path in the download: reason}
    page: str = ""
    name: str = ""
    id: str = ""


def not_marked(reason: str) -> Result:
    """Return the result for a submission that could not be tested."""
    return Result(remarks=[f"Not marked: {reason}"], unmarked=reason)


def too_slow(what: str) -> Result:
    """Return the result for a submission whose tests, or search, did not end in time."""
    result = not_marked(f"{what} took too long; the option --seconds raises the limit")
    result.slow = True
    return result

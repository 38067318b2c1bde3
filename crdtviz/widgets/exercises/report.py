"""The result of an exercise as a page: a card with the verdict, then the counterexample, the hints and the tests."""

from collections.abc import Sequence
from dataclasses import dataclass, field

from markupsafe import Markup

from ...base.words import isolate
from ...pictures.player.pages import marked_up, render
from ...records.failed_tests import FailedTest
from .hints import folded

# The titles of the folded texts
TRIED = "What was tried"
CONSEQUENCE = "More about this counterexample"


def prose(text: str) -> Markup:
    """Return text as HTML, with its `code` and its line breaks."""
    return marked_up(isolate(str(text))).replace("\n", Markup("<br>"))


@dataclass
class Report:
    """All that a learner is told about an answer, in the order of the page. Empty parts are left out."""

    solved: bool = False
    unfinished: bool = False  # the search ended early, and nothing is known to be wrong
    reason: str = ""  # one sentence
    remarks: list[str] = field(default_factory=list)  # also on the card
    printed: Sequence[str] = ()  # a sentence, then the code's output
    missed: str = ""  # that the tests do not find the mistake
    lead: str = ""  # introduces the steps
    label: str = ""  # replaces the lead above the player of a counterexample, without repeating the reason
    player: str = ""  # as HTML
    steps: Sequence[str] = ()  # the same as text; a page lists them if there is no player
    notes: list[str] = field(default_factory=list)
    hints: Sequence[str] = ()
    tests: str = ""  # how many fail
    failed: Sequence[FailedTest] = ()
    more: dict[str, str] = field(default_factory=dict)  # folded texts, by their titles

    @property
    def title(self) -> str:
        """The verdict."""
        if self.unfinished:
            return "Not finished"
        return "✓ Solved" if self.solved else "✗ Not yet"

    def __str__(self) -> str:
        steps = [f"{k}. {step}" for k, step in enumerate(self.steps, 1)]
        lines = [f"{self.title}. {self.reason}", *self.remarks, *self.printed, self.missed, self.lead]
        lines += [*steps, *self.notes, self.tests]
        lines += [*map(str, self.failed), *self.more.values()]
        return "\n".join(filter(None, lines))

    def html(self) -> Markup:
        """Return the report as HTML, with its style."""
        hints = folded(self.hints)
        page = render("report.html", ["page", "report"], report=self, hints=hints, prose=prose)
        return Markup(page)


class Checked:
    """An answer that has been checked. A notebook shows its `report`, with the `mark` of its exercise."""

    report: Report
    mark = Markup("")

    @property
    def solved(self) -> bool:
        """Whether all tests and searches passed."""
        return self.report.solved

    @property
    def reason(self) -> str:
        """Why the exercise is solved or not, in one sentence."""
        return str(self.report.reason)

    def __repr__(self) -> str:
        return f"{self.report.title}. {self.reason}"

    def _repr_mimebundle_(self, **_: object) -> dict[str, str]:
        page = self.report.html() + self.mark
        forms: dict[str, str] = {"text/html": page, "text/plain": str(self.report)}
        for form, text in forms.items():
            # A rule can return half of a surrogate pair, which UTF-8 cannot encode.
            forms[form] = text.encode(errors="backslashreplace").decode()
        return forms

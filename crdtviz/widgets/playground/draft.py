"""The one value that a playground holds. Its controls show this value, and undo goes back to an earlier one."""

from collections.abc import Sequence
from typing import Any, NamedTuple

from ...runs.merge_notation import with_arrows, without_arrows
from ...schedules.events import Event
from ...schedules.parsing.formats import split_words
from ...types import Family, find
from .edits import read, translate


class Draft(NamedTuple):
    """A schedule that somebody is working on. What they typed stays as it is, also while it is invalid."""

    kind: str  # the data type
    names: str  # "Who takes part", as typed
    replicas: Sequence[str]  # the names that can be renamed: those in `names`, and former ones that are still in use
    story: str = ""  # the schedule, as typed
    report: Any = ""  # the public report that it is from
    offered: tuple[str, ...] = ()  # items that the user typed, for the buttons on the phones
    translation: tuple[str, str] = ("", "")  # the schedule before and after the data type was changed

    @property
    def family(self) -> Family:
        """The description of the data type."""
        return find(self.kind)

    @property
    def text(self) -> str:
        """The schedule, with `merge ana ben` where the box shows `ana -> ben`."""
        return without_arrows(self.story)

    @property
    def original(self) -> str:
        """The schedule as the user last changed it. A translation to another data type may have left out its times."""
        before, after = self.translation
        return before if self.text == after else self.text

    def among(self, kinds: Sequence[str], default: str) -> Draft:
        """Return the draft for a playground that offers `kinds`. If it lacks this one, translate to the `default`."""
        if self.kind in kinds:
            return self._replace(report="")
        family = find(default)
        text = translate(self.original, family)
        story = with_arrows(text, family)
        translation = self.original, text
        return self._replace(kind=default, report="", story=story, translation=translation)

    def listed(self) -> list[str]:
        """Return the `names`, which are separated by commas or, if there are none, by spaces."""
        separators = "," if "," in self.names else " \t\r\n"
        replicas = split_words(self.names, "who takes part", separators)
        return [name.strip() for name in replicas if name.strip()]

    def read(self) -> tuple[list[Event], tuple[str, ...]]:
        """Return the events and the replicas that were typed. Raises ScheduleError if they are invalid."""
        return read(self.text, self.listed(), self.family)

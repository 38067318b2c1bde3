"""Judge what the replicas of a text show. More than one order can be right, so the fixed version cannot decide that.

The conditions follow the weak list specification of Attiya and others ("Specification and complexity of collaborative
text editing", PODC 2016): a local edit does what was asked; a replica shows exactly the letters that it has received,
except those whose delete it has received; equal updates give equal text; and no two letters are seen in both orders.

Only the screens are known, so a letter is recognized by its character. If one was typed more than once, its order is
not tested, and its number only within the bounds that follow from the updates. Most schedules of the search use each
character only once.

If two letters are seen in both orders, the later screen counts as wrong, although the fault can be in the earlier one.
"Should be" names a text that agrees with the earlier screens, and prefers that of the fixed version. If they had x
before y, y before z and z before x, no text agrees with all three, and the one that is named only has the right
letters.

Positions refer to the text of the class that is judged, but a schedule must also be possible in the fixed version. If
the judged text is the shorter one, an insert beyond its end appends, and a delete there does nothing.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from typing import NamedTuple

from ..base.messages import Message
from ..base.words import visible
from ..schedules.events import Event


class Screen(NamedTuple):
    """The text that a replica showed after a step."""

    text: str
    replica: str
    step: int


class Mistake(NamedTuple):
    """A wrong text: one that would be right, and what went wrong in which step."""

    right: str
    cause: str
    step: int


class TextJudge:
    """A judge that follows one run. After each step, it has the `mistakes` of the replicas whose text is wrong."""

    def __init__(self) -> None:
        self.mistakes: dict[str, Mistake] = {}
        self.now: dict[str, tuple[frozenset, str]] = {}  # the updates and the text of each replica
        self.screens = {frozenset[tuple](): Screen("", "", 0)}  # the first right one for each set of updates
        self.inserts: dict[tuple, str] = {}  # the letter of each update
        self.deletes: dict[tuple, str] = {}
        self.earlier: dict[str, frozenset] = {}  # for each letter that was typed once, those that were seen before it

    def copy(self) -> TextJudge:
        """Return a judge that can follow another continuation of the run."""
        other = TextJudge()
        for name, table in vars(self).items():
            setattr(other, name, table.copy())
        return other

    def key(self) -> frozenset:
        """Return all that later verdicts depend on, besides the replicas."""
        return frozenset((updates, screen.text) for updates, screen in self.screens.items())

    def follow(
        self,
        step: int,
        event: Event,
        received: Mapping[str, frozenset],
        views: Mapping[str, list],
        fixed: Mapping[str, list],
    ) -> None:
        """Judge the views after a step, given the updates that each replica has then. At the start, `event` is ().

        fixed: views of the fixed version. If one of them would be right in place of a wrong text, the mistake names it.
        """
        for name, view in views.items():
            text, updates = "".join(view), received[name]
            updates_before, text_before = self.now.get(name, (frozenset(), ""))
            if (updates, text) == (updates_before, text_before):
                continue
            self.now[name] = updates, text
            asked = text
            if updates != updates_before and event[0] in ("insert", "delete"):
                (update,) = updates - updates_before
                asked = self.edit(update, event, text_before)
            right, cause = self.correct(name, asked, updates)
            if text != asked:
                cause = f"{name}'s own edit does not do what was asked"
            elif cause and name in fixed:
                preferred = "".join(fixed[name])
                if self.is_certainly_right(preferred, updates):
                    right = preferred
            self.record(Screen(text, name, step), updates, right, cause)

    def edit(self, update: tuple, event: Event, text: str) -> str:
        """Note which letter an edit inserts or deletes, and return the text that it should give."""
        position: int = event[2]
        if event[0] == "delete":
            self.deletes[update] = text[position : position + 1]
            return text[:position] + text[position + 1 :]
        letter: str = event[3]
        if letter not in self.inserts.values():
            self.earlier[letter] = frozenset()
        elif letter in self.earlier:
            del self.earlier[letter]
        self.inserts[update] = letter
        return text[:position] + letter + text[position:]

    def record(self, screen: Screen, updates: frozenset, right: str, cause: str) -> None:
        """Note a mistake or, for a right text, the order of its letters."""
        before = self.mistakes.pop(screen.replica, None)
        if screen.text != right:
            since = before.step if before and before.cause == cause else screen.step
            self.mistakes[screen.replica] = Mistake(right, cause, since)
        elif updates not in self.screens:
            self.screens[updates] = screen
            letters = [letter for letter in right if letter in self.earlier]
            for place, letter in enumerate(letters):
                self.earlier[letter] = self.earlier[letter].union(letters[:place])

    def is_certainly_right(self, text: str, updates: frozenset) -> bool:
        """Return whether a replica with some updates may show a text, and the order of all its letters is tested."""
        _, cause = self.correct("", text, updates)
        return not cause and self.earlier.keys() >= set(text)

    def correct(self, name: str, text: str, updates: frozenset) -> tuple[str, str]:
        """Return a right text for some updates, and what is wrong with `text`. If it is right, return it and ""."""
        first = self.screens.get(updates)
        if first and first.text == text:
            return text, ""
        complete, cause = self.with_right_letters(name, text, updates)
        ordered = self.in_order(complete)
        if not cause and ordered != text:
            cause = self.reversal(name, text, ordered)
        if first:
            same = f"{first.replica} in step {first.step}"
            return first.text, cause or f"{name} has the same updates as {same}, but a different text"
        return ordered, cause

    def with_right_letters(self, name: str, text: str, updates: frozenset) -> tuple[str, str]:
        """Remove extra letters from a text and append missing ones. Return it with a sentence about one, or ""."""
        inserted = Counter(self.inserts[update] for update in self.inserts.keys() & updates)
        deleted = Counter(self.deletes[update] for update in self.deletes.keys() & updates)
        most = inserted - Counter(set(deleted))  # concurrent deletes can mean the same letter
        shown = Counter(text)
        extra = sorted((shown - most).elements())
        missing = sorted((inserted - deleted - shown).elements())
        for letter in extra:
            text = text.replace(letter, "", 1)
        text += "".join(missing)
        if not missing and not extra:
            return text, ""
        letter = visible((missing or extra)[0])
        if missing:
            return text, f"{name} lacks the letter {letter}, although no delete of it has arrived"
        if extra[0] in deleted:
            return text, f"{name} shows the letter {letter}, although its delete has arrived"
        return text, f"{name} shows the letter {letter} more often than it has received it"

    def in_order(self, text: str) -> str:
        """Return a text with its letters in an order that agrees with the earlier screens, if there is one."""
        rest = [letter for letter in text if letter in self.earlier]
        ordered = []
        for letter in text:
            if letter in self.earlier:
                free = (one for one in rest if self.earlier[one].isdisjoint(rest))
                letter = next(free, rest[-1])
                rest.remove(letter)
            ordered.append(letter)
        return "".join(ordered)

    def reversal(self, name: str, text: str, ordered: str) -> str:
        """Name two letters of a text that an earlier screen had in the other order, given the text `in_order`."""
        left = next(letter for letter, other in zip(text, ordered) if letter != other)
        _, _, rest = text.partition(left)
        right = next(letter for letter in rest if letter in self.earlier[left] and letter in self.earlier)
        screens = self.screens.values()
        other = next(screen for screen in screens if left in screen.text.partition(right)[2])
        left, right = visible(left), visible(right)
        then = f"{other.replica} had {right} before {left} in step {other.step}"
        return Message(f"{name} has {left} before {right}, but {then}", "both-orders")

"""Right and wrong answers to problem 2(a) of lesson 04, and a brute-force test that shares no code with its check."""

from copy import deepcopy
from itertools import combinations, product
from uuid import uuid4

from crdtviz.models import Delta, DeltaFixed
from tests.meaning import History
from tests.notebooks.designs import NumberedRemoves


class ExtraDots(DeltaFixed):
    """The usual remove, whose delta has some more dots in its cloud."""

    def rem(self, element):
        removed = {(replica, counter) for name, replica, counter in self.dots if name == element}
        return self.delta(Delta(self.me, cloud=removed | self.extra(element, removed)))

    def next_dot(self, name):
        return name, self.vector.get(name, 0) + 1


def marks(dots):
    """Return a further dot for each of some dots, which says that it was removed."""
    return {(f"{author}-removed", counter) for author, counter in dots}


# Right


class SecondCounter(ExtraDots):
    def extra(self, element, removed):
        return {self.next_dot(f"{self.me}-rem")}


class CounterForEachNote(ExtraDots):
    def extra(self, element, removed):
        return {self.next_dot(f"{self.me}-{element}")}


class MarksEachDot(ExtraDots):
    def extra(self, element, removed):
        return marks(removed)


class RandomDot(ExtraDots):
    def extra(self, element, removed):
        return {(uuid4().hex, 1)}


class StoresZeros(NumberedRemoves):
    def rem(self, element):
        self.vector.setdefault("nobody", 0)
        return super().rem(element)


class MarksEachDotWithItsName(ExtraDots):
    def extra(self, element, removed):
        return {(f"{self.me} removed {author}", counter) for author, counter in removed}


class MarksTheLastDotWithItsName(ExtraDots):
    """A replica removes a dot only once, so no other remove has this mark."""

    def extra(self, element, removed):
        author, counter = max(removed)
        return {(f"{self.me} removed {author}", counter)}


class NamesAllItsDots(ExtraDots):
    def extra(self, element, removed):
        return {(str(sorted(removed)), 1)}


class MarksFarAheadUnderAnotherName(ExtraDots):
    def extra(self, element, removed):
        return {(f"{author}-removed", counter + 1000) for author, counter in removed}


class SkipsOwnDots(ExtraDots):
    """Takes the first of its own numbers that is far ahead of the removed dots, and that it has not used."""

    def extra(self, element, removed):
        number = max(counter for _author, counter in removed) + 1000
        while self.claims(self.me, number):
            number += 1
        return {(self.me, number)}


# Wrong


class MarksTheNote(ExtraDots):
    def extra(self, element, removed):
        return {(f"removed {element}", 1)}


class ForgetsTheAuthor(ExtraDots):
    def extra(self, element, removed):
        return {(f"{self.me}-rem", counter) for _author, counter in removed}


class SharedCounter(ExtraDots):
    def extra(self, element, removed):
        return {self.next_dot("rem")}


class TakesTheDotOfTheAuthor(ExtraDots):
    def extra(self, element, removed):
        return {self.next_dot(author) for author, _counter in removed}


class NumbersOnlyForOwnNotes(ExtraDots):
    def extra(self, element, removed):
        return {self.next_dot(author) for author, _counter in removed if author == self.me}


class MarksOnlyTheLastDot(ExtraDots):
    def extra(self, element, removed):
        return marks([max(removed)])


class NumbersAfterTheLastAdd(ExtraDots):
    def extra(self, element, removed):
        return {(f"{self.me}-rem", self.vector.get(self.me, 0) + 1)}


class RepeatsEarlierRemoves(ExtraDots):
    def extra(self, element, removed):
        seen = {(name, counter) for name in self.vector for counter in range(1, self.vector[name] + 1)}
        live = {(author, counter) for _note, author, counter in self.dots}
        return (seen - live) | {self.next_dot(self.me)}


class RaisesOwnEntry(DeltaFixed):
    def rem(self, element):
        change = super().rem(element)
        self.vector[self.me] = self.vector.get(self.me, 0) + 1
        return change


class CountsTwiceAtHome(NumberedRemoves):
    def rem(self, element):
        change = super().rem(element)
        self.vector[self.me] += 1
        return change


class SendsAVector(DeltaFixed):
    def rem(self, element):
        change = super().rem(element)
        change.vector = {self.me: self.vector.get(self.me, 0) + 1}
        return self.delta(change)


class SendsItsState(NumberedRemoves):
    def rem(self, element):
        super().rem(element)
        return self


class RemovesOnlyAtHome(DeltaFixed):
    def rem(self, element):
        self.dots = {entry for entry in self.dots if entry[0] != element}
        return self.delta(Delta(self.me, cloud={(self.me, self.vector.get(self.me, 0) + 1)}))


class CountsInANewField(ExtraDots):
    def extra(self, element, removed):
        self.removes = getattr(self, "removes", 0) + 1
        return {(f"{self.me}-rem", self.removes)}


class MarksHowManyDots(ExtraDots):
    def extra(self, element, removed):
        return {(f"{self.me} removed", len(removed))}


# Wrong, but only if a note is added three times


class MarksTheLastTwoDots(ExtraDots):
    def extra(self, element, removed):
        return marks(sorted(removed)[-2:])


class MarksTheFirstTwoDots(ExtraDots):
    def extra(self, element, removed):
        return marks(sorted(removed)[:2])


class MarksTheOuterDots(ExtraDots):
    def extra(self, element, removed):
        return marks([min(removed), max(removed)])


class MarksEachAuthorsOuterDots(ExtraDots):
    def extra(self, element, removed):
        outer = []
        for name in {author for author, _counter in removed}:
            dots = [dot for dot in removed if dot[0] == name]
            outer += [min(dots), max(dots)]
        return marks(outer)


class NumbersOnlySmallRemoves(ExtraDots):
    def extra(self, element, removed):
        return {self.next_dot(self.me)} if len(removed) < 3 else set()


class SendsOnlyTwoDots(NumberedRemoves):
    def rem(self, element):
        change = super().rem(element)
        if len(change.cloud) > 3:
            change.cloud.remove(min(change.cloud))
        return change


class CountsALargeRemoveTwiceAtHome(NumberedRemoves):
    def rem(self, element):
        change = super().rem(element)
        if len(change.cloud) > 3:
            self.vector[self.me] += 1
        return change


# Wrong, but only after many adds


class MarksFarAhead(ExtraDots):
    def extra(self, element, removed):
        return {(author, counter + 1000) for author, counter in removed}


class MarksMultiples(ExtraDots):
    def extra(self, element, removed):
        return {(author, counter * 100) for author, counter in removed}


class MarksOthersDotsFarAhead(ExtraDots):
    def extra(self, element, removed):
        own = {dot for dot in removed if dot[0] == self.me}
        return marks(own) | {(author, counter + 50) for author, counter in removed - own}


class MarksOwnDotsFarAhead(ExtraDots):
    """Unlike SkipsOwnDots, it does not look whether an add has that number."""

    def extra(self, element, removed):
        own = {dot for dot in removed if dot[0] == self.me}
        return marks(removed - own) | {(author, counter + 50) for author, counter in own}


RIGHT = [
    NumberedRemoves,
    SecondCounter,
    CounterForEachNote,
    MarksEachDot,
    RandomDot,
    StoresZeros,
    MarksEachDotWithItsName,
    MarksTheLastDotWithItsName,
    NamesAllItsDots,
    MarksFarAheadUnderAnotherName,
    SkipsOwnDots,
]
WRONG = [
    MarksTheNote,
    ForgetsTheAuthor,
    SharedCounter,
    TakesTheDotOfTheAuthor,
    NumbersOnlyForOwnNotes,
    MarksOnlyTheLastDot,
    NumbersAfterTheLastAdd,
    RepeatsEarlierRemoves,
    RaisesOwnEntry,
    CountsTwiceAtHome,
    SendsAVector,
    SendsItsState,
    RemovesOnlyAtHome,
    CountsInANewField,
    MarksHowManyDots,
    MarksTheLastTwoDots,
    MarksTheFirstTwoDots,
    MarksTheOuterDots,
    MarksEachAuthorsOuterDots,
    NumbersOnlySmallRemoves,
    SendsOnlyTwoDots,
    CountsALargeRemoveTwiceAtHome,
]
WRONG_IN_LONG_RUNS = [MarksFarAhead, MarksMultiples, MarksOthersDotsFarAhead, MarksOwnDotsFarAhead]


# The brute-force test


def meets_the_requirements(design):
    """Try every history of four updates of two notes, and of five updates of one note.

    Each update is made by one of two replicas, which can first receive any of the earlier deltas. After each update,
    a new replica receives each subset of the deltas. What it should show follows from the history.
    """
    start = _Run(design).then("ana", frozenset(), "add", "pills")  # any other start differs only in its names
    if not _all_continuations_are_right(start, 3, ["pills", "food"]):
        return False
    return _all_continuations_are_right(start, 4, ["pills"])


def loses_a_note_in_a_long_run(design):
    """Let Ana add pills and then many other notes. She, or Ben who has only the pills, then removes the pills."""
    notes = [f"note {number}" for number in range(1010)]
    for name in "ana", "ben":
        replicas = {"ana": design("ana"), "ben": design("ben")}
        ana = replicas["ana"]
        replicas["ben"].merge(ana.add("pills"))
        for note in notes:
            ana.add(note)
        ana.merge(replicas[name].rem("pills"))
        if ana.view() != sorted(notes):
            return True
    return False


def _all_continuations_are_right(run, updates, notes):
    if not run.is_right():
        return False
    if updates == 0:
        return True
    for name, kind, note in product(["ana", "ben"], ["add", "rem"], notes):
        known = run.history.known[name]
        for arriving in _subsets(set(range(len(run.deltas))) - known):
            if kind == "rem" and note not in run.right_view(known | arriving):
                continue
            if not _all_continuations_are_right(run.then(name, arriving, kind, note), updates - 1, notes):
                return False
    return True


class _Run:
    """Two replicas of a design, and their updates so far. As in a History, updates are numbered from 0."""

    def __init__(self, design):
        self.design = design
        self.replicas = {"ana": design("ana"), "ben": design("ben")}
        self.deltas = []
        self.history = History("causal_context", ["ana", "ben", "cleo"])

    def then(self, name, arriving, kind, note):
        """Return the run after a replica has received some deltas, and made an update."""
        later = deepcopy(self)
        replica = later.replicas[name]
        for number in sorted(arriving):
            replica.merge(self.deltas[number])
        delta = getattr(replica, kind)(note)
        later.deltas.append(deepcopy(delta))
        later.history.known[name] |= arriving
        later.history.do((kind, name, note))
        return later

    def right_view(self, known):
        self.history.known["cleo"] = known
        return self.history.view("cleo")

    def is_right(self):
        views = {}
        for known in _subsets(range(len(self.deltas))):
            observer = self.observer(known)
            if observer.view() != self.right_view(known):
                return False
            if views.setdefault(_seen_dots(observer), observer.view()) != observer.view():
                return False
        for name, replica in self.replicas.items():
            observer = self.observer(self.history.known[name])
            if vars(replica).keys() != {"me", "dots", "vector", "cloud"}:
                return False
            if replica.view() != observer.view() or _seen_dots(replica) != _seen_dots(observer):
                return False
        return True

    def observer(self, known):
        replica = self.design("cleo")
        for number in sorted(known):
            replica.merge(self.deltas[number])
        return replica


def _subsets(numbers):
    for size in range(len(numbers) + 1):
        for chosen in combinations(sorted(numbers), size):
            yield frozenset(chosen)


def _seen_dots(replica):
    dots = set(replica.cloud)
    for name, highest in replica.vector.items():
        dots |= {(name, counter) for counter in range(1, highest + 1)}
    return frozenset(dots)

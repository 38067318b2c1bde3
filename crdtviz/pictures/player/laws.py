"""The four laws as a picture: for each law, two routes that should end in the same box.

laws.html contains the routes for several ways to merge a shopping list; laws.css shows those of the chosen one.
"""

from collections.abc import Callable
from typing import NamedTuple

from ...types.notation import Field, item
from .pages import CellOutput, render

State = list[Field]  # the items of a list, in alphabetical order; a removed one may stay, struck through
MILK, EGGS, TEA = [item("milk")], [item("eggs")], [item("tea")]
REMOVED_MILK = [item("milk", removed=True)]


def union(mine: State, theirs: State) -> State:
    """Keep every item once. If either side knows that it was removed, it stays removed."""
    fields = mine + theirs
    removed = {field.text for field in fields if field.has("removed")}
    return sorted({item(field.text, removed=field.text in removed) for field in fields})


def replace(mine: State, theirs: State) -> State:
    """Take the other list."""
    return theirs


def longer(mine: State, theirs: State) -> State:
    """Keep the longer list, or the union if they have the same length."""
    if len(mine) == len(theirs):
        return union(mine, theirs)
    return max(mine, theirs, key=len)


def both(mine: State, theirs: State) -> State:
    """Keep all entries of both lists, in alphabetical order."""
    return sorted(mine + theirs)


class Design(NamedTuple):
    """A shopping list: how it merges, and what is left of a list with milk after the milk is removed."""

    label: str
    description: str
    merge: Callable[[State, State], State]
    after_remove: State = REMOVED_MILK


DESIGNS = [
    Design("combine", "A merge keeps every item once. A removed item is remembered, and stays removed.", union),
    Design("replace", "A merge replaces the list with the other one.", replace),
    Design(
        "keep the longer",
        "A merge keeps the longer list, and combines two lists of the same length. "
        "Updates go up only because a removed item is remembered, and still counts towards the length.",
        longer,
    ),
    Design("keep duplicates", "A merge keeps all entries of both lists, even if they repeat, and sorts them.", both),
    Design("forget removes", "A merge keeps every item once. A removed item leaves no trace.", union, []),
]


class Step(NamedTuple):
    """An arrow of a route: what happens, the state that is merged (or None), and the box that it leads to."""

    text: str
    merged: State | None
    result: State


class Route(NamedTuple):
    """The state of a replica, and the steps that follow."""

    owner: str
    start: State
    steps: list[Step]


class Law(NamedTuple):
    """A law with its two routes."""

    name: str
    formula: str
    routes: tuple[Route, Route]

    @property
    def holds(self) -> bool:
        """Whether both routes end in the same state."""
        first, second = self.routes
        return first.steps[-1].result == second.steps[-1].result


def laws(design: Design) -> list[Law]:
    """Return the routes of each law. Ana has milk, Ben has eggs, and Cleo has tea."""

    def merges(text: str, mine: State, theirs: State) -> Step:
        return Step(text, theirs, design.merge(mine, theirs))

    ana_gets_eggs = merges("Ana merges", MILK, EGGS)
    ben_gets_milk = merges("Ben merges", EGGS, MILK)
    commutative = Route("Ana", MILK, [ana_gets_eggs]), Route("Ben", EGGS, [ben_gets_milk])

    ana_gets_tea = merges("Ana merges", ana_gets_eggs.result, TEA)
    ben_gets_tea = merges("Ben merges", EGGS, TEA)
    ana_gets_both = Step("Ana merges Ben's list into her", MILK, design.merge(MILK, ben_gets_tea.result))
    associative = Route("Ana", MILK, [ana_gets_eggs, ana_gets_tea]), Route("Ben", EGGS, [ben_gets_tea, ana_gets_both])

    ana_waits = Step("Ana does nothing", None, MILK)
    ana_gets_own_state = merges("Ana merges her own", MILK, MILK)
    idempotent = Route("Ana", MILK, [ana_gets_own_state]), Route("Ana", MILK, [ana_waits])

    ana_removes = Step("Ana removes milk", None, design.after_remove)
    ana_gets_old_state = merges("Ana merges her old", ana_removes.result, MILK)
    upwards = Route("Ana", MILK, [ana_removes, ana_gets_old_state]), Route("Ana", MILK, [ana_removes])
    return [
        Law("Commutative", "a ⊔ b = b ⊔ a", commutative),
        Law("Associative", "(a ⊔ b) ⊔ c = a ⊔ (b ⊔ c)", associative),
        Law("Idempotent", "a ⊔ a = a", idempotent),
        Law("Updates go up", "new ⊔ old = new", upwards),
    ]


class Laws(CellOutput):
    """A page that draws each of the four laws as two routes. The reader chooses how a shopping list is merged.

    It needs no kernel: `Laws()`.
    """

    def __init__(self) -> None:
        self.designs = [(design, laws(design)) for design in DESIGNS]

    def __str__(self) -> str:
        lines = []
        for design, its_laws in self.designs:
            verdicts = [f"{law.name}: {'yes' if law.holds else 'no'}." for law in its_laws]
            lines.append(" ".join([design.description, *verdicts]))
        return "\n".join(lines)

    def html(self) -> str:
        """Return the picture as HTML, with its style, for use in any page."""
        return render("laws.html", ["page", "choices", "laws"], designs=self.designs)

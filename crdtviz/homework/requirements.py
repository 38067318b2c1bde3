"""The requirements that homework earns points for. They are listed in requirements.toml."""

import tomllib
from collections.abc import Iterator, Sequence
from functools import cache
from itertools import permutations
from pathlib import Path
from typing import NamedTuple

from ..schedules.events import replica_arguments
from ..schedules.reading import read_schedule
from ..types import find, without_network
from ..user_code.guard import Case

HUNT = "hunt"  # the requirement that the search tests
NAMES = "ana", "ben", "eva"  # of the replicas


class Requirement(NamedTuple):
    """What a class has to do to earn some points. requirements.toml explains the fields."""

    name: str
    points: int
    says: str
    schedules: Sequence[Case] = ()
    source: bool = False
    storage: bool = False

    def cases(self) -> Iterator[Case]:
        """Yield each schedule with every exchange of its replicas' names."""
        for schedule, replicas in self.schedules:
            for exchanged in permutations(replicas):
                names = dict(zip(replicas, exchanged))
                events = [tuple(names.get(part, part) for part in event) for event in schedule]
                yield Case(events, replicas)


@cache
def requirements(family: str) -> list[Requirement]:
    """Return the requirements for a data type. The last one is that of the search."""
    grammar = find(family).events
    lists = tomllib.loads(Path(__file__).with_suffix(".toml").read_text(encoding="utf-8"))
    with_semantics = without_network(family)
    data_type, _, _ = with_semantics.partition(":")
    usual = lists.get(data_type, {})  # a data type that somebody has added may have no list
    listed = []
    for name, fields in lists.get(with_semantics, usual).items():
        cases = []
        for text in fields.pop("schedules"):
            schedule, _ = read_schedule(text, NAMES, grammar)
            replicas = {replica for _, replica in replica_arguments(schedule, grammar)}
            cases.append(Case(schedule, sorted(replicas)))
        listed.append(Requirement(name, schedules=cases, **fields))
    rest = 100 - sum(requirement.points for requirement in listed)
    return [*listed, Requirement(HUNT, rest, "No mistake is found, by these schedules or by `crdtviz hunt`")]

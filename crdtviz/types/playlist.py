"""A project for students: a playlist that guests of a party choose together, with another rule for each year.

Here is only what each rule means. It is written as a program that remembers every step, which a solution must not do.
"""

import json
from collections import Counter
from functools import lru_cache
from typing import Any

from ..schedules.events import grammar
from .family import Family


class Playlist:
    """What a list should show, found from all that ever reached this phone.

    A step is (guest, number, kind, song, seen): `seen` says how many steps of each guest had reached the phone before.
    It is stored as JSON, because copies of a replica share strings, and a long run would otherwise fill the memory.
    """

    needed = 1  # how many guests have to want a song

    def __init__(self, me, members):
        self.me, self.steps = me, ()

    def add(self, song):
        self.note("add", song)

    def rem(self, song):
        self.note("rem", song)

    def note(self, kind, song):
        seen = {guest: number for guest, number, *_ in self.steps}  # sorted, so the last number stays
        number = seen.get(self.me, 0) + 1
        self.merged([(self.me, number, kind, song, json.dumps(seen))])

    def merge(self, source):
        self.merged(source.steps)

    def merged(self, steps):
        self.steps = tuple(sorted({*self.steps, *steps}))

    def view(self):
        # Of a guest's steps for a song, a later wish outlasts an earlier one, and a later removal cancels no less.
        wishes, removals = {}, {}
        for guest, number, kind, song, seen in self.steps:
            latest = wishes if kind == "add" else removals
            latest.setdefault(song, {})[guest] = guest, number, counts(seen)
        wanted = Counter()
        for song in wishes:
            against = removals.get(song, {}).values()
            for wish in wishes[song].values():
                wanted[song] += not any(self.cancels(removal, wish) for removal in against)
        return sorted(song for song in wanted if wanted[song] >= self.needed)


counts = lru_cache(maxsize=2000)(json.loads)  # every view reads them again


class OwnWish(Playlist):
    """A removal takes back only the wish of the guest who makes it.

    For example, Ana and Ben want a song, and Ana removes it. Then Ben's wish still counts.
    """

    def cancels(self, removal, wish):
        return removal[0] == wish[0] and removal[1] > wish[1]


class SeenWishes(Playlist):
    """A removal cancels all wishes that its phone knows.

    For example, Ana removes a song. Ben adds it again before his phone hears of that. Then his new wish counts.
    """

    def cancels(self, removal, wish):
        by, at, seen = removal
        return seen.get(wish[0], 0) >= wish[1]


class AllWishes(Playlist):
    """A removal cancels all wishes that were made without knowing of it.

    For example, Ana removes a song. Ben adds it again before his phone hears of that. Then his new wish does not count.
    After his phone has heard of it, he can add the song again.
    """

    def cancels(self, removal, wish):
        by, at, _ = removal
        return wish[2].get(by, 0) < at


class Forever(Playlist):
    """A removal cancels every wish, also later ones."""

    def cancels(self, removal, wish):
        return True


class Never(Playlist):
    """A removal does nothing."""

    def cancels(self, removal, wish):
        return False


def two(rule):
    """Return the rule for a list on which a song needs two guests."""
    return type(f"Two{rule.__name__}", (rule,), {"needed": 2, "__module__": __name__, "__doc__": rule.__doc__})


def task(rule: Any) -> str:
    """Return what the list should show, in words."""
    enough = "somebody wants it" if rule.needed == 1 else "at least two guests want it"
    wishes = "Each time a guest adds a song, this is a new wish."
    return f"A song is on the list if {enough}. {wishes} {' '.join(rule.__doc__.split())}"


TwoOwnWish, TwoSeenWishes, TwoAllWishes = map(two, (OwnWish, SeenWishes, AllWishes))
RULES = (OwnWish, TwoSeenWishes, AllWishes, TwoOwnWish, TwoAllWishes)


def stores(replica):
    """Yield the lines of a state in a merge graph."""
    for guest, _, kind, song, _ in replica.steps:
        yield f"{guest} {'added' if kind == 'add' else 'removed'} {song}"


FAMILY = Family(
    title="Playlist",
    events=grammar("add: replica, element; rem: replica, element; merge: source, destination"),
    rule="cancels",
    versions={"broken": Never, "attempt": Forever, "fixed": RULES[0]},
    law=lambda event, before, after: (),
    promises={str(number): rule for number, rule in enumerate(RULES, 1)},
    bounded=True,
    stores=stores,
)

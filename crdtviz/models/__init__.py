"""The data types, as plain Python classes. This folder needs no other code, so you can copy it and use it alone.

An object is one replica. Updates change it, `merge` reads another replica's state, and `view` returns what it shows:

>>> nora = OrFixed("nora")
>>> omar = OrFixed("omar")
>>> omar.add("lake")
>>> nora.merge(omar)
>>> nora.view()
['lake']
>>> nora
OrFixed(me='nora', count=0, live={('lake', ('omar', 1))}, buried=set())

Each data type has a file, with a class that lacks one method, its *rule*. Three subclasses add that method: a broken
version, an attempt to fix it, and the fixed version. Make your replicas from one of these, or from your own subclass.

    file              class         rule            versions
    lww_element_set   LwwSet        merge           LwwBroken, LwwAttempt, LwwFixed
    or_set            OrSet         tag             OrBroken, OrAttempt, OrFixed
    mv_register       MvRegister    seen            MvBroken, MvAttempt, MvFixed
    causal_context    DeltaSet      absorbs         DeltaBroken, DeltaAttempt, DeltaFixed
    tombstone_gc      TombstoneGc   acknowledgers   GcBroken, GcAttempt, GcFixed

    counter           Counter       count           CounterBroken, CounterAttempt, CounterFixed
    lww_map           LwwMap        order           MapBroken, MapAttempt, MapFixed
    text              Text          place           TextBroken, TextAttempt, TextFixed

Every class takes the name of the replica, `me`, and the names of all replicas, `members`. Only `TombstoneGc` needs
the members. `common` has what the data types share, and `variants` has versions with other semantics.

A replica is equal only to itself, so even `a == copy.deepcopy(a)` is false. Compare what two replicas show with
`a.view() == b.view()`, and what they store field by field, as in `a.live == b.live`. Views are sorted, so the elements
or values of a replica must be comparable with each other: `view` fails for a mix of strings and numbers.

These classes are simplified for teaching. Do not use them in production.
"""

from .causal_context import Delta, DeltaAttempt, DeltaBroken, DeltaFixed, DeltaSet
from .common import Printable, covers, joined
from .counter import Counter, CounterAttempt, CounterBroken, CounterFixed
from .lww_element_set import LwwAttempt, LwwBroken, LwwFixed, LwwSet
from .lww_map import LwwMap, MapAttempt, MapBroken, MapFixed
from .mv_register import MvAttempt, MvBroken, MvFixed, MvRegister
from .or_set import OrAttempt, OrBroken, OrFixed, OrSet
from .text import Text, TextAttempt, TextBroken, TextFixed
from .tombstone_gc import GcAttempt, GcBroken, GcFixed, TombstoneGc

__all__ = [
    "Counter",
    "CounterAttempt",
    "CounterBroken",
    "CounterFixed",
    "Delta",
    "DeltaAttempt",
    "DeltaBroken",
    "DeltaFixed",
    "DeltaSet",
    "GcAttempt",
    "GcBroken",
    "GcFixed",
    "LwwAttempt",
    "LwwBroken",
    "LwwFixed",
    "LwwMap",
    "LwwSet",
    "MapAttempt",
    "MapBroken",
    "MapFixed",
    "MvAttempt",
    "MvBroken",
    "MvFixed",
    "MvRegister",
    "OrAttempt",
    "OrBroken",
    "OrFixed",
    "OrSet",
    "Printable",
    "Text",
    "TextAttempt",
    "TextBroken",
    "TextFixed",
    "TombstoneGc",
    "covers",
    "joined",
]

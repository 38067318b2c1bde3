"""What the data types share: two functions for tables of numbers, such as version vectors, and printing."""

from reprlib import Repr, recursive_repr


def joined(*tables: dict) -> dict:
    """Return a table with every key of the given ones, each with its largest value.

    >>> joined({"ana": 2, "ben": 1}, {"ben": 3})
    {'ana': 2, 'ben': 3}
    """
    largest: dict = {}
    for table in tables:
        for key in table:
            if key not in largest or table[key] > largest[key]:
                largest[key] = table[key]
    return {key: largest[key] for key in sorted(largest)}


def covers(vector: dict, other: dict) -> bool:
    """Return whether a version vector is at least as high as another in every entry.

    >>> covers({"ana": 2, "ben": 1}, {"ana": 1})
    True
    """
    return all(vector.get(replica, 0) >= counter for replica, counter in other.items())


def fields_of(held: object) -> dict:
    """Return the attributes of an object by name, also those in `__slots__`."""
    state = object.__getstate__(held)
    attributes, slots = state if isinstance(state, tuple) else (state, {})
    return {**slots, **(attributes or {})}


class Printable:
    """An object that prints as the name of its class and its fields."""

    @recursive_repr()
    def __repr__(self) -> str:
        """Return the fields as text, with sets in order. Very long values are shortened."""
        fields = []
        for name, value in fields_of(self).items():
            text = _InOrder().repr(value)
            fields.append(f"{name}={text}")
        return f"{type(self).__name__}({', '.join(fields)})"


class _InOrder(Repr):
    """A replacement for `repr` that sorts sets, whose order would otherwise change from one run to the next."""

    def __init__(self) -> None:
        super().__init__()
        self.maxdict = self.maxlist = self.maxtuple = self.maxset = self.maxfrozenset = 300  # items
        self.maxstring = self.maxother = 300  # characters

    repr_defaultdict = repr_Entries = Repr.repr_dict  # `Repr` chooses a method by the name of the class

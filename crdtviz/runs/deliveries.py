"""Say which operations a step delivers to an operation-based class."""

from collections.abc import Mapping

from ..types import Family, name_of_type
from ..types.operations import Logged

NAMED = 10  # operations in a sentence


def arrivals(
    family: Family,
    source: Logged,
    destination: Logged,
    steps: Mapping[tuple, int],
) -> str:
    """Name the operations that are about to arrive, in their order: "step 1 again, then step 3".

    steps: the step that made each operation.
    """
    known = set(destination.log)
    names = []
    for key in destination.arriving(source):
        names.append(f"step {steps[key]} again" if key in known else f"step {steps[key]}")
        known.add(key)
    if len(names) > NAMED + 1:
        names[NAMED:] = [f"{len(names) - NAMED} more"]
    if names:
        return ", then ".join(names)
    if all(origin == destination.me for _, origin in source.log):
        return "none"
    return f"none is new, so the repeat is left out; {network_name(family, 'repeated')} delivers it"


def network_name(family: Family, network: str) -> str:
    """Return how users select a network for a data type: "counter:repeated"."""
    return name_of_type(family.on(network)) or f'FAMILY.on("{network}")'

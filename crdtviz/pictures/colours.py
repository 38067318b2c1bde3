"""The colours of replicas and of mistakes, in pages and in printed pictures."""

from collections.abc import Sequence
from itertools import cycle

REPLICAS = ("#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00", "#56b4e9")  # by Okabe and Ito
WRONG = "#8d231d"


def replica_colours(names: Sequence[str]) -> dict[str, str]:
    """Return the colour of each replica, which is the same in every picture."""
    return dict(zip(names, cycle(REPLICAS)))

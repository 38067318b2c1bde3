"""Run a schedule next to the fixed version, and judge the result.

`world` applies one event, `network` holds states that arrive late, and `possible` lists the events that can come next.
`trace` runs a whole schedule and finds the cause of a mistake, which `verdicts` puts into words. `laws` has the
properties that are tested, `storage` those that no screen shows, and `merge_laws` names the algebraic law that a run
violates. `clocks` gives replicas a wrong time, and `states` finds replicas that store the same. `calls` records how a
run called its rule.
"""

from .trace import Trace

__all__ = ["Trace"]

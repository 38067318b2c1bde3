"""Run a schedule next to the fixed version, and judge the result.

A `world` holds all replicas, a `network` steps it through events, and `possible` lists the events that can come next.
`run` does that for a version and the fixed one, and tests each step. A `trace` is a whole run, in which `causes` finds
out why a screen is wrong, for a text with `letter_order`. `diagnosis` decides for all pictures which steps are at
fault, and `verdicts` puts that into words. `laws` has the properties that are tested, `storage` those that no screen
shows, and `merge_laws` names the algebraic law that a run violates. `clocks` gives replicas a wrong time, and `states`
finds replicas that store the same. `calls` records how a run called its rule, and `deliveries` names the operations
that arrive in a step. `wording` writes a screen as text, and `arrows` a merge as `ana -> ben`. `prints` collects what a
user's code prints.
"""

"""Run a schedule next to the fixed version, and judge the result.

In reading order: a `world` holds all replicas, and a `network` steps it through events. `run` does that for a version
and the fixed one, and tests each step. A `trace` is a whole run, in which `causes` finds out why a screen is wrong.
`diagnosis` decides for all pictures which steps are at fault, and `verdicts` puts that into words.
"""

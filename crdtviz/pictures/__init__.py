"""Timelines and merge graphs. Nothing here needs a kernel.

`arguments` turns what a user passes into traces, and `recording` the calls of real replicas into steps. `timelines/`
and `graphs/` make the two pictures. `player/` shows them as a page to step through, and `figures` as figures.
"""

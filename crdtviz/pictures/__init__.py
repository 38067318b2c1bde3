"""Timelines and merge graphs. Nothing here needs a kernel.

`timeline` and `graphs/` decide what a picture shows. `player/` draws both as a page that steps through a schedule.
`figures` draws both with matplotlib, using `timeline_figure` and `canvas`. All use the same `colours`, and ask
`messages` when a message left and whether it got lost. `replicas` has the error for a replica in place of a schedule.
"""

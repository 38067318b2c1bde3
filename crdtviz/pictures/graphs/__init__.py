"""Merge graphs: a box for each different state of a run, drawn above the states that it includes.

In reading order: `model` finds the states and their order, `column` decides what a version shows after each step, and
`comparison` places all versions on one grid. `drawing` turns a version into shapes, and `labels` adds the words from
`captions`. Colours and line widths are in templates/plot.css and, for matplotlib, in primitives/painter.py.

networkx is imported only when it is needed, so that timelines and the commands also work without it.
"""

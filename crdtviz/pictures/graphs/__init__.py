"""Merge graphs: a box for each different state of a run, drawn above the states that it includes.

In reading order: `model` finds the states, their order and the steps between them, and `captions` describes them.
`column` decides which arrows and which fault a version shows after each step, and `boxes` what is in a box.
`comparison` puts all versions on one `grid`, whose rows (`levels`) and `layout` they share. `drawing` turns each into
`shapes`, step by step, and `labels` adds words where there is `space`. `sheet` puts the finished graphs on one page, or
only the step in `focus`. `svg` and `painter` (matplotlib) draw the same shapes, and `legend` explains the symbols.
`export` returns a graph for analysis.

networkx computes the order, the rows and the arrows that stay. It is imported only when one of them is needed, so that
timelines and the commands also work after an installation without dependencies.

Colours and line widths are set in `painter` and, for the SVG, in templates/plot.css.
"""

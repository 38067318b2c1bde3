"""Merge graphs: a box for each different state of a run, drawn above the states that it includes.

In reading order: `model` finds the states and the steps between them, `captions` describes them, `layout` places boxes
and arrows, and `drawing` turns them into `shapes`, step by step; `sheet` puts several versions on one page. `svg` and
`painter` (matplotlib) draw the same shapes, and `export` returns a networkx graph. Only the last two need a library.
Colours and line widths are set in `painter` and, for the SVG, in player/templates/graph.css.
"""

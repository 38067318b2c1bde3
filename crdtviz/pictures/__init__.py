"""Timelines and merge graphs. Nothing here needs a kernel.

`arguments` turns what a user passes into traces.
`timeline` and `graphs/` decide what a picture shows. `player/` draws both as a page that steps through a schedule.
`figures` draws both with matplotlib, using `timeline_figure`, `canvas`, `lettering` and `palette`. All use the same
`colours`, and ask `messages` when a message left and whether it got lost. `recording` turns the calls of real replicas
into steps, and `replicas` lets a picture tell a recording from a replica.

The timeline with states is made of the shapes of merge graphs. `timeline_states` decides what it shows, and
`timeline_sheet` lays it out. Where no notation fits, it and the player get their rows from `fields`.
`long_values` shortens their text, and `field_comparison` finds the fields in which versions differ.
"""

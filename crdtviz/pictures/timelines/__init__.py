"""Replica timelines: a lane for each replica, and a column for each event.

`content` decides what a column shows. `templates/` draws that in a player, and `plain_figure` as a sheet of shapes.
The timeline with states has a card for each changed replica; see `states_content` and `states_figure`.
"""

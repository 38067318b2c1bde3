"""Replica timelines: a lane for each replica, and a column for each event.

`timeline` decides what a column shows. `templates/` draws that in a player, and `figure` with matplotlib.
The timeline with states has a card for each changed replica: `states` has its content, and `sheet` its layout.
"""

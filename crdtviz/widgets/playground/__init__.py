"""The playground, in which users build or paste a schedule.

`playground` is the widget, `form` arranges its parts, and `draft` is the value that it holds. `edits` changes the text
of its schedule, `history` has undo and redo, and `fits` finds other data types for it. `evidence` gives the verdict on
a user's own class, and `incidents` describes the public bug reports in the menu.
"""

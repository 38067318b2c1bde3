"""The playground, in which users build or paste a schedule.

`playground` is the widget, and `draft` the value that it holds. `edits` changes the text of its schedule, `history` has
undo and redo, `fits` finds other data types for it, and `incidents` describes the public bug reports in its menu.
"""

"""The command line.

`options` defines the commands and their flags, `commands` carries them out, and `entry` turns the result into output
and an exit status. `terminal` shows progress and errors, and `lab` opens the lessons.
"""

from .entry import main

__all__ = ["main"]
# For earlier programs that use `import *`. compat/table.py supplies these names.
__all__ += ["Found", "KNOWN", "LAWS", "OWN", "Outcome", "Parser", "Player", "Progress", "SECONDS", "ScheduleError"]
__all__ += ["ScheduleWarning", "Trace", "as_json", "capitalized", "clocks", "complain", "count", "describe"]
__all__ += ["do_check", "do_draw", "do_hunt", "do_marks", "do_new", "do_run", "drop_output", "endless", "find"]
__all__ += ["first_schedule", "go_on", "hunt", "load", "mark_folder", "marks", "named", "named_replicas", "open_lab"]
__all__ += ["parse_clocks", "parser", "pick", "plot", "printable", "progress_bar", "progress_line", "read"]
__all__ += ["read_schedule", "short", "show_event", "table", "version_of", "write_adapter", "answers"]

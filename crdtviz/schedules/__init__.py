"""What an event is, and how schedules are read and written.

`events` has the form of an event; each data type lists its own in types/. `reading` checks a schedule, and `writing`
turns it into text or sentences. The rest parses what people and programs write: `formats` a whole text, `phrases` a
line or record, `tokens` its words, `dates` a time. `forms` and `tables` list the sentences and columns that are
understood. `amounts` turns a word or an amount into single steps, and `cells` reads the letters in a table. `doubts`
notices what may have been misread, and `spelling` misspelled names. `refusals` says what to write in place of a line
that cannot be read, with examples from `samples`. `clocks` reads the text of `--clocks`.
"""

from ..base.errors import ScheduleError
from .events import Event, grammar
from .reading import read_schedule
from .writing import show_schedule

__all__ = ["Event", "ScheduleError", "grammar", "read_schedule", "show_schedule"]

"""What an event is, and how schedules are read and written.

`events` has the form of an event; each data type lists its own in types/. `reading` checks a schedule with the help of
`parsing/`, and `writing` turns it into text or sentences.
"""

from ..base.errors import ScheduleError
from .events import Event, grammar
from .reading import read_schedule
from .writing import show_schedule

__all__ = ["Event", "ScheduleError", "grammar", "read_schedule", "show_schedule"]

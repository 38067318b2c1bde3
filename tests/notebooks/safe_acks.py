"""The design of problem 2(b) in lesson 05. It is not in designs.py, because importing it runs a cell of that lesson."""

from tests.notebooks.cells import Sources, variables
from tests.notebooks.designs import PassesAcksOn
from tests.notebooks.lessons import LESSONS

RejectsLate = variables(Sources(LESSONS[4])["remedy"])["RejectsLate"]


class SafeAcks(PassesAcksOn, RejectsLate):
    """Passes acknowledgements on, and rejects late states once it has purged."""

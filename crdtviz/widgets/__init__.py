"""The parts of a lesson that need a kernel.

`walkthrough` puts controls above the comparison of the three versions. `examples` has the schedules that it offers,
`typed_steps` reads and writes the text in its `steps_field`, and `next_steps` fills its menu.
`workshop` tests a learner's rule, and `hints` chooses a hint from `hints.toml`. `exercises` checks smaller answers,
`break_it` and `vectors` are games, `editors` are text fields to type into, `playground/` builds and edits schedules,
and `source` shows code. They share `panel`, `phones` and `solved`. `report` is the page with the result of an exercise;
`reasons`, `counterexamples` and `stories` provide its parts. `symptoms` examines a wrong rule, and `watchdog` notices
an endless loop in it. `variables` lists its values at an error. `acknowledgements` is the table of lesson 05.
"""

import sys

from ..compat.importer import restore_names
from .break_it import BreakIt
from .panel import Panel, close, paragraphs
from .source import Program, program
from .workshop import Workshop

__all__ = ["BreakIt", "Panel", "Program", "Workshop", "close", "paragraphs", "program"]
# For earlier programs that use `import *`. compat/table.py supplies these names.
__all__ += ["folded"]

restore_names(sys.modules[__name__])

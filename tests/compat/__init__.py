"""Tests of former import paths, and of helpers that only `crdtviz/compat` defines."""

# A type checker follows former paths only in an installed package: tests/browser/test_installed.py checks this there.
WITH_FORMER_PATHS = """
from crdtviz.check import marks
from crdtviz.exercises import Exercise
from crdtviz.figures import draw_merge_graph, merge_graph
from crdtviz.hunt import Found as FormerFound, seek
from crdtviz.loading import load
from crdtviz.player import Quiz
from crdtviz.playground import Playground as FormerPlayground
from crdtviz.runs import Trace as FormerTrace
from crdtviz.schedules import ScheduleError, read_schedule
from crdtviz.shrink import shrink
from crdtviz.widgets import program

former: FormerFound = seek("or_set", load("a:B"))
seek("or_set", 3)  # wrong
Quiz(3)  # wrong
merge_graph(3)  # wrong
"""

"""Read the answers in docs/homework.md, and fill in a lesson as a student would."""

import re
from inspect import getsource
from pathlib import Path

import nbformat

from crdtviz import Trace
from tests.notebooks import designs
from tests.notebooks.cells import Sources
from tests.notebooks.learner import Learner
from tests.notebooks.lessons import LESSONS
from tests.project.manual import read

PAGE = read("docs/homework.md")
IN_COMMAND = re.compile(r'echo "(.*?)"')
IN_TEXT = re.compile(r"`([^`\n]*; [^`\n]*)`")
# the design that each lesson's problem 2 gives as code, or in lesson 04 its answer
DESIGNS = {"01": "OnePair", "02": "OwnTombstones", "03": "OneVector", "04": "NumberedRemoves", "05": "PassesAcksOn"}
REPAIRS = {"01": "OrderedPair", "03": "TaggedValues"}  # the answers to problem 2(b)
# the cells of the exercises, with the arguments for Learner.solved_code
EXERCISES = {
    "01": {"cell-10": {}},
    "02": {"cell-12": {}},
    "03": {"cell-06": {"replace": '"mia": 0, "noah": 0', "by": '"mia": 1, "noah": 2'}, "cell-14": {}, "cell-21": {}},
    "04": {"cell-12": {}},
    "05": {"cell-12": {}},
    "07": {"counter": {}, "operations": {}, "repeats": {"replace": "operation = (self.made, change)"}, "delivery": {}},
    "08": {"rule": {}},
}


def answer(lesson, problem):
    """Return the text of the answer to a problem."""
    section = PAGE.split(f"### {lesson} ")[1].split("\n##")[0]
    return section.split("**Problem ")[problem]


def steps_of(text, where=IN_COMMAND):
    """Return the steps of the first schedule in a text."""
    return where.findall(text)[0].split("; ")


def recording_of(path: Path, steps: list[str]) -> str:
    """Return the cell of problem 2 with these steps in place of those that it records at first."""
    start, replicas, rest = Sources(path)["design"].partition(" = problem.replicas\n")
    schedule = Trace(path.stem[3:], "fixed", "\n".join(steps)).schedule
    return "\n".join([start + replicas, *_calls(schedule), rest.splitlines()[-1]])


def _calls(schedule):
    """Yield the lines of Python that take some steps."""
    for step, (kind, name, *arguments) in enumerate(schedule, 1):
        if kind == "deliver":
            receiver, sent = arguments
            yield f"{receiver}.merge({name}_{sent})"
        elif kind in ("merge", "ack"):
            yield f"{arguments[0]}.{kind}({name})"
        else:
            yield f"{name}.{kind}(*{arguments})"
        for later in schedule:
            if later[0] == "deliver" and later[3] == step:
                yield f"{later[1]}_{step} = deepcopy({later[1]})"


def worked(path: Path) -> nbformat.NotebookNode:
    """Return a lesson with the answers to its exercises and problems in its cells. It has not run yet."""
    lesson = path.stem[:2]
    notebook = nbformat.read(path, as_version=4)
    cells = {cell.id: cell for cell in notebook.cells}
    for name, change in EXERCISES.get(lesson, {}).items():
        cells[name].source = Learner(path.stem).solved_code(name, **change)
    if path not in LESSONS:
        return notebook

    cells["problem"].source = _completed(cells["problem"].source, _first_answer(path))
    if lesson == "04":
        solution = f"{getsource(designs.NumberedRemoves)}\n\nNewRemove = NumberedRemoves"
        cells["design"].source = _completed(cells["design"].source, solution)
    else:
        cells["design"].source = recording_of(path, steps_of(answer(lesson, 2)))
    if lesson in REPAIRS:
        solution = f"from tests.notebooks.designs import {REPAIRS[lesson]} as Repair"
        cells["repair"].source = _completed(cells["repair"].source, solution)
    return notebook


def _first_answer(path: Path) -> str:
    """Return code that runs the steps of the answer to problem 1."""
    text = answer(path.stem[:2], 1)
    further_steps = IN_TEXT.findall(text)
    steps = "; ".join(steps_of(text) + further_steps)
    return f'from crdtviz import Trace\nproblem = Trace("{path.stem[3:]}", "fixed", "{steps}")'


def _completed(cell: str, code: str) -> str:
    """Put code before the last line of a cell, which shows its result."""
    *start, drawing = cell.splitlines()
    return "\n".join([*start, code, drawing])

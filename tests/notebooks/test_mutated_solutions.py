"""Each exercise rejects every small change of its solution, unless the changed code is right too.

`pytest -s` prints the numbers.
"""

import ast
import tomllib
from copy import deepcopy
from pathlib import Path

import pytest

from tests.notebooks.learner import DEFINITION, Learner
from tests.tools.mutants import faults
from tools.shared.lessons import execute

EXERCISES = tomllib.loads(Path(__file__).with_name("mutated_solutions.toml").read_text(encoding="utf-8"))
COMPARISONS = [ast.Lt, ast.LtE, ast.Gt, ast.GtE, ast.Eq, ast.NotEq]
OPERATORS = [[ast.Add, ast.Sub], [ast.BitOr, ast.BitAnd], [ast.And, ast.Or]]
SIMILAR_NAMES = [
    "self source",
    "adds removes",
    "replica element counter",
    "counter known",
    "numbers vector",
    "devices reporters departed",
    "a b",
    "up down",
    "clock applied",
    "name sender",
    "other new",
    "id after",
]


def similar(name, code):
    for group in map(str.split, SIMILAR_NAMES):
        if name in group and all(other in code for other in group):
            yield from group


def changes_of(node, code):
    """Yield changes that `make mutants` does not make, each as new fields of a node."""
    match node:
        case ast.Compare(ops=[operator]) if type(operator) in COMPARISONS:
            yield from ({"ops": [other()]} for other in COMPARISONS)
        case ast.Call(args=[first, second]):
            yield {"args": [second, first]}
        case ast.Tuple([first, second]):
            yield {"elts": [second, first]}
        case ast.Constant(value) if type(value) is int:
            yield {"value": value - 1}
        case ast.Name(name, ast.Load()):
            yield from ({"id": other} for other in similar(name, code))
        case ast.Attribute(attr=name):
            yield from ({"attr": other} for other in similar(name, code))
        case ast.BinOp() | ast.BoolOp() | ast.AugAssign():
            for group in OPERATORS:
                if type(node.op) in group:
                    yield from ({"op": other()} for other in group)


def mutants(code):
    """Return the changed versions of some code."""
    tree = ast.parse(code)
    changes = [(node, {field: value}) for _, (node, field, value) in faults(tree)]
    for node in ast.walk(tree):
        changes += [(node, fields) for fields in changes_of(node, code)]
    found = set()
    for node, fields in changes:
        copy_of_tree, copy_of_node = deepcopy((tree, node))
        vars(copy_of_node).update(fields)
        found.add(ast.unparse(copy_of_tree))
    return sorted(found - {code})


def changed_line(right, changed):
    for old, new in zip(right.splitlines(), changed.splitlines()):
        if old != new:
            return f"no {old.strip()}" if new.strip() == "pass" else new.strip()


@pytest.mark.slow
@pytest.mark.parametrize("name", EXERCISES)
def test_only_right_mutants_are_solved(name):
    exercise = EXERCISES[name]
    learner = Learner(exercise["lesson"])
    cell = learner.cells[exercise["cell"]]
    starter = DEFINITION.findall(cell)[0]
    solution = exercise.get("solution") or learner.solution(exercise["cell"])
    if "replaces" in exercise:
        solution = starter.replace(exercise["replaces"], solution)
    solution = ast.unparse(ast.parse(solution))

    def is_solved(code):
        return execute(cell.replace(starter, f"{code}\n")).solved

    assert is_solved(solution)
    changed = mutants(solution)
    solved = [changed_line(solution, code) for code in changed if is_solved(code)]
    print(f"\n{name}: {len(changed)} mutants, {len(solved)} solved")
    assert changed
    assert sorted(solved) == sorted(exercise.get("right", []))

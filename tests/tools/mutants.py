"""Mutants: small faults put into the code, one at a time, to see whether a test notices.

python -m tests.tools.mutants        # prints those that no test noticed
python -m tests.tools.mutants FILE…  # the same for some files

Every fault is one of these: a comparison or a truth value changed, a number one larger; one side of `and`, `or`, `+`,
`|`… lost; a lost `not`, `sorted`, `set` or condition of a comprehension; `min` for `max` and `any` for `all`; a branch
always or never taken; a named argument or a bound of a slice left out; a statement deleted. Texts are left as they are,
and so is what stands outside functions. No file is changed: the tests are loaded once, and each fault is put into a
process of its own, where the tests that run its function try it, the quickest first.
"""

import ast
import gc
import os
import pickle
import re
import resource
import sys
import threading
import traceback
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from itertools import islice
from os.path import abspath, commonprefix, relpath
from pathlib import Path
from tempfile import TemporaryFile
from time import monotonic, process_time
from types import FunctionType
from typing import Any, NamedTuple

import pytest
from hypothesis import Phase, settings

# here, one in 20 may survive; elsewhere each needs a reason
LENIENT = """
    schedules/events schedules/reading schedules/writing schedules/parsing/doubts schedules/parsing/formats
    schedules/parsing/forms schedules/parsing/phrases schedules/parsing/tables schedules/parsing/tokens
    schedules/parsing/structured runs/diagnosis runs/verdicts
    pictures/player/player pictures/player/screens pictures/player/transfers pictures/timelines/content
"""
STRICT = """
    runs/world runs/network runs/run runs/possible runs/trace runs/causes runs/letter_order
    search/twins search/spaces search/exhaustive search/random_runs search/stopping search/hunt
"""
LENIENT, STRICT = ([f"crdtviz/{name}.py" for name in names.split()] for names in (LENIENT, STRICT))
DATA_TYPES = [*Path("crdtviz/models").glob("*.py"), *Path("crdtviz/types").rglob("*.py")]
FILES = [*sorted(map(str, DATA_TYPES)), *STRICT, *LENIENT]
TESTS = [f"tests/{folder}" for folder in "schedules types runs pictures search records widgets cli earlier".split()]
OPTIONS = ["-qq", "-s", "--tb=native", "--assert=plain", "--disable-plugin-autoload"]
REASONS = Path(__file__).with_name("mutants.txt")  # a line for each: the survivor as it is printed, "  # ", its reason
SLOW = 20  # seconds of the processor, while it is watched: longer tests are left out
ENOUGH = 40  # seconds that the tests of one mutant may take together
ENOUGH_IF_ALLOWED = 20  # the same for a mutant that may survive: each survivor takes all that time

SWAPS = {
    ast.Lt: ast.LtE, ast.LtE: ast.Lt, ast.Gt: ast.GtE, ast.GtE: ast.Gt, ast.Eq: ast.NotEq, ast.NotEq: ast.Eq,
    ast.Is: ast.IsNot, ast.IsNot: ast.Is, ast.In: ast.NotIn, ast.NotIn: ast.In,  # codespell:ignore notin
}  # fmt: skip
NAMES = {"min": "max", "max": "min", "any": "all", "all": "any"}
WRAPS = {"sorted", "set", "frozenset", "list", "tuple", "dict"}
STATEMENTS = ast.Expr | ast.Assign | ast.AnnAssign | ast.AugAssign | ast.Return | ast.Raise | ast.Continue | ast.Break


class Mutant(NamedTuple):
    file: str
    line: int
    text: str  # the function, and its line with {what was there → what is there now}
    scope: range  # the lines of the function
    fault: tuple[ast.AST, str, Any]  # a node of the syntax tree, one of its fields, and what that holds now


def instead(part: ast.AST, field: str) -> Iterator[list]:
    """What can stand in the place of a part: nothing, or one other."""
    if field == "ifs":
        yield []
    if field == "test":
        yield from ([ast.Constant(True)], [ast.Constant(False)])
    if field in ("lower", "upper"):
        yield [None]
    match part:
        case ast.cmpop() if type(part) in SWAPS:
            yield [SWAPS[type(part)]()]
        case ast.BoolOp(op, values):
            for at in range(len(values)):
                rest = values[:at] + values[at + 1 :]
                yield [ast.BoolOp(op, rest) if len(rest) > 1 else rest[0]]
        case ast.BinOp(left, _, right):
            yield from ([left], [right])
        case ast.UnaryOp(_, operand):
            yield [operand]
        case ast.Call(ast.Name(name), [first, *_]) if name in WRAPS:
            yield [first]
        case ast.Name(name) if name in NAMES:
            yield [ast.Name(NAMES[name], ast.Load())]
        case ast.keyword(str()):
            yield []
        case ast.Constant(bool(value)):
            yield [ast.Constant(not value)]
        case ast.Constant(int(value)):
            yield [ast.Constant(value + 1)]
        case ast.Expr(ast.Constant()) | ast.Return(ast.Constant(None)):
            pass
        case _ if isinstance(part, STATEMENTS):
            yield [ast.Pass()]


def faults(node: ast.AST) -> Iterator[tuple[int, tuple]]:
    """Every fault that can be put into a function or a part of it, with its line (see Mutant)."""
    for field, held in ast.iter_fields(node):
        parts = held if isinstance(held, list) else [held]
        for at, part in enumerate(parts):
            if isinstance(part, ast.AST) and field not in ("annotation", "returns", "decorator_list"):
                line = getattr(part, "lineno", 0) or node.lineno
                for other in instead(part, field):
                    new = [*parts[:at], *other, *parts[at + 1 :]]
                    yield line, (node, field, new if isinstance(held, list) else new[0])
                yield from faults(part)


def functions(node: ast.AST, names: tuple[str, ...] = ()) -> Iterator[tuple[str, ast.AST]]:
    """The outermost functions in a syntax tree, by name."""
    for child in ast.iter_child_nodes(node):
        called = *names, *filter(None, [getattr(child, "name", "")])
        if isinstance(child, ast.FunctionDef | ast.Lambda):
            yield ".".join(called) or "lambda", child
        else:
            yield from functions(child, called)


def mutants(file: str, tree: ast.AST) -> Iterator[Mutant]:
    """Every fault that can be put into a file, given as its syntax tree."""
    for name, function in functions(tree):
        first = min(node.lineno for node in [function, *getattr(function, "decorator_list", [])])
        right = ast.unparse(function).splitlines()
        for line, fault in faults(function):
            node, field, held = fault
            before = getattr(node, field)
            setattr(node, field, held)
            lines = zip(right, ast.unparse(function).splitlines())
            setattr(node, field, before)
            text = next((compared(was, now) for was, now in lines if was != now), "")
            if text:  # otherwise the code is the same as before
                yield Mutant(file, line, f"{name}: {text}", range(first, function.end_lineno + 1), fault)


def compared(was: str, now: str) -> str:
    """A line with what was changed in it, as in `if a {< → <=} b:`."""
    old, new = (re.findall(r"\w+|[<=>!]+|\W", line.strip()) for line in (was, now))
    start = len(commonprefix([old, new]))
    end = len(commonprefix([old[start:][::-1], new[start:][::-1]]))
    change = "".join(old[start : len(old) - end]), "".join(new[start : len(new) - end])
    return "".join([*old[:start], "{", " → ".join(change), "}", *old[len(old) - end :]])


def made_in(names: dict) -> dict[tuple, FunctionType]:
    """The functions made in a module, given as its names, by their own name and line."""
    made = [thing for thing in gc.get_objects() if type(thing) is FunctionType and thing.__globals__ is names]
    return {(one.__qualname__, one.__code__.co_firstlineno): one for one in made}


def put(tree: ast.AST, mutant: Mutant, right: dict[tuple, FunctionType]) -> None:
    """Puts a fault into the functions `right` of a loaded module: they stay the objects that they are."""
    setattr(*mutant.fault)
    module = next(iter(right.values())).__globals__
    names = {name: held for name, held in module.items() if name.startswith("__")}  # such as __package__
    exec(compile(ast.fix_missing_locations(tree), mutant.file, "exec"), names)
    for key, wrong in made_in(names).items():
        for part in ("__code__", "__defaults__", "__kwdefaults__"):
            setattr(right[key], part, getattr(wrong, part))


def apart(jobs: Iterable, work: Callable[[Any], Any]) -> Iterator[tuple[Any, Any]]:
    """Does each job in a process of its own, two at a time: yields it with its answer, or None if the process died."""
    jobs, running = iter(jobs), {}
    while True:
        for job in islice(jobs, 2 - len(running)):
            file = TemporaryFile()
            if not (child := os.fork()):
                try:
                    os.dup2(os.open(os.devnull, os.O_WRONLY), 1)
                    pickle.dump(work(job), file)
                    file.flush()
                except BaseException:
                    traceback.print_exc()  # no test would do so: it is a fault of this file
                finally:
                    os._exit(0)
            running[child] = job, file
        if not running:
            return
        job, file = running.pop(os.wait()[0])
        with file:
            file.seek(0)
            answer = file.read()
        yield job, pickle.loads(answer) if answer else None


class Judge:
    """Takes the place of pytest's loop over the tests that it has loaded."""

    def __init__(self, files: list[str]):
        self.trees = {file: ast.parse(Path(file).read_text(encoding="utf-8")) for file in files}
        self.mutants = [mutant for file, tree in self.trees.items() for mutant in mutants(file, tree)]
        self.reasons = dict(line.split("  # ") for line in REASONS.read_text(encoding="utf-8").splitlines())
        self.survivors: list[Mutant] = []
        self.kills = Counter()  # by test: whoever noticed much is asked early

    def pytest_collection(self) -> None:
        settings.register_profile("mutants", phases=[Phase.explicit, Phase.generate])  # the first failure will do
        settings.load_profile("mutants")

    def pytest_runtestloop(self, session: pytest.Session) -> bool:
        modules = {getattr(module, "__file__", None): vars(module) for module in [*sys.modules.values()]}
        gc.unfreeze()  # conftest.py has hidden the loaded functions from `made_in`
        self.right = {file: made_in(modules[file]) for file in self.trees}
        gc.freeze()  # what was made so far is not looked at again
        self.tests = []
        for test, seen in apart(session.items, self.watch):
            if seen is False:
                pytest.exit(f"{test.nodeid} fails without any mutant", 1)
            if seen:  # None: it takes too long
                self.tests.append((test, *seen))
        for mutant, noticed in apart(self.mutants, self.first_to_fail):
            self.kills[noticed] += 1
            if noticed == "":  # None: a process that died noticed something
                self.survivors.append(mutant)
                if mutant.text not in self.reasons:
                    print(f"{relpath(mutant.file)}:{mutant.line}: {mutant.text}", flush=True)
        return True

    def watch(self, test: pytest.Item) -> tuple[float, set] | bool:
        """How long a test takes, and which functions it runs, by file and first line; False if it fails."""
        ran, began = set(), monotonic()  # a test that waits costs time as well
        for trace in (threading.settrace, sys.settrace):
            trace(lambda frame, *_: ran.add((frame.f_code.co_filename, frame.f_code.co_firstlineno)))
        passed = self.passes(test, SLOW)
        sys.settrace(None)
        return passed and (monotonic() - began, {place for place in ran if place[0] in self.trees})

    def passes(self, test: pytest.Item, seconds: float) -> bool:
        """Whether a test passes. If it takes longer than some seconds, the process ends."""
        resource.setrlimit(resource.RLIMIT_CPU, (int(process_time() + seconds) + 1, resource.RLIM_INFINITY))
        test.config.hook.pytest_runtest_protocol(item=test, nextitem=None)
        return not test.session.testsfailed

    def first_to_fail(self, mutant: Mutant) -> str:
        """The name of a test that notices a mutant, or nothing."""
        put(self.trees[mutant.file], mutant, self.right[mutant.file])
        path, spent = Path(mutant.file), 0
        allowed = relpath(mutant.file) in LENIENT or mutant.text in self.reasons
        enough = ENOUGH_IF_ALLOWED if allowed else ENOUGH

        def late(watched: tuple) -> float:
            """The quickest first, with a preference for the tests of this file and those that killed many mutants."""
            test, seconds, _ = watched
            if f"/{path.parent.name}/" in test.nodeid:
                seconds /= 20
            if f"/test_{path.stem}.py" in test.nodeid:
                seconds /= 5
            return seconds / (1 + self.kills[test.nodeid])

        for test, seconds, ran in sorted(self.tests, key=late):
            if spent + seconds < enough and any(file == mutant.file and line in mutant.scope for file, line in ran):
                spent += seconds
                if not self.passes(test, 1 + 5 * seconds):
                    return test.nodeid
        return ""


def main(files: list[str] = FILES, tests: list[str] = TESTS) -> int:
    """Prints the survivors among the mutants of some files; 1 if there are too many, else 0."""
    judge = Judge([*map(abspath, files)])
    if failed := pytest.main([*OPTIONS, *tests], plugins=[judge]):
        return failed
    unexplained = [relpath(mutant.file) in LENIENT for mutant in judge.survivors if mutant.text not in judge.reasons]
    lenient = sum(relpath(mutant.file) in LENIENT for mutant in judge.mutants)
    too_many = not all(unexplained) or len(unexplained) > lenient / 20
    gone = judge.reasons.keys() - {mutant.text for mutant in judge.survivors}
    for text in sorted(gone if files == FILES else gone & {mutant.text for mutant in judge.mutants}):
        print(f"The tests notice this, or it is not there any more, so it needs no reason: {text}")
    return int(too_many)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:] or FILES))

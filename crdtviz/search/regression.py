"""Write a counterexample as a regression test for pytest."""

import json
import re
import sys
from collections.abc import Callable, Mapping, Sequence
from inspect import isfunction
from pathlib import Path

from ..base.words import printable
from ..runs.merge_notation import with_arrows
from ..schedules.events import Event
from ..schedules.writing import Worded, show_schedule
from ..types import Family, find
from ..user_code.tracebacks import YOURS


def name_of_version(version: Callable, family: Family) -> str:
    """Return the name of a version: "broken", `package.module:MySet` or `homework.py:MySet`."""
    if version.__name__ == YOURS and isfunction(rule := getattr(version, family.rule)):
        return name_of_version(rule, family)  # only the function can be imported
    place = version.__module__ or "__main__"
    if not all(map(str.isidentifier, place.split("."))):  # `load` has read it from a file
        place = _place_of_file(place)
    ours = (name for name, known in family.versions.items() if known is version)
    return next(ours, f"{place}:{version.__qualname__}")


def _place_of_file(module: str) -> str:
    """Return the name of a loaded file or, if it has relative imports from a package, its name as a module."""
    file = Path(getattr(sys.modules.get(module), "__file__", None) or "__main__")
    package, _, _ = module.rpartition(".")
    _root, *folders = package.split(".")
    if folders and package in sys.modules:
        return ".".join([*folders, file.stem])
    return file.name


def import_line(place: str, name: str) -> str:
    """Return the line that imports `name` from a module, with a comment if the user has to complete it."""
    module = place.removesuffix(".py")
    if place == "__main__" or not all(map(str.isidentifier, module.split("."))):
        return f"from my_module import {name}  # replace my_module by the module that defines {name}"
    if module != place:
        return f"from {module} import {name}  # {place} must be in a folder on Python's path"
    return f"from {module} import {name}"


def written(names: str | Sequence[str]) -> str:
    """Return a name or a list of names as Python code, with double quotes."""
    return printable(json.dumps(names, ensure_ascii=False))


def in_triple_quotes(text: str) -> str:
    """Escape a text, so that it can stand between triple quotes in Python code."""
    return text.replace("\\", r"\\").replace('"""', r"\"\"\"")  # backslashes first, because the rest adds some


def regression_test(
    family: str,
    version: str,
    law: str,
    schedule: Sequence[Event],
    replicas: Sequence[str],
    story: Sequence[str],
    clocks: Mapping[str, tuple[int, int]] | None,
    *,
    note: str,
    limited: bool,
) -> str:
    """Return a test that fails as long as a version violates a law on a schedule.

    Its comments tell the `story`, and a `note`. A test that is `limited` fails instead of running forever.
    """
    imports, called = ["from crdtviz import Trace"], written(version)
    if ":" in version:
        place, _, name = version.rpartition(":")
        called = re.sub(r"[^\w.]", "_", name.rpartition("<locals>.")[2])
        imports.append(import_line("__main__" if "<" in name else place, called.split(".")[0]))
    if not family:
        imports.append("from my_module import FAMILY  # replace my_module by the module that defines your data type")
    text = show_schedule(schedule)
    kinds = [event[0] for event in schedule[:10]]
    if family and any(isinstance(event, Worded) for event in schedule):  # an operation-based class has no merge
        text = with_arrows(text, find(family))
        kinds = ["receive" if kind == "merge" else kind for kind in kinds]
    text = in_triple_quotes(text)
    options = f", clocks={json.dumps(clocks, ensure_ascii=False)}" if clocks else ""
    if limited:
        options += ", seconds=10"
    subject = re.sub(r"\W+", "_", called).strip("_").lower()
    title = "_".join([subject, *kinds])
    body = [
        *(f"# {printable(line)}" for text in [*story, note] for line in text.splitlines()),
        'schedule = """',
        *map(printable, text.split("\n")),
        '"""',
        f"trace = Trace({written(family) if family else 'FAMILY'}, {called}, schedule, {written(replicas)}{options})",
        f"assert not trace.fails({'' if law == 'shows' else written(law)})",
    ]
    return "\n".join(
        [
            f"# {printable(' '.join(story[-1].split()))}",
            *imports,
            "",
            "",
            f"def test_{title}():",
            *(f"    {line}" for line in body),
            "",
        ]
    )

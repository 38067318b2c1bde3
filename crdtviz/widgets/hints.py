"""Hints that fit what went wrong in a learner's rule. hints.toml has their text."""

from __future__ import annotations

import re
import tomllib
from collections.abc import Callable
from functools import cache
from importlib.resources import files
from typing import Any

from markupsafe import Markup

from ..pictures.player.pages import marked_up


@cache
def all_hints() -> dict[str, list[dict[str, Any]]]:
    """Return the hints for each data type, as in hints.toml."""
    return tomllib.loads(files(__package__).joinpath("hints.toml").read_text(encoding="utf-8"))


def hints(family: str, wrong: str, also: Callable[[], str]) -> list[str]:
    """Return the steps of the first hint for a data type that fits.

    wrong: what went wrong in a counterexample, or the error that stopped the rule.
    also: returns what goes wrong in a longer schedule. It is called only if a hint needs to know.
    """
    for one in all_hints().get(family, []):
        if re.search(one["when"], wrong) and ("also" not in one or re.search(one["also"], also())):
            return list(one["steps"])
    return []


def folded(steps: list[str]) -> Markup:
    """Return hints as HTML, each inside the one before it: a reader opens one at a time."""
    page = Markup("")
    for number, step in reversed([*enumerate(steps, 1)]):
        title = f"Hint {number}" if steps[1:] else "Hint"
        page = Markup("<details><summary>{}</summary><p>{}</p>{}</details>").format(title, marked_up(step), page)
    return page

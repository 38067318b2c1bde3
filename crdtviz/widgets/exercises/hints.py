"""Hints that fit what went wrong in a learner's rule. hints.toml has their text."""

import re
import tomllib
from collections.abc import Callable, Sequence
from functools import cache
from importlib.resources import files
from typing import Any

from markupsafe import Markup

from ...base.messages import Message, kinds
from ...pictures.player.pages import marked_up

LOOP_HINTS = (
    "Follow each path through the loop. On one of them, nothing brings the loop closer to its end.",
    "On that path, leave the loop with `break` or `return`, or change what the loop's condition depends on.",
)


@cache
def all_hints() -> dict[str, list[dict[str, Any]]]:
    """Return the hints for each data type, as in hints.toml."""
    return tomllib.loads(files(__package__).joinpath("hints.toml").read_text(encoding="utf-8"))


def hints(
    family: str,
    wrong: str,
    also: Callable[[], str],
    *,
    returned: str = "",
    needs: str = "",
    values: str = "",
    code: str = "",
) -> list[str]:
    """Return the steps of the first hint for a data type that fits.

    wrong: the violations in a counterexample, as a Message with their kinds; or the error that stopped the rule.
    also: returns the violations in a longer schedule. It is called only if a hint needs to know.
    returned: values that the rule returned, as text.
    needs: what is unusual about the counterexample, as in hints.toml.
    values: the variables at the time of an error, as text.
    code: the source of the rule.
    """
    evidence = {"returned": returned, "values": values, "code": code}
    is_error = kinds(wrong) <= {"stopped", "code"}

    def fits(hint: dict[str, Any]) -> bool:
        for key, text in evidence.items():
            if key in hint and not re.search(hint[key], text):
                return False
        if "error" in hint:
            return is_error and bool(re.search(hint["error"], wrong))
        if kinds(wrong).isdisjoint(hint["violation"]):
            return False
        if hint.get("needs", "") != needs:
            return False
        return all(kinds(also()) & set(choices) for choices in hint.get("also", []))

    for hint in all_hints().get(family, []):
        if fits(hint):
            steps = list(hint["steps"])
            if hint.get("explains"):
                steps[0] = Message(steps[0], "explanation")
            return steps
    return []


def folded(steps: Sequence[str]) -> Markup:
    """Return hints as HTML, each inside the one before it: a reader opens one at a time."""
    page = Markup("")
    for number, step in reversed([*enumerate(steps, 1)]):
        title = f"Hint {number}" if steps[1:] else "Hint"
        page = Markup("<details><summary>{}</summary><p>{}</p>{}</details>").format(title, marked_up(step), page)
    return page

"""Load the templates and style sheets in templates/. Templates escape any text that users typed."""

from __future__ import annotations

import re
from functools import cache
from hashlib import sha256
from pathlib import Path

from jinja2 import Environment, FileSystemLoader
from markupsafe import Markup, escape

from ...base.words import isolate

HERE = Path(__file__).with_name("templates")
SHEETS = {file.stem: file.read_text(encoding="utf-8") for file in sorted(HERE.glob("*.css"))}
# The class `cz` of the style sheets gets a name that changes with them: a notebook can contain players that were saved
# by different versions of the package.
SCOPE = f"cz{sha256(''.join(SHEETS.values()).encode()).hexdigest()[:6]}"


def marked_up(text: str) -> Markup:
    """Return text as HTML, with `code` between backticks. Text that is not Markup is escaped: users can write it."""
    return text if isinstance(text, Markup) else Markup(re.sub("`([^`]+)`", r"<code>\1</code>", str(escape(text))))


PAGES = Environment(
    loader=FileSystemLoader(HERE), autoescape=True, trim_blocks=True, lstrip_blocks=True, finalize=isolate
)
PAGES.globals["scope"] = SCOPE
PAGES.filters["marked_up"] = marked_up


@cache
def css(*names: str) -> Markup:
    """Return some of the style sheets as one text for a page."""
    return Markup("").join(Markup(re.sub(r"\bcz\b", SCOPE, SHEETS[name])) for name in names)

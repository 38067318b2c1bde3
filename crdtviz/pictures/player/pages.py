"""Load the templates and style sheets in the folders named templates/. Templates escape any text that users typed.

The files are indented for readability. `shrink` and `Unindent` remove that white space from the pages.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from functools import cache
from hashlib import sha256
from itertools import groupby
from pathlib import Path

from jinja2 import Environment, FileSystemLoader, StrictUndefined
from jinja2.ext import Extension
from markupsafe import Markup, escape

from ...base.words import isolate, visible
from ...types.notation import Field
from ..primitives.colours import field_colour

# Those of the widgets are included, because their sheets extend those of the player and need the same scope.
FOLDERS = sorted(Path(__file__).parents[2].glob("*/*/templates"))
# In an element with these classes, MathJax 3 and 2 leave text such as "$5 and $6" alone.
NO_FORMULAS = "mathjax_ignore", "tex2jax_ignore"
# What stays as it is in a style sheet: a string, an address without quotes, an escaped character.
LITERAL = r"""'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"|url\([^"')]*\)|\\[0-9a-fA-F]{1,6}\s?|\\."""


def shrink(sheet: str) -> str:
    """Return a style sheet without comments and needless white space, on one line. A comment counts as a space.

    This is not left to a library, so that an installation with `--no-deps` needs no further package.
    """
    literals = []

    def set_aside(found: re.Match[str]) -> str:
        if found[0].startswith("/*"):
            return " "
        literals.append(found[0])
        return "\0"

    sheet = re.sub(rf"/\*.*?\*/|{LITERAL}", set_aside, sheet, flags=re.DOTALL)
    parts = []
    for text, end in re.findall(r"([^{};]*)([{};]|$)", " ".join(sheet.split())):
        # A space has a meaning before ":" and around "*" in a selector, and around "+" in a value.
        is_selector = end == "{" and not text.lstrip().startswith("@")
        signs = ",>+~" if is_selector else ",<>=" if end == "{" else ",*/!"
        parts += [re.sub(rf"(?<=[{signs}(:]) | (?=[{signs})])", "", text.strip()), end]
    sheet = re.sub(r"([ :,(*/]-?)0(?=\.\d)", r"\1", "".join(parts))  # 0.5 becomes .5
    sheet = sheet.replace(";}", "}")
    return re.sub("\0", lambda _: literals.pop(0), sheet)


def read_sheet(file: Path) -> str:
    """Return the style sheet in a file, shrunk for use in a page."""
    return shrink(file.read_text(encoding="utf-8"))


class Unindent(Extension):
    """Removes the indentation of a template when it is loaded, and joins a line that ends in a backslash to the next.

    The backslash is for places where Jinja's `{%-` and `-}}` cannot help: between two HTML tags, and after a space that
    has to stay. Lines in a <pre> lose their indentation too. Inserted values stay as they are, and included scripts
    lose only the lines that begin with `//`.
    """

    def preprocess(self, source: str, name: str | None, filename: str | None = None) -> str:
        if name and name.endswith(".js"):
            return re.sub(r"^ *//.*\n", "", source, flags=re.MULTILINE)
        # with the line break inside a comment, errors still name the right line
        return re.sub(r"^ +", "", source, flags=re.MULTILINE).replace("\\\n", "{#\n#}")


_SHEET_FILES = [file for folder in FOLDERS for file in folder.glob("*.css")]
SHEETS = {file.stem: read_sheet(file) for file in sorted(_SHEET_FILES)}


@cache
def _scope(*names: str) -> str:
    """Return the name that replaces the class `cz` in some style sheets.

    It changes with them, because a notebook can contain outputs that were saved by different versions of the package.
    """
    sheets = "".join(SHEETS[name] for name in names)
    return "cz" + sha256(sheets.encode()).hexdigest()[:6]


# For widgets and slides, whose parts share their sheets. No notebook stores those; for outputs, see `render`.
SCOPE = _scope(*SHEETS)


def marked_up(text: str) -> Markup:
    """Return text as HTML, with `code` between backticks. Text that is not Markup is escaped: users can write it."""
    return text if isinstance(text, Markup) else Markup(re.sub("`([^`]+)`", r"<code>\1</code>", str(escape(text))))


def says_correct(reply: str) -> bool:
    """Return whether a reply says that the answer is right: its first word is "Correct"."""
    return bool(re.match(r"Correct\b", reply))


def grouped(boxes: Iterable[tuple]) -> Iterator[tuple[str, Iterator[Field]]]:
    """Group a row of `Family.picture`: the "cells" of a vector, the dots of each zone, and other boxes under ""."""
    fields = (Field(*box) for box in boxes)
    return groupby(fields, key=lambda field: "cells" if field.has("cell") else field.zone)


def environment(*folders: Path) -> Environment:
    """Return an environment for the templates in some folders. They put their own CSS into `{% filter shrink %}`.

    An undefined name is an error, so a template has to get its optional values too. Jinja's tests `is none` and
    `is sameas` do not notice such a name.
    """
    made = Environment(
        loader=FileSystemLoader(folders),
        autoescape=True,
        trim_blocks=True,
        extensions=[Unindent],
        undefined=StrictUndefined,
    )
    made.filters["shrink"] = lambda sheet: Markup(shrink(sheet))
    return made


PAGES = environment(*FOLDERS)
PAGES.globals["no_formulas"] = " ".join(NO_FORMULAS)
PAGES.finalize = isolate
PAGES.tests["correct"] = says_correct
PAGES.filters["marked_up"] = marked_up
PAGES.filters["visible"] = visible
PAGES.filters["grouped"] = grouped
PAGES.filters["colour"] = field_colour


@cache
def css(*names: str, scope: str = SCOPE) -> Markup:
    """Return some of the style sheets as one text for a page."""
    sheets = "".join(SHEETS[name] for name in names)
    return Markup(re.sub(r"\bcz\b", scope, sheets))


def render(
    template: str,
    sheets: Sequence[str],
    *,
    later_sheets: Sequence[str] = (),
    **values: object,
) -> str:
    """Return an output as HTML, in a scope that depends only on its own style sheets.

    template: the name of its file. It gets the `values`, the `scope`, the `sheets` as `style`, and the `later_sheets`
        as `later_style`.
    """
    scope = _scope(*sheets, *later_sheets)
    style = css(*sheets, scope=scope)
    later_style = css(*later_sheets, scope=scope)
    page = PAGES.get_template(template)
    return page.render(values, scope=scope, style=style, later_style=later_style)


class CellOutput:
    """Something that a notebook shows as its `html`, and a terminal as its `str`."""

    def html(self) -> str:
        """Return it as HTML, with its style, for use in any page."""
        raise NotImplementedError

    def __repr__(self) -> str:
        return f"<{type(self).__name__}>"

    def _repr_mimebundle_(self, **_: object) -> dict[str, str]:
        return {"text/html": self.html(), "text/plain": str(self)}

"""The styles and scripts that the lessons store are up to date. nbval does not compare them."""

import ast
import re

import nbformat
from nbval.plugin import get_sanitize_patterns

from crdtviz import Acknowledgements
from crdtviz.widgets.walkthrough.walkthrough import Walkthrough, _page
from tests.notebooks.execute import CORE, EXERCISE
from tests.notebooks.nbval_plugin import REPLACEMENTS
from tools.shared.lessons import execute


def stored_pages():
    """Yield the name, the code and the HTML of each cell that stores a page."""
    for path in CORE:
        starters = ""  # a picture can show the class of an earlier exercise
        for cell in nbformat.read(path, as_version=4).cells:
            if EXERCISE in cell.metadata.get("tags", []):
                last_statement = ast.parse(cell.source).body[-1]
                definitions = "\n".join(cell.source.splitlines()[: last_statement.lineno - 1])
                starters += f"{definitions}\n"
            for output in cell.get("outputs", []):
                if page := output.get("data", {}).get("text/html"):
                    yield f"{path.name}, cell {cell.id}", starters + cell.source, page


def new_page(code):
    shown = execute(code)
    if isinstance(shown, Walkthrough):
        return _page(shown.player)
    if isinstance(shown, Acknowledgements):
        return shown._stored_page()
    return shown.html()


def style_of(page):
    """Return all parts of a page that nbval leaves out."""
    replacements = get_sanitize_patterns(REPLACEMENTS.read_text(encoding="utf-8"))
    return [re.findall(pattern, page) for pattern, _ in replacements]


def test_stored_styles_and_scripts_are_up_to_date():
    pages = [(name, code, page) for name, code, page in stored_pages() if any(style_of(page))]
    assert pages
    for name, code, page in pages:
        up_to_date = style_of(page) == style_of(new_page(code))
        assert up_to_date, f"the stored styles or scripts are out of date, first in {name}: run `make notebooks`"


def test_a_stored_style_takes_one_line():
    for name, _, page in stored_pages():
        assert len(re.findall("<style>.*?</style>", page)) == page.count("<style>"), name


def test_every_input_has_the_tabindex_that_safari_needs_to_focus_it():
    inputs = {tag for _, _, page in stored_pages() for tag in re.findall(r"<input\b[^>]*>", page)}
    assert inputs and {tag for tag in inputs if 'tabindex="0"' not in tag} == set()


def test_no_container_query_is_in_pixels_which_webkit_does_not_zoom():
    queries = {query for _, _, page in stored_pages() for query in re.findall(r"@container[^{]*", page)}
    assert queries and {query for query in queries if "px" in query} == set()

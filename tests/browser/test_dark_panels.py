"""A game or a playground is readable on a dark page that has none of JupyterLab's variables."""

import pytest

from crdtviz import Playground
from tests.browser.accessibility import unreadable


def as_html(widget):
    """The boxes, classes and texts of a widget, without the style that ipywidgets would add."""
    inside = "".join(map(as_html, getattr(widget, "children", ())))
    text = getattr(widget, "description", "") or getattr(widget, "value", "")
    return f'<div class="{" ".join(widget._dom_classes)}">{text}{inside}</div>'


@pytest.mark.slow
def test_a_panel_is_readable_on_a_dark_page(context):
    panel = as_html(Playground("or_set", "add ana milk"))
    with context.new_page() as page:
        page.set_content(f'<body style="background:#383838;color:#ddd">{panel}')
        assert unreadable(page, "body") == []

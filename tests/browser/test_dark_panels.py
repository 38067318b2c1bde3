"""A game or a playground is readable on a dark page that has none of JupyterLab's variables, or only some."""

import pytest

from crdtviz import Playground
from tests.browser.accessibility import unreadable
from tests.cases import everyday

# what Colab changes, in src/index.css of github.com/googlecolab/colab-cdn-widget-manager; the colours are our own
COLAB = 'theme=dark style="--jp-layout-color0:#fff;--jp-layout-color2:#444;--jp-ui-font-color1:#ddd"'


def as_html(widget):
    """The boxes, classes and texts of a widget, without the style that ipywidgets would add."""
    inside = "".join(map(as_html, getattr(widget, "children", ())))
    text = getattr(widget, "description", "") or getattr(widget, "value", "")
    return f'<div class="{" ".join(widget._dom_classes)}">{text}{inside}</div>'


@pytest.mark.parametrize("root", ["", everyday(COLAB)], ids=["no variables", "Colab"])
def test_a_panel_is_readable_on_a_dark_page(context, root):
    panel = as_html(Playground("or_set", "add ana milk"))
    with context.new_page() as page:
        page.set_content(f'<html {root}><body style="background:#383838;color:#ddd">{panel}')
        assert unreadable(page, "body") == []

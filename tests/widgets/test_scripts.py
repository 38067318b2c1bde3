"""The scripts of a page depend on each other one way. ESLint checks that their declarations are complete."""

import re

import pytest

from crdtviz.pictures.player import pages

PAGES = ["walkthrough.html", "panel.html"]


def source(name):
    text, _, _ = pages.PAGES.loader.get_source(pages.PAGES, name)
    return text


def scripts_of(page):
    names = re.findall(r'"(\w+\.js)"', source(page))
    assert names
    return names


def declared(kind, script):
    lists = re.findall(rf"/\* {kind} ([^*]*)\*/", source(script))
    return set(re.findall(r"\w+", " ".join(lists)))


@pytest.mark.parametrize("page", PAGES)
def test_a_script_uses_only_what_earlier_ones_export(page):
    available = set()
    for script in scripts_of(page):
        assert declared("global", script) <= available, script
        available |= declared("exported", script)


@pytest.mark.parametrize("page", PAGES)
def test_only_one_script_knows_the_page_of_jupyterlab(page):
    names = re.compile(r"\b(jp-|lm-|jupyter-|commandlinker)")
    assert [script for script in scripts_of(page) if names.search(source(script))] == ["jupyter.js"]

"""Browsers that lack a part of CSS: this one, with that part renamed to something that it does not know either."""

import re
import sys
from pathlib import Path

import pytest

from crdtviz.pictures.player import Player, Quiz
from tests.browser.accessibility import unreadable
from tests.browser.players import ASK, STORY, story
from tools.shared import PAGE_STYLE

THEMES = Path(sys.prefix, "share", "jupyter", "lab", "themes", "@jupyterlab")
BODY = "<style>body{color:var(--jp-ui-font-color1);background:var(--jp-layout-color0)}</style>"
PLACES = {  # where a player stands: the style of the page around it
    theme: f"<style>{(THEMES / f'theme-{theme}-extension' / 'index.css').read_text(encoding='utf-8')}</style>{BODY}"
    for theme in ("light", "dark")
}
PLACES |= {"handout": f"<style>{PAGE_STYLE.read_text(encoding='utf-8')}</style>", "alone": ""}
QUESTION = {"question": "1 + 1?", "options": [("2", "Correct."), ("3", "No.")]}


def without(page, *parts):
    """A page as a browser reads it that does not know these parts of CSS."""
    for part in parts:
        assert part in page
        page = page.replace(part, re.sub("[a-z]+", "unknown", part, count=1))
    return page


@pytest.mark.slow
@pytest.mark.parametrize(("place", "scheme"), [*((place, "light") for place in PLACES), ("handout", "dark")])
def test_without_mixed_colours_everything_can_be_read(chromium, place, scheme):
    players = [Player("lww_element_set", STORY, ["ana", "ben"], ask=ASK), story("or_set", 1), story("tombstone_gc", 3)]
    parts = [player.html() for player in (*players, Quiz(QUESTION, QUESTION | {"boxes": ["yes", "no"]}))]
    text = without("".join(parts), "color-mix(", "oklch(")
    with chromium.new_context(color_scheme=scheme, reduced_motion="reduce") as profile:
        page = profile.new_page()
        page.set_content(f'<!DOCTYPE html><html lang="en"><title>Old</title>{PLACES[place]}<main>{text}')
        assert page.locator("[class$=-words]:visible").count() == 0
        page.get_by_text("nobody", exact=True).click()
        page.get_by_text("Show answer").click()
        for chosen in (0, 1):
            for question in page.locator(".quiz").all():
                question.locator("input").nth(chosen).check(force=True)
            for player in page.locator(".crdtviz:has([name=step])").all():
                player.locator("[name=step]").nth(-1 - 2 * chosen).check(force=True)
            assert unreadable(page) == []
        page.locator(".crdtviz").nth(1).hover(position={"x": 100, "y": 20})
        colours = "e => (({color, backgroundColor}) => [color, backgroundColor])(getComputedStyle(e, '::before'))"
        for colour in page.locator(".head:hover").evaluate(colours):
            assert colour.startswith("rgb("), "the words on Next, or Next itself, would be gone"


@pytest.mark.everyday
@pytest.mark.parametrize("part", [":has(", "cqi"])
def test_a_browser_that_cannot_step_says_so_and_has_the_run_as_text(chromium, part):
    player = Player("lww_element_set", STORY, ["ana", "ben"], ask=ASK)
    with chromium.new_context() as profile:
        page, errors = profile.new_page(), []
        page.on("pageerror", lambda error: errors.append(error))
        page.set_content(without(player.page(), part))
        assert not page.locator(".crdtviz").is_visible() and not page.get_by_text("Ctrl+Enter").is_visible()
        assert "browser" in page.locator("[class$=-words]").evaluate("e => getComputedStyle(e, '::before').content")
        assert not page.get_by_text(player.words()[-1]).is_visible(), "the question would be answered"
        assert ASK["question"] in page.locator("body").inner_text()
        page.locator("summary").click()
        assert page.locator("li").all_inner_texts() == player.words()
        assert errors == []

"""Put players on a page of their own, and read what they show."""

from crdtviz.pictures.player import Player
from tests.pictures.examples import renamed
from tests.runs.random_schedules import at_random

PEOPLE = {"a": "ana", "b": "ben", "c": "laptop", "w": "tea", "x": "milk", "y": "eggs", "z": "bread"}
STORY = "add ana milk 1\nmerge ana ben\nrem ben milk 2\nmerge ben ana"
TITLES = (
    "write mia Park; write noah Beach; mia -> noah; noah -> pia; write pia Garden; pia -> mia; write mia Zoo; "
    "write noah Lake; mia -> noah; noah -> pia; write pia Museum; pia -> noah; write mia Forest; noah -> mia; "
    "mia -> pia"
)
ASK = {"question": "Who sees milk?", "options": [("nobody", "Not quite."), ("only ana", "So it is.")]}
THEMES = {  # as JupyterLab sets them
    "light": "",
    "dark": "background:#111;--jp-layout-color0:#111;--jp-layout-color2:#424242;--jp-border-color2:#424242;"
    "--jp-ui-font-color1:rgba(255,255,255,.87);--jp-brand-color1:#2196f3;--jp-error-color0:#d32f2f",
}
MOST, MOST_WITH_CODE = 600, 645  # pixels; JupyterLab leaves 647 of a screen of 768


def story(family, seed):
    """Eight events of three people, with names as long as names are."""
    events = [renamed(event, PEOPLE) for event in at_random(family, 8, seed)]
    return Player(family, events, ["ana", "ben", "laptop"])


def document(players, width=1186):
    return f'<!DOCTYPE html><title>Players</title><body style="width:{width}px">' + "".join(p.html() for p in players)


def shown(player, what):
    """The texts that a person sees of some parts."""
    return [part.inner_text() for part in player.locator(what).all() if part.is_visible()]


def click_next(player):
    """Click with the mouse where Next is: in the corner of the timeline or, if that is scrolled away, of the window."""
    place = player.locator(".run").evaluate(
        """run => {
          const {left, top} = run.getBoundingClientRect();
          const frame = run.closest(".jp-WindowedPanel-outer").getBoundingClientRect();
          return [left + 85 * run.currentCSSZoom, Math.max(top, frame.top) + 15 * run.currentCSSZoom];
        }"""
    )
    player.page.mouse.click(*place)

"""Press the buttons of a playground."""

from crdtviz.types import FAMILIES

SCHEDULE = "add ana milk 1\nana -> ben\nrem ben milk 2\nben -> ana"


def press(ground, name):
    ground.buttons[name].click()


def taps(ground):
    """The enabled buttons on the phones, by tooltip."""
    return {tap.tooltip: tap for tap in ground.phones.taps.values() if not tap.disabled}


def choose(ground, words):
    taps(ground)[words].click()


def change(ground, k):
    """Make change number `k`: tap a phone. Before every tenth, save the page and start a new schedule."""
    if k % 10 == 0:
        press(ground, "Save")
        ground.kind.value = list(FAMILIES)[k // 10 % len(FAMILIES)]
        ground.story.value = ""
    able = [*taps(ground).values()]
    able[k % len(able)].click()
    assert ground.good, ground.says.value


def begin(ground):
    """Switch to another data type and back, which makes new phones."""
    ground.story.value, ground.kind.value = "", "or_set"
    ground.kind.value, ground.story.value = "lww_element_set", SCHEDULE

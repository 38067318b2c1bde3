"""Tap the phones of a game."""


def taps(stage):
    """The buttons on the phones that can be tapped, by what they do."""
    return {tap.tooltip: tap for tap in stage.phones.taps.values() if not tap.disabled}


def play(stage, *events):
    for words in events:
        taps(stage)[words].click()

"""The text of a run says what a purge does with each tombstone."""

import pytest

from crdtviz import Player, Trace
from tests import says

WAITS = "add ana milk; ana -> cy; rem ana milk; ana -> ben; ack ben ana; purge ana"
DROPS_ONE = f"{WAITS}; depart cy; add ana tea; rem ana tea; purge ana"


@pytest.mark.parametrize(
    ("schedule", "result"),
    [
        (WAITS, "milk stays … from cy."),
        (DROPS_ONE, "milk is dropped … tea stays … ben … does not cover"),
        ("purge ana", "no tombstone"),
    ],
)
def test_a_purge_is_explained_in_a_text_that_can_be_run_again(schedule, result):
    player = Player("tombstone_gc", schedule, versions="fixed")
    assert says(player.words()[-1], result)
    assert Trace("tombstone_gc", "fixed", str(player)).schedule == player.schedule


@pytest.mark.parametrize("arguments", [{"versions": ["fixed", "broken"]}, {"versions": "fixed", "explain": "nothing"}])
def test_it_is_not_said_of_a_version_that_purges_early_or_where_nothing_is_explained(arguments):
    assert "stays" not in str(Player("tombstone_gc", WAITS, **arguments))

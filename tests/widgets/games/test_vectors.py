"""The game Vectors: its cells fill with writes and merges, and it says which vector covers which."""

import re

from markupsafe import Markup

from crdtviz import Vectors
from crdtviz.widgets.games.vectors import TITLES
from tests import says
from tests.widgets.game import play, taps


def rows(game):
    """For each row of the table by its name: the filled cells of each replica, and the comparison."""
    found = {}
    for name, rest in re.findall(r'<th scope="row">(.*?)</th>(.*?)</tr>', game.table.value, flags=re.S):
        *cells, compared = re.findall(r"<td.*?</td>", rest, flags=re.S)
        found[name] = [cell.count("filled") for cell in cells], Markup(compared).striptags()
    return found


def test_a_write_fills_a_cell_and_a_merge_copies_the_cells_of_the_other_phone():
    game = Vectors()
    play(game, "mia writes Lake", "mia writes Zoo")
    assert rows(game)["mia knows"][0] == [2, 0] and rows(game)["noah knows"][0] == [0, 0]
    play(game, "noah merges mia's copy", "noah writes Pool")
    assert rows(game)["noah knows"][0] == [2, 1]
    assert rows(game)["Lake"] == ([1, 0], "") and rows(game)["Pool"] == ([2, 1], "covers Lake, Zoo")
    assert "✓" not in game.says.value, "no two of these writes are concurrent"


def test_it_is_won_by_a_write_that_covers_two_concurrent_ones():
    game = Vectors()
    play(game, "mia writes Lake", "noah writes Zoo", "noah merges mia's copy", "mia writes Pool")
    assert rows(game)["Pool"] == ([2, 0], "covers Lake concurrent with Zoo") and "✓" not in game.says.value
    play(game, "noah writes Roof")
    assert rows(game)["Roof"] == ([1, 2], "covers Lake, Zoo concurrent with Pool") and "✓" in game.says.value
    game.back.click()
    assert "Roof" not in rows(game) and "✓" not in game.says.value


def test_when_all_titles_are_used_it_says_how_to_go_on():
    game = Vectors()
    play(game, *(f"mia writes {title}" for title in TITLES))
    assert not any("writes" in words for words in taps(game)) and says(game.says.value, "start again")


def test_names_stay_text():
    assert "<b>x" not in Vectors(["<b>x", "noah", "pia"]).table.value

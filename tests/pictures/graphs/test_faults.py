"""A merge graph has each step that is blamed, and shows clearly in which box a step should have ended."""

import pytest

from crdtviz import Player
from crdtviz.pictures.graphs.shapes import Rect
from tests.pictures.graphs.examples import compared
from tests.pictures.graphs.reading import styled, texts


class PlainSet:
    """A set that ignores times, and merges by union."""

    def __init__(self, me, members):
        self.items = set()

    def add(self, item, time):
        self.items.add(item)

    def rem(self, item, time):
        self.items.discard(item)

    def merge(self, source):
        self.items |= source.items

    def view(self):
        return sorted(self.items)


def first_drawing(family, schedule, versions=None):
    return compared(Player(family, schedule, versions=versions).traces).drawings[0]


@pytest.mark.parametrize("versions", [[PlainSet], [PlainSet, "fixed"], [PlainSet, "broken", "fixed"]])
def test_a_users_class_should_be_in_a_box_with_all_updates_that_it_has_received(versions):
    drawing = first_drawing("lww_element_set", "add b x 1; add a x 2; rem a x 3; b -> a", versions)
    (box,) = styled(drawing.picture(4), Rect, "missed")
    assert texts(drawing, 4, box) == "nothing has steps 1, 2, 3"
    assert box.bottom < drawing.frame(drawing.graph.places[3]["a"]).y

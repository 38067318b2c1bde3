"""The row of dots: for every order of delivery, it shows the context that the data type has."""

from itertools import permutations

import pytest

from crdtviz import Dots, ScheduleError
from tests import says

ORDERS = [order for length in range(5) for order in permutations((1, 2, 3, 4), length)]


def after(dots, order):
    moment = dots.start
    for number in order:
        moment = moment.later[number]
    return moment


def zones(moment):
    return [dot.zone for dot in moment.dots]


def test_the_fixed_vector_ends_at_the_first_gap_and_the_cloud_has_the_rest():
    dots = Dots("fixed")
    for order in ORDERS:
        moment = after(dots, order)
        first_gap = min({1, 2, 3, 4, 5} - set(order))
        beyond = ["cloud" if number in order else "gap" for number in range(first_gap, 5)]
        assert zones(moment) == ["vector"] * (first_gap - 1) + beyond
        assert not any(dot.has("removed") for dot in moment.dots)
        assert set(moment.later) == {1, 2, 3, 4} - set(order)


def test_the_broken_version_keeps_only_notes_that_arrive_before_all_higher_ones():
    dots = Dots("broken")
    for order in ORDERS:
        kept = {number for place, number in enumerate(order) if number == max(order[: place + 1])}
        lost = {number for number, dot in enumerate(after(dots, order).dots, 1) if dot.has("removed")}
        assert lost == set(range(1, max(order, default=0))) - kept


@pytest.mark.parametrize(
    ("version", "order", "caption"),
    [
        ("fixed", (1,), "A1 … next … to 1"),
        ("fixed", (3,), "A3 … cloud … A1 and A2"),
        ("fixed", (2, 4, 3, 1), "A1 … gap … to 4 … A2, A3 and A4"),
        ("broken", (1, 3), "to 3 … claims A2"),
        ("broken", (2, 1), "A1 … seen … ignores pills"),
        ("attempt", (1,), "A1 … cloud … no gap"),
    ],
)
def test_the_caption_says_what_the_last_delta_did(version, order, caption):
    assert says(after(Dots(version), order).caption, caption)


def test_an_unknown_version_is_refused_with_the_known_ones():
    with pytest.raises(ScheduleError, match="broken.*attempt.*fixed"):
        Dots("mine")

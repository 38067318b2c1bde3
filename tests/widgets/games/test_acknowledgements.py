"""The table of lesson 05 agrees with the record's programs for every setting of its controls."""

import re
from itertools import product

import pytest
from markupsafe import Markup

from crdtviz import Acknowledgements, ScheduleError, solve

VERSIONS = "broken", "attempt", "fixed"
SETTINGS = list(product(range(3), range(3), [False, True], [False, True]))


def choose(table, phone, laptop, left, printer):
    table.reports["phone"].value = phone
    table.reports["laptop"].value = laptop
    table.laptop_left.value = left
    table.printer_reported.value = printer


def column(table, place):
    """Return the texts in a version's column, as its widget shows them."""
    _, _heading, *rows = table.children[-1].value.split("<tr")
    cells = [re.findall("<td>(.*?)</td>", row, flags=re.S) for row in rows]
    return [Markup(row[place]).striptags() for row in cells]


def purged(version, phone, laptop, left, printer):
    """Return which tombstones of the door's updates 1 and 2 the record's program purges."""
    reports = {"door": 2, "phone": phone, "laptop": laptop}
    acks = {name: {"door": number} for name, number in reports.items() if number}
    if printer:
        acks["printer"] = {}
    tombstones = [["eva", "door", 1], ["tom", "door", 2]]
    departed = ["laptop"] if left else []
    return solve("tombstone_gc", version, tombstones, acks, list(reports), departed)["purged"]


@pytest.mark.parametrize("version", VERSIONS)
def test_every_setting_has_the_minimum_and_the_result_of_solve(version):
    table = Acknowledgements()
    for setting in SETTINGS:
        choose(table, *setting)
        *devices, minimum, result = column(table, VERSIONS.index(version))
        numbers = [int(text) for text in devices if text.isdigit()]
        expected = purged(version, *setting)
        assert min(numbers) == int(minimum) == len(expected), setting
        assert ("purged" in result) == ("tom" in expected), setting
        is_right = ("tom" in expected) == ("tom" in purged("fixed", *setting))
        assert result.startswith("✓" if is_right else "✗"), setting


def test_the_broken_version_alone_does_not_give_the_right_result_away():
    table = Acknowledgements("broken")
    for setting in SETTINGS:
        choose(table, *setting)
        assert not re.search("[✓✗]|fixed|attempt", table.html() + str(table))


@pytest.mark.parametrize(("setting", "marks"), [((2, 1, True, False), "✓✗✓"), ((2, 2, False, True), "✗✗✓")])
def test_the_settings_that_the_lesson_asks_for_exist(setting, marks):
    table = Acknowledgements()
    choose(table, *setting)
    for place, mark in enumerate(marks):
        assert mark in column(table, place)[-1]


@pytest.mark.parametrize("version", ["mine", None, ["broken"]])
def test_an_unknown_version_is_refused(version):
    with pytest.raises(ScheduleError, match="broken"):
        Acknowledgements(version)

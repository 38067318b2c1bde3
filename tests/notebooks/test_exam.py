"""The answers in docs/exam.md, worked out by a program for each question.

To check a question with other names or numbers, change its test, and run: make test ARGS='-k test_question'
"""

from copy import deepcopy
from functools import reduce
from itertools import permutations

import pytest

from crdtviz import Trace, solve
from crdtviz.models import OrSet, TextFixed, covers

NAMES = ["ana", "ben"]


def final_views(family, version, schedule):
    """Return what Ana and Ben show at the end of a schedule."""
    trace = Trace(family, version, schedule, NAMES)
    return trace.views(len(trace))


def final_letters(schedule):
    """Return Ben's letters at the end of a schedule, each with its id and that of its parent."""
    ben = Trace("text", "fixed", schedule, NAMES).worlds[-1]["ben"]
    return [(each.letter, each.id, each.after) for each in ben.letters]


def test_question_1_last_writer_wins_set():
    def views(minute):
        schedule = f"add ben tea at 11; ben -> ana; rem ana tea at {minute}; ana -> ben"
        return final_views("lww_element_set", "fixed", schedule)

    assert views(5) == views(11) == [["tea"], ["tea"]]
    assert views(12) == [[], []]


def test_question_2_a_faulty_merge():
    class Longer:
        def __init__(self, me, members):
            self.items = []

        def add(self, item):
            self.items.append(item)

        def rem(self, item):
            self.items.remove(item)

        def merge(self, source):
            if len(source.items) > len(self.items):
                self.items = list(source.items)

        def view(self):
            return self.items

    schedule = "add ana milk; add ben eggs; ben -> ana"
    assert Trace("or_set", Longer, schedule, NAMES).wrong(3) == ["ana"]
    assert final_views("or_set", Longer, schedule + "; ana -> ben") == [["milk"], ["eggs"]]
    ana, _ = final_views("or_set", Longer, "add ana milk; ana -> ben; rem ana milk; ben -> ana")
    assert ana == ["milk"]


def test_question_3_tags():
    class Minute(OrSet):
        def tag(self, replica, element, counter):
            return replica, "10:15"

    ana, _ = final_views("or_set", Minute, "add ana milk; add ana eggs; rem ana milk; ben -> ana")
    assert ana == []


def test_question_4_version_vectors():
    park = {"mia": 2}
    beach = {"mia": 1, "noah": 1}
    garden = {"mia": 2, "noah": 1, "pia": 1}
    assert not covers(park, beach) and not covers(beach, park)
    assert covers(garden, park) and covers(garden, beach)


def test_question_5_causal_context():
    notes = [["note", "ana", number] for number in (2, 3, 4, 5)]
    ana = {"dots": notes, "vv": {"ana": 5}, "cloud": []}
    ben = {"dots": [["note", "ana", 4]], "vv": {"ana": 2}, "cloud": [["ana", 4]]}
    merged = solve("causal_context", "fixed", ana, ben)
    assert merged["dots"] == [["note", "ana", 3], ["note", "ana", 4], ["note", "ana", 5]]


def test_question_6_tombstones():
    def purged(departed):
        tombstones = [["tom", "door", 5]]
        acks = {"door": {"door": 5}, "phone": {"door": 5}, "laptop": {"door": 4}}
        members = ["door", "laptop", "phone"]
        return solve("tombstone_gc", "fixed", tombstones, acks, members, departed)["purged"]

    assert purged(departed=[]) == []
    assert purged(departed=["laptop"]) == ["tom"]


def test_question_7_a_design():
    def merge(a, b):
        return min(a[0], b[0]), max(a[1], b[1])

    readings = [(degrees, degrees) for degrees in (12, 7, 7, 19)]
    assert {reduce(merge, order) for order in permutations(readings)} == {(7, 19)}


def test_question_8_networks():
    entries = [1, 2, 2]  # one replica's entry after each of two increments; the second message arrives twice
    assert {reduce(max, order) for order in permutations(entries)} == {2}
    operations = [1 for _ in entries]
    assert sum(operations) == 3


def test_question_9_operations():
    def effect(total, operation):
        return 0 if operation == "reset" else total + operation

    def totals(by_ana, by_ben):
        ana = effect(effect(5, by_ana), by_ben)
        ben = effect(effect(5, by_ben), by_ana)
        return ana, ben

    assert totals("reset", +1) == (1, 0)
    assert totals(-5, +1) == (1, 1)
    assert totals(-5, -5) == (-5, -5)


def test_question_10_maps():
    cart = """
        set ana tea 1 1; set ana jam 1 1; ana -> ben
        set ana tea 2 2; rem ana jam 5
        set ben tea 2 3; set ben jam 2 4
        ana -> ben; ben -> ana
    """
    assert final_views("lww_map", "fixed", cart) == [["tea: 2"], ["tea: 2"]]
    tea = "increment ana; ana -> ben; increment ana; increment ben; ana -> ben; ben -> ana"
    assert final_views("counter", "fixed", tea) == [[3], [3]]


def test_question_11_text():
    edits = """
        insert ana 0 s; insert ana 1 t; ana -> ben
        insert ana 1 a; insert ana 2 r; insert ben 1 m
        ana -> ben; ben -> ana
    """
    assert final_views("text", "broken", edits) == [["smart"], ["sarmt"]]
    assert final_views("text", "fixed", edits) == [["smart"], ["smart"]]
    assert final_letters(edits)[1:4] == [
        ("m", (3, "ben"), (1, "ana")),
        ("a", (3, "ana"), (1, "ana")),
        ("r", (4, "ana"), (3, "ana")),
    ]


def test_question_12_the_tree_of_letters():
    class SkipsOne(TextFixed):
        def place(self, new):
            return min(super().place(new), self.right_of(new.after) + 1)

    edits = "insert ana 0 p; insert ana 1 t; ana -> ben; insert ben 1 l; insert ben 2 a; insert ana 1 n; ana -> ben"
    assert final_letters(edits) == [
        ("p", (1, "ana"), None),
        ("l", (3, "ben"), (1, "ana")),
        ("a", (4, "ben"), (3, "ben")),
        ("n", (3, "ana"), (1, "ana")),
        ("t", (2, "ana"), (1, "ana")),
    ]
    _, ben = final_views("text", SkipsOne, edits)
    assert ben == ["plnat"]


def test_question_13_tombstones_in_a_text():
    edits = "insert ana 0 n; insert ana 1 u; ana -> ben; insert ben 2 t; delete ben 1; insert ana 1 e"
    world = Trace("text", "fixed", edits, NAMES).worlds[-1]
    n, e, u = world["ana"].letters
    assert [letter.id for letter in world["ben"].letters] == [(1, "ana"), (2, "ana"), (3, "ben")]
    assert (e.id, e.after) == ((3, "ana"), n.id)

    def bens_text(new, purges):
        ben = deepcopy(world["ben"])
        if purges:
            ben.letters = ben.visible()
        ben.apply(new)
        return ben.view()

    assert bens_text(e, purges=False) == "net"
    assert bens_text(e, purges=True) == "nte"
    later = e._replace(id=(4, "ana"))
    assert bens_text(later, purges=False) == bens_text(later, purges=True) == "net"
    with pytest.raises(ValueError):
        bens_text(e._replace(after=u.id), purges=True)


def test_question_14_crdt_or_coordination():
    nine_loans = "increment ana; " * 9 + "ana -> ben"
    schedule = f"{nine_loans}; increment ana; increment ben; ana -> ben; ben -> ana"
    assert final_views("counter", "fixed", schedule) == [[11], [11]]

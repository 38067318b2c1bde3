"""Any value can be written, and values that a program can confuse look different."""

import logging
from collections import UserDict, deque
from dataclasses import dataclass
from fractions import Fraction
from threading import Lock
from types import SimpleNamespace

import numpy as np
import pycrdt
import pytest

from crdtviz.pictures.fields.values import written


@dataclass(frozen=True, slots=True)
class Dot:
    replica: str
    number: int


class Unreadable(UserDict):
    def __iter__(self):
        raise RuntimeError


def test_values_that_look_alike_get_different_texts():
    values = [9, "9", 9.0, b"9", None, "None", True, "True", "", " ", "a b", "a  b", "a\nb", "…"]
    values += [["a", "b"], ["a, b"], [["a"], "b"], ("a", "b"), {"a", "b"}, {"a": "b"}, {"a: b"}, 2**53, 2**53 + 1]
    in_a_browser = {" ".join(written(value).text.split()) for value in values}
    assert len(in_a_browser) == len(values) and "" not in in_a_browser


@pytest.mark.parametrize(
    ("value", "text"),
    [
        ({10, 9, -1, -20, 0.5, 1e-7}, "{-20, -1, 1e-07, 0.5, 9, 10}"),
        ({("a", 10): 0, ("a", 9): 1}, "{(a, 9): 1, (a, 10): 0}"),
        ({Dot("a", 10), Dot("a", 9)}, "{Dot(replica=a, number=9), Dot(replica=a, number=10)}"),
        (SimpleNamespace(seen={"b", "a"}), "SimpleNamespace(seen={a, b})"),
        (deque([2, Fraction(1, 3)]), "[2, 1/3]"),
        (np.array([0, 1]), "[0, 1]"),
    ],
)
def test_collections_and_objects_are_written_with_their_content(value, text):
    assert written(value).text == text


def test_what_cannot_be_read_has_only_its_type():
    for value in pycrdt.Doc(), Lock(), logging.getLogger("crdtviz"), object(), lambda: 0, iter([1]), Unreadable():
        assert written([1, value]).text == f"[1, <{type(value).__name__}>]"


def test_cycles_and_deep_nesting_end():
    cycle = {"n": 1}
    cycle["self"] = cycle
    assert written(cycle).text == "{n: 1, self: …}"
    chain = []
    for _ in range(5000):
        chain = [chain]
    assert written(chain).text.strip("[]") == "…"

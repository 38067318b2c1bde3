"""The page with the feedback for one submission."""

from math import inf
from unittest.mock import Mock

import pytest

from crdtviz import FAMILIES
from crdtviz.homework import scale
from crdtviz.homework.feedback import example, write_page
from crdtviz.homework.submission import take

SETS = FAMILIES["or_set"]


@pytest.mark.parametrize("replicas", [["a"], ["a", "b"]])
def test_the_page_explains_a_merge_only_if_there_are_two_replicas(replicas, tmp_path):
    steps = [("add", "a", "x"), ("rem", "a", "x"), ("add", "a", "x")]
    shown = example(SETS, SETS.versions["broken"], steps, replicas, "An example")
    result = {"file": "ana.py", "class": "OrSet", "parts": {}, "remarks": [], "doubts": [], "examples": [shown]}
    write_page(tmp_path / "page.html", {}, result, name="Ana", family="or_set")
    page = (tmp_path / "page.html").read_text(encoding="utf-8")
    assert "steps.txt" in page
    assert ("<code>merge a" in page) == (len(replicas) == 2)


class _CannotRemove(SETS.fixed):
    def rem(self, element):
        raise KeyError(element)


class _DoesNotRemove(SETS.fixed):
    def rem(self, element):
        pass


@pytest.mark.parametrize("version", [_CannotRemove, _DoesNotRemove])
def test_a_failed_test_is_cut_after_its_first_error_or_wrong_view(version):
    steps = [("add", "a", "x"), ("rem", "a", "x"), ("merge", "a", "b")]
    test = scale.Test("together", ["a", "b"], steps, 1)
    _, _, [(cut, _)] = take([test], SETS, version, Mock(), seconds=inf)
    assert list(cut) == steps[:2]

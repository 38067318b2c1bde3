"""The page with the feedback for one submission."""

import pytest

from crdtviz import FAMILIES
from crdtviz.homework.feedback import example, write_page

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

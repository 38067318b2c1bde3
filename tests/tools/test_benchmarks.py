"""The searches that `make bench` compares with ours still run, and find a plain mistake."""

import pytest

from crdtviz.types import FAMILIES
from tests.tools import benchmark, faults

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("search", [benchmark.ask, benchmark.stateful])
def test_hypothesis_finds_a_schedule_that_is_no_shorter_than_that_of_a_hunt(search):
    assert search("counter") >= benchmark.search("counter", "broken") > 0


@pytest.mark.parametrize("search", [faults.hunted, faults.stateful])
def test_a_search_for_faults_rejects_a_broken_version(search):
    with pytest.raises(AssertionError):
        search("counter", FAMILIES["counter"].version("broken"))

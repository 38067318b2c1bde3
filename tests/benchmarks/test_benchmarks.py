"""The searches that `make bench` compares with ours still run, and find a plain mistake."""

import pytest

from crdtviz.types import FAMILIES
from tests.benchmarks import faults

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("search", [faults.hunted, faults.stateful])
def test_a_search_for_faults_rejects_a_broken_version(search):
    with pytest.raises(AssertionError):
        search("counter", FAMILIES["counter"].version("broken"))

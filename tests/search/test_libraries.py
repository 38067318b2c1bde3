"""Real text libraries: the search accepts them whatever their order, and our fixed text is that of Automerge."""

import inspect
import json
import subprocess
from pathlib import Path

import pytest

from crdtviz import Trace, verify
from tests import says
from tests.runs.random_schedules import NAMES, at_random
from tests.search.libraries import Loro, Yjs, YjsWithOneId

LIBRARIES = [Yjs, Loro]


@pytest.mark.slow
@pytest.mark.parametrize("library", LIBRARIES)
def test_a_library_behind_a_short_adapter_is_accepted(library):
    assert says(verify("text", library).note, "2 replicas … 3 replicas … random")
    assert len([line for line in inspect.getsource(library).splitlines() if line]) <= 20


@pytest.mark.everyday
@pytest.mark.parametrize("library", LIBRARIES)
def test_a_library_is_right_with_a_text_that_differs_from_ours(library):
    different = 0
    for seed in range(30):
        trace = Trace("text", library, [*at_random("text", 20, seed)], NAMES)
        assert not trace.fails(), seed
        different += trace.views(20) != trace.twin.views(20)
    assert different > 5


def test_pycrdt_with_one_id_for_all_replicas_is_rejected():
    with pytest.raises(AssertionError) as caught:
        verify("text", YjsWithOneId)
    assert says(str(caught.value), "cannot tell the updates of a and b apart")


def _automerge_views(schedules):
    """For each schedule and each of its events, what all replicas show if their text is that of Automerge."""
    command = ["node", Path(__file__).with_name("automerge.mjs")]
    given = json.dumps({"names": NAMES, "schedules": schedules})
    done = subprocess.run(command, input=given, capture_output=True, text=True)
    assert done.returncode == 0, f"{done.stderr}\n`make test-all` installs Automerge."
    return json.loads(done.stdout)


@pytest.mark.slow
def test_our_fixed_text_is_that_of_automerge_after_every_step():
    schedules = [list(at_random("text", 25, seed)) for seed in range(300)]
    for schedule, theirs in zip(schedules, _automerge_views(schedules), strict=True):
        trace = Trace("text", "fixed", schedule, NAMES)
        for k in range(1, len(schedule) + 1):
            assert ["".join(view) for view in trace.views(k)] == theirs[k - 1], schedule[:k]

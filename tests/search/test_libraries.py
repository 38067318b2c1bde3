"""Real text libraries: the search accepts them whatever their order, and our fixed text is that of Automerge."""

import inspect

import pytest

from crdtviz import Trace, verify
from tests import says
from tests.cases import needs
from tests.runs.random_schedules import NAMES, at_random
from tests.search.libraries import Loro, Yjs, YjsWithOneId

LIBRARIES = [Yjs, pytest.param(Loro, marks=needs("loro"))]


@pytest.mark.slow
@pytest.mark.parametrize("library", LIBRARIES)
def test_a_library_behind_a_short_adapter_is_accepted(library):
    assert says(verify("text", library).note, "2 replicas … 3 replicas … random")
    assert len([line for line in inspect.getsource(library).splitlines() if line]) <= 20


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


def automerge_views(schedule):
    """Yield what all replicas show after each event, with an Automerge list as the text."""
    from automerge.core import ROOT, Document, ObjType, ScalarType

    start = Document(b"start")
    with start.transaction() as transaction:
        letters = transaction.put_object(ROOT, "text", ObjType.List)
    documents = {name: start.fork() for name in NAMES}
    for name, document in documents.items():
        document.set_actor(name.encode())
    for kind, name, *rest in schedule:
        if kind == "merge":
            documents[rest[0]].merge(documents[name])
        else:
            with documents[name].transaction() as transaction:
                if kind == "insert":
                    transaction.insert(letters, rest[0], ScalarType.Str, rest[1])
                else:
                    transaction.delete(letters, rest[0])
        values = [document.values(letters) for document in documents.values()]
        yield ["".join(letter for (_, letter), _ in text) for text in values]


@pytest.mark.slow
@needs("automerge")
def test_our_fixed_text_is_that_of_automerge_after_every_step():
    for seed in range(300):
        schedule = [*at_random("text", 25, seed)]
        trace = Trace("text", "fixed", schedule, NAMES)
        for k, views in enumerate(automerge_views(schedule), 1):
            assert ["".join(view) for view in trace.views(k)] == views, schedule[:k]

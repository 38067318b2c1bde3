"""`verify` tells right classes from wrong ones, and its message is a test that reproduces the mistake."""

import pytest

from crdtviz import verify
from tests import says
from tests.cases import slow
from tests.search.corpus import EXAMPLES, FOLDER, RIGHT, WRONG

pytestmark = pytest.mark.everyday


def cases(examples):
    """All examples. .ci/run includes the first one for each data type."""
    families, marked = set(), []
    for example in examples:
        case = slow if example.family in families else pytest.param
        marked.append(case(example, id=example.name))
        families.add(example.family)
    return marked


@pytest.mark.parametrize("example", cases(RIGHT))
def test_a_right_class_is_accepted(example):
    found = verify(example.family, example.load())
    assert says(found.note, "2 replicas … 3 replicas … random") and "share data" not in found.note
    assert "global variable" not in found.note


@pytest.mark.parametrize("example", cases(WRONG))
def test_a_wrong_class_is_rejected_with_a_test_that_fails(example):
    with pytest.raises(AssertionError) as caught:
        verify(example.family, example.load())
    if "class_dead" in example.name:  # each run changes the next one, so there is nothing to replay
        assert "`dead`" in str(caught.value)
        return
    names = {}
    exec(str(caught.value), names)
    (test,) = (held for name, held in names.items() if name.startswith("test_"))
    with pytest.raises(AssertionError):
        test()
    names[example.name.partition(":")[2]] = "fixed"
    test()


def test_every_file_is_listed():
    assert {name.partition(":")[0] for name in EXAMPLES} == {file.name for file in FOLDER.glob("*.py")}

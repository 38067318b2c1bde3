"""A message with kinds is an ordinary string for everybody who does not ask for them."""

import json
import pickle
from copy import deepcopy

from crdtviz.base.messages import Message, combined, kinds, without_kinds

ADVICE = combined("It fails.", "", combined("Count", Message(", or wait", "patience"), "."), separator=" ")


def test_parts_are_dropped_by_kind_and_not_by_wording():
    assert ADVICE == "It fails. Count, or wait." and kinds(ADVICE) == {"patience"}
    assert without_kinds(ADVICE, "patience") == "It fails. Count."
    assert without_kinds(ADVICE, "other") == without_kinds(str(ADVICE), "patience") == ADVICE


def test_a_message_can_be_copied_and_stored():
    for copy in (deepcopy(ADVICE), pickle.loads(pickle.dumps(ADVICE))):
        assert (copy, kinds(copy)) == (ADVICE, {"patience"})
    assert json.loads(json.dumps(ADVICE)) == ADVICE

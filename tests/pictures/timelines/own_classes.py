"""Runs of all designs and all classes of the corpus. As a program, it prints a digest of each one's timeline."""

import random
from hashlib import sha256
from unittest.mock import patch
from uuid import UUID

from crdtviz import Trace
from crdtviz.pictures.timelines.states_figure import TimelineSheet
from crdtviz.runs.network import Network
from crdtviz.runs.possible import following
from crdtviz.runs.world import new_world
from crdtviz.types import find
from tests.notebooks import designs
from tests.search.corpus import EXAMPLES

DESIGNS = {
    "OnePair": "lww_element_set",
    "OrderedPair": "lww_element_set",
    "OwnTombstones": "or_set",
    "AddReplaces": "or_set",
    "OneVector": "mv_register",
    "TaggedValues": "mv_register",
    "NumberedRemoves": "causal_context",
    "PassesAcksOn": "tombstone_gc",
}
CLASSES = [*DESIGNS, *EXAMPLES]
NAMES = ["a", "b", "c"]


def run_of(name, steps=16):
    """Run a class on a seeded schedule of the events that it has."""
    if name in DESIGNS:
        family, version = find(DESIGNS[name]), getattr(designs, name)
    else:
        family, version = find(EXAMPLES[name].family), EXAMPLES[name].load()
    chance = random.Random(name)
    network = Network(family.for_version(family.version(version)), new_world(family.fixed, NAMES))
    for _ in range(steps):
        possible = sorted(following(network.world, network.family, ["x", "y", "z"], times=(1, 9, 10)))
        merges = [event for event in possible if event[0] == "merge"]
        if merges and chance.random() < 0.3:
            possible = merges
        network.play(chance.choice(possible))
    return Trace(family, version, network.schedule, NAMES)


def print_digests():
    """Random data is seeded, so only the order of hashes can change what this prints."""
    with patch("uuid.uuid4", lambda: UUID(int=random.getrandbits(128))):
        for name in CLASSES:
            random.seed(0)
            sheet = TimelineSheet([run_of(name)])
            print(name, sha256(ascii([sheet.shapes, sheet.alt]).encode()).hexdigest())


if __name__ == "__main__":
    print_digests()

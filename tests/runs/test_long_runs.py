"""The work and the memory for a run grow with its length, also if it is full of mistakes."""

import subprocess
import sys
from dataclasses import replace
from random import Random
from unittest.mock import patch

import pytest

from crdtviz import FAMILIES, Player, Trace
from crdtviz.runs.states import attribute_text
from tests import REPOSITORY, says

PLAIN = "add {me} e{k}", "rem {me} e{old}"
CHANGES = {  # for each built-in data type: a change of a new element, and one of an old element
    "lww_element_set": ("add {me} e{k} {k}", "rem {me} e{old} {k}"),
    "or_set": PLAIN,
    "mv_register": ("write {me} v{k}", "write {me} v{k}"),
    "causal_context": PLAIN,
    "tombstone_gc": ("add {me} e{k}", "purge {me}"),
    "lww_map": ("set {me} e{k} v{k} {k}", "set {me} e{old} v{k} {old}"),
    "counter": ("increment {me}", "decrement {me}"),
    "text": ("insert {me} 0 {letter}", "insert {me} 1 {letter}"),
    "playlist": PLAIN,
}
MEASURED = """
import sys
from crdtviz.cli.entry import main
from tests.work import counting
with counting() as work:
    assert main(sys.argv[1:]) == 0
peak = next(line for line in open("/proc/self/status") if line.startswith("VmHWM")).split()[1]
print(work.calls, int(peak) / 1024, file=sys.stderr)
"""


def gossip(family, replicas, length):
    """Replicas take turns to change something, and to send their state to a random other one."""
    chance, names = Random(0), [f"r{number}" for number in range(replicas)]
    new, old = CHANGES[family]
    lines = []
    for k in range(length // 2):
        me = names[k % replicas]
        change = old if k > replicas and k % 3 == 0 else new
        lines.append(change.format(me=me, k=k, old=k - replicas, letter=chr(0x4E00 + k)))
        lines.append(f"merge {me} {chance.choice([name for name in names if name != me])}")
    return "\n".join(lines), names


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="other systems report memory differently")
@pytest.mark.parametrize(
    ("family", "version", "replicas", "million_calls"),  # about twice as many calls as each needs
    [
        ("lww_element_set", "attempt", 50, 24),
        ("or_set", "broken", 5, 5),
        ("mv_register", "attempt", 5, 5),
        ("causal_context", "attempt", 50, 13),
        ("tombstone_gc", "broken", 50, 14),
        ("lww_map", "broken", 50, 23),
        ("counter", "broken", 50, 5),
        ("text", "broken", 5, 30),
        ("playlist", "broken", 5, 37),
    ],
)
def test_a_run_at_the_limits_takes_little_work_and_memory(family, version, replicas, million_calls):
    """A wrong version does the most work: the fixed one runs next to it, and each mistake needs a cause."""
    schedule, _ = gossip(family, replicas, 1000)
    command = sys.executable, "-c", MEASURED, "run", family, version, "-"
    done = subprocess.run(command, input=schedule, capture_output=True, text=True, cwd=REPOSITORY, check=True)
    calls, megabytes = map(float, done.stderr.split()[-2:])
    assert calls < million_calls * 1e6 and megabytes < 200


@pytest.mark.everyday
def test_the_work_for_causes_does_not_grow_with_the_square_of_the_length():
    writes = []

    class Counted(FAMILIES["mv_register"].fixed):
        def write(self, value):
            writes.append(value)
            super().write(value)

    family = FAMILIES["mv_register"]
    family = replace(family, versions=family.versions | {"fixed": Counted})
    text = str(Player(family, *gossip("mv_register", 5, 1000), ["broken"]))
    assert "Because in step" in text and len(writes) < 20 * 500


@pytest.mark.parametrize("family", ["tombstone_gc", "or_set"])
def test_the_work_to_compare_states_does_not_grow_with_the_number_of_replicas(family):
    """A merge changes only one replica, so the states of the others need not be read again."""

    def attributes_read(replicas):
        names = [f"r{number}" for number in range(replicas)]
        merges = [f"merge r0 {names[1 + k % (replicas - 1)]}" for k in range(200)]
        player = Player(family, "\n".join(["add r0 x", *merges]), names, ["fixed"])
        with patch("crdtviz.runs.states.attribute_text", wraps=attribute_text) as read:
            player.words()
        return read.call_count

    assert 0 < attributes_read(50) < 2 * attributes_read(5)


def test_a_long_run_names_a_cause_that_lies_far_back():
    others = [f"add c e{number}" for number in range(300)]
    schedule = "\n".join(["add a x", "add b y", *others, "rem a x", "merge a b"])
    last = Player("or_set", schedule, ["a", "b", "c"], ["broken"]).words()[-1]
    assert says(last, "b shows nothing … Should be: y … in step 2 … tag 1")


def test_a_long_run_says_which_screens_are_still_wrong_without_repeating_them():
    others = [f"add c e{number}" for number in range(100)]
    schedule = "\n".join(["add a x", "add b y", "rem a x", "merge a b", *others])
    lines = Player("or_set", schedule, ["a", "b", "c"], ["broken"]).words()
    assert "Should be: y" in lines[3] and says(lines[-1], "wrong: b") and "Should be" not in lines[-1]


def test_a_trace_names_causes_at_any_step_of_a_long_run():
    trace = Trace("mv_register", "broken", *gossip("mv_register", 5, 400))
    last_wrong = max(k for k in range(401) if trace.wrong(k))
    assert last_wrong > 350 and trace.why(last_wrong)

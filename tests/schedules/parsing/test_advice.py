"""A line that a refusal suggests can be pasted, and then means what the refusal says."""

import random
import re

import pytest

from crdtviz import FAMILIES
from crdtviz.schedules.events import with_common
from tests.cases import everyday
from tests.schedules.messages import read, refusal
from tests.schedules.words import WORDS

PLAIN = ["ana", "server", "node-1", "t1", "7", "Ärztin"]
UNUSUAL = ["my phone", "the hub", "Phone A", "mom's", 'the "old" one', "a -> b", "x; y", "#1", "ERROR", "to", "a, b"]
SEEDS = [0, *map(everyday, range(1, 6))]


def in_quotes(name):
    return '"{}"'.format(name.replace('"', '""'))


def two_names(chance):
    """Return two names as they are typed, and as they are read."""
    typed = {name: name for name in PLAIN} | {"my tablet": "tablet", 'her "old laptop"': "old laptop"}
    odd_words = [word for word in WORDS if word.isascii() and word.isprintable() and word not in ("the", "The")]
    quoted = {in_quotes(name): name for name in [*UNUSUAL, *chance.sample(odd_words, 5)]}
    return zip(*chance.sample(sorted((typed | quoted).items()), 2))


def test_the_advice_for_a_name_with_a_space_keeps_its_quotes():
    assert '"my phone" -> server' in refusal('"my phone" syncs with server')


@pytest.mark.everyday
@pytest.mark.parametrize("seed", SEEDS)
def test_a_suggested_arrow_merges_the_same_replicas(seed):
    chance = random.Random(seed)
    pasted = 0
    for _ in range(150):
        typed, (one, other) = two_names(chance)
        line = chance.choice(["{} syncs with {}", "sync {} and {}", "{} and {} merge", "{} syncs {}"]).format(*typed)
        start = "{} adds tea\n{} adds jam\n".format(*typed)
        events, messages = read(start + line, replicas=[one, other])
        found = re.search("whom; write (?:an arrow, as in (.*)|(.*), or (.* <-> .*) for both directions)$", messages[0])
        assert events is None
        if not found:
            continue
        one_way, both_ways = found[1] or found[2], found[3]
        merges = [["merge", one, other], ["merge", other, one]]
        for listed in (None, [one, other]):
            for advice, meant in [(one_way, merges[:1]), (both_ways, merges)]:
                events, said = read(start + (advice or ""), replicas=listed)
                assert not advice or (events and events[2:] == meant), (start, advice, said)
        pasted += 1
    assert pasted > 130


@pytest.mark.parametrize("seed", SEEDS)
def test_the_suggested_acknowledgements_have_the_same_replicas(seed):
    chance = random.Random(seed)
    for _ in range(50):
        (typed, _), (other, _) = two_names(chance)
        message = refusal(f"door.ack({typed})", "tombstone_gc", ["door", other])
        first, second = re.search("write (ack .*) for that, or else (ack .*)$", message).groups()
        assert read(first, "tombstone_gc", ["door", other])[0] == [["ack", other, "door"]], message
        assert read(second, "tombstone_gc", ["door", other])[0] == [["ack", "door", other]], message


@pytest.mark.parametrize("item", [*UNUSUAL, "a name that is too long to be shown whole in a message", "back\\slash"])
@pytest.mark.parametrize(
    ("family", "kind", "rest"), [("or_set", "add", []), ("lww_element_set", "add", [5]), ("lww_map", "set", ["x", 5])]
)
def test_a_change_that_is_suggested_with_its_names_swapped_is_complete(family, kind, rest, item):
    line = " ".join(map(str, [kind, in_quotes(item), "ana", *rest]))
    suggested = re.search("put it first, as in (.*); otherwise", refusal(f"{line}\nana -> ben", family))[1]
    assert read(f"{suggested}\nana -> ben", family) == ([[kind, "ana", item, *rest], ["merge", "ana", "ben"]], [])


@pytest.mark.everyday
@pytest.mark.parametrize("seed", SEEDS)
def test_the_examples_in_a_refusal_are_steps_of_the_replicas_that_they_name(seed):
    chance = random.Random(seed)
    for _ in range(40):
        family = chance.choice(sorted(FAMILIES))
        _, names = two_names(chance)
        start = "sync from {} to {}\n".format(*map(in_quotes, names))
        examples = re.search(
            'write steps as in "(.*)", with a semicolon', refusal(f"{start}hello world", family, names)
        )
        kinds = []
        for example in examples[1].split('", "'):
            events, messages = read(start * 2 + example, family, sorted({*names, "phone", "tablet"}))
            assert events, (example, messages)
            kind, *arguments = events[-1]
            kinds.append(kind)
            assert all(str(argument) in example for argument in arguments), example
        assert sorted(kinds) == sorted(with_common(FAMILIES[family].events))


def test_the_columns_that_a_refusal_suggests_say_who_sends():
    assert '"from" and "to"' in refusal("op,replica,value\nwrite,b,x\nmerge,b,a", "mv_register")
    events = [["write", "b", "x"], ["merge", "a", "b"]]
    assert read("op,replica,value,from,to\nwrite,b,x\nmerge,,,a,b", "mv_register") == (events, [])

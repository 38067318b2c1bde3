"""Different names stay different, and no name is made of what is left over in a line."""

import json
import random
import re
from itertools import permutations

import pytest

from crdtviz import FAMILIES, Playground, Walkthrough, read_schedule
from crdtviz.schedules.reading import named_replicas
from crdtviz.schedules.writing import WHOSE
from tests import says
from tests.cases import slow
from tests.schedules.forms import FORMS
from tests.schedules.messages import read, refusal

LOG = "2027-01-05 10:00:01,123"


@pytest.mark.parametrize(
    ("family", "text", "one", "other"),
    [
        ("mv_register", "my laptop writes draft\nhis laptop writes final", "my laptop", "his laptop"),
        ("mv_register", "laptop writes draft\nHis laptop writes final", "laptop", "His laptop"),
        ("mv_register", "ana writes my draft\nben writes her draft", "my draft", "her draft"),
        ("or_set", "ana adds my key\nana removes her key", "my key", "her key"),
        ("or_set", "my phone -> your phone", "my phone", "your phone"),
        ("lww_map", "ana sets my title to x at 1\nana sets our title to y at 2", "my title", "our title"),
        ("tombstone_gc", "ana adds x\nmy printer observes ana\nher printer observes ana", "my printer", "her printer"),
    ],
)
def test_names_that_differ_in_whose_they_are_need_quotes(family, text, one, other):
    assert says(refusal(text, family), f'"{one}" … "{other}" … "…" around')
    for name in (other, one):
        text = text.replace(f"{name} ", f'"{name}" ', 1) if f"{name} " in text else text.replace(name, f'"{name}"')
    events, _ = read(text, family)
    assert {one, other} <= {part for event in events for part in event}


@pytest.mark.parametrize(
    "text", ["my phone adds tea\nMy phone -> the server\nserver removes the tea", "phone adds tea\nthe phone -> server"]
)
def test_a_name_that_always_has_the_same_owner_or_only_an_article_is_one_name(text):
    events, messages = read(text)
    assert events[:2] == [["add", "phone", "tea"], ["merge", "phone", "server"]] and not messages


@pytest.mark.everyday
@pytest.mark.parametrize("word", ["my", "the"])
def test_a_name_with_quotes_is_not_shortened_where_it_lacks_them(word):
    name = f"{word} phone"
    assert says(refusal(f'"{name}" adds tea\n{name} -> server'), f'line 2 … "{name}" … "…" around')
    assert says(refusal(f'ana adds "{name}"\nana removes {name}'), f'line 2 … "{name}" … "…" around')
    replicas = [name, "phone"]
    assert says(refusal(f"{name} adds tea", replicas=replicas), f'"{name}" … "…" around')
    walkthrough, playground = Walkthrough("or_set", "add phone x", replicas), Playground("or_set", "", replicas)
    for panel, field in [(walkthrough, walkthrough.steps), (playground, playground.story)]:
        field.value = f"{name} adds tea"
        assert says(panel.says.value, f"✗ … {name} … around")


def test_the_names_of_a_schedule_are_plain_strings():
    text, grammar = "my phone adds the tea", FAMILIES["or_set"].events
    [event], replicas = read_schedule(text, named_replicas(text, grammar), grammar)
    assert {type(name) for name in (*event, *replicas)} == {str}


def test_a_listed_replica_stands_only_for_a_name_with_the_same_letters():
    assert says(refusal("add Strauss tea", replicas=["Strauß"]), "unknown replica")


NOUNS = ["laptop", "key", "node", "Phone", "PC", "Maße", "Masse", "box"]
SENTENCES = [
    {"add": "{} adds {}", "merge": "{} -> {}"},
    {"add": "{}: add {}", "merge": "sync {} to {}"},
    {"add": "add {} {}", "merge": "merge {} {}"},
    {"add": "add {1} on {0}", "merge": "{1} merges {0}'s copy"},
    {"add": "add,{},{}", "merge": "{1} pulls from {0}"},
]
FRONTS = ["", "", "1. ", "- ", "9:05 ", "t1: ", "INFO:root:", f"{LOG} - app - INFO - "]


def similar_names(chance):
    """Return two names that have a word in common, and differ in more than case and an article."""
    noun = chance.choice(NOUNS)
    owners = [f"{word} {noun}" for word in (*sorted(WHOSE - {"the"}), "old", "new", "Ana's")]
    labelled = [f"{noun}{label}" for label in (" A", " B", " 1", " 2", "1", "-a", "s", "'s")]
    return chance.sample(chance.choice([owners, labelled, [noun, *owners], [noun, *labelled], NOUNS]), 2)


def written(events, chance):
    """Write events as people do, who often leave out the quotes."""
    if chance.random() < 0.3:
        text = chance.choice(list(FORMS.values()))(events, FAMILIES["or_set"].events)
        return text.replace('"', "") if chance.random() < 0.5 else text
    sentences, front = chance.choice(SENTENCES), chance.choice(FRONTS)
    lines = []
    for kind, *names in events:
        names = [f'"{name}"' if chance.random() < 0.2 else name for name in names]
        lines.append(front + sentences[kind].format(*names))
    return "\n".join(lines)


@pytest.mark.parametrize("seed", [0, *map(slow, range(1, 10))])
def test_two_names_never_become_one_replica_or_item(seed):
    chance = random.Random(seed)
    understood = 0
    for _ in range(300):
        one, other = similar_names(chance)
        if chance.random() < 0.5:
            place, replicas = 1, [one, other, "hub"]
            events = [("add", one, "tea"), ("add", other, "jam"), ("merge", one, "hub"), ("merge", other, "hub")]
        else:
            place, replicas = 2, ["ana", "hub"]
            events = [("add", "ana", one), ("add", "ana", other), ("merge", "ana", "hub")]
        text = written(events, chance)
        for listed in (None, replicas):
            found, _ = read(text, replicas=listed)
            if found:
                understood += 1
                assert len(found) == len(events) and found[0][place] != found[1][place], text
                assert place == 2 or found[2][1] != found[3][1], text
    assert understood > 200, "refusing everything is no solution"


@pytest.mark.parametrize(
    ("family", "text"),
    [
        ("mv_register", "T1: write hello world"),
        ("mv_register", "T1: write hello world\nT1 -> T2\nT2: write hello again"),
        ("mv_register", "T1 writes hello world"),
        ("mv_register", "T1: write: hello, world"),
        ("or_set", "t1: add oat milk"),
        ("or_set", "t1: add the oat milk"),
        ("or_set", "[t1] add oat milk\n[t2] remove oat milk"),
        ("or_set", "t1: add milk\nt1: merge old phone"),
        ("lww_map", "t1: set title hello world"),
    ],
)
def test_the_first_word_of_an_item_is_no_replica_after_a_name_like_t1(family, text):
    assert says(refusal(text, family), 'nowhere else as a replica … "…" around')


def test_t1_is_a_time_if_the_replica_after_it_is_known():
    events = [["add", "ana", "tea"], ["merge", "ana", "ben"], ["rem", "ben", "tea"]]
    assert read("t1: add ana tea\nt2: ana -> ben\nt3: rem ben tea") == (events, [])
    assert read("t1: add ana tea", replicas=["ana"]) == (events[:1], [])


@pytest.mark.parametrize("logger", ["app", "my_app.sync", "simple-example", "root"])
def test_the_format_of_the_logging_cookbook_is_read_unless_it_reports_trouble(logger):
    text = f"{LOG} - {logger} - INFO - phone: add milk\n{LOG} - {logger} - DEBUG - phone -> tablet"
    assert read(text) == ([["add", "phone", "milk"], ["merge", "phone", "tablet"]], [])
    assert read(f"{LOG} - {logger} - INFO - phone adds milk") == ([["add", "phone", "milk"]], [])
    for level in ("WARNING", "ERROR", "CRITICAL"):
        assert says(refusal(text.replace("INFO", level)), f"line 1 … marked {level}")


@pytest.mark.parametrize(
    "line",
    [
        "- phone - INFO - add oat milk",
        "- INFO - app - phone: add milk",
        "- app - phone: add milk",
        "app ERROR phone: add milk",
        "| app | phone: add milk",
        "INFO app      phone: add milk",
        "pid=12 phone: add milk",
    ],
)
def test_other_fields_of_a_log_become_no_name(line):
    assert "not understood" in refusal(f"{LOG} {line}")


@pytest.mark.parametrize(("verb", "other"), [("merge", "value"), ("sync", "item"), ("push", "value"), ("merge", "to")])
def test_the_order_of_named_columns_makes_no_difference(verb, other):
    results = []
    for order in permutations({"op": verb, "replica": "b", other: "a"}.items()):
        table = "\n".join(",".join(row) for row in zip(*order))
        results += [read(table)[0], read(json.dumps(dict(order)))[0]]
    says_who_sends = verb == "push" or other == "to"
    assert results == [[["merge", "b", "a"]] if says_who_sends else None] * len(results)


@pytest.mark.everyday
@pytest.mark.parametrize("noun", ["Phone", "Computer", "PC", "Device", "node", "Gerät"])
@pytest.mark.parametrize("labels", ["AB", "12"])
@pytest.mark.parametrize(
    ("family", "text", "own"),
    [
        ("or_set", "{0} adds tea\n{0} -> {1}\n{1} removes tea", "add {0} tea\nmerge {0} {1}\nrem {1} tea"),
        ("or_set", "add {0} tea\nmerge {0} {1}", "add {0} tea\nmerge {0} {1}"),
        ("or_set", "add {0} tea\nmerge {0} hub\nhub -> {1}", "add {0} tea\nmerge {0} hub\nmerge hub {1}"),
        ("or_set", "add tea on {0}; {1} merges {0}'s copy", "add {0} tea\nmerge {0} {1}"),
        (
            "or_set",
            "{0} pulls from hub\n{1} reads hub's list\nhub -> {0}",
            "merge hub {0}\nmerge hub {1}\nmerge hub {0}",
        ),
        ("counter", "increment {0}\nincrement {1} by 2\n{0} -> {1}", "increment {0}\nincrement {1} 2\nmerge {0} {1}"),
        ("lww_element_set", "{0} adds tea at 5\nsync {0} to {1} at 6", "add {0} tea 5\nmerge {0} {1}"),
        ("text", "insert {0} 0 x\n{0} -> {1}\ndelete {1} 0", "insert {0} 0 x\nmerge {0} {1}\ndelete {1} 0"),
    ],
)
def test_any_word_with_a_label_is_a_replica(family, text, own, noun, labels):
    names = [f"{noun} {label}" for label in labels]
    events, _ = read(own.format(*(f'"{name}"' for name in names)), family)
    for listed in (None, [*names, "hub"]):
        assert events and read(text.format(*names), family, listed) == (events, [])


@pytest.mark.parametrize("line", ["add PC 1 tea", "reset phone A", "ana -> node 1"])
def test_a_label_that_could_be_something_else_is_read_if_its_replica_is_listed(line):
    assert says(refusal(line), "nowhere else as a replica")
    events, messages = read(line, replicas=["ana", "PC 1", "phone A", "node 1"])
    assert events and not messages


@pytest.mark.parametrize(
    ("family", "text"),
    [
        ("or_set", "add ana 2 eggs"),
        ("or_set", "Add Ana 2 eggs\nRemove Ana 2 eggs"),
        ("or_set", "ana,5,add,milk"),
        ("or_set", "ana -> ben 5\nana -> ben 7"),
        ("or_set", "Ana -> Ben 5\nBen adds tea"),
        ("or_set", "Later A adds tea"),
        ("or_set", "Meanwhile B adds tea\nB -> A"),
        ("or_set", "R merges only C's copy"),
        ("or_set", "R receives only C's update"),
        ("lww_element_set", "Ana adds tea 5\nAna -> Ben 6"),
        ("text", "delete ana 0 2"),
    ],
)
def test_a_number_or_a_letter_next_to_a_name_is_not_taken_for_its_label(family, text):
    assert refusal(text, family)


@pytest.mark.parametrize("text", ["increment PC 1", "increment node 1\ndecrement node 2"])
def test_a_number_that_can_be_a_label_or_an_amount_is_refused(text):
    assert says(refusal(text, "counter"), 'part of the name … "by"')
    assert read(re.sub(r" (\d)", r" by \1", text), "counter")[0]


def test_the_last_word_of_a_line_makes_no_label_in_the_next_one():
    assert says(refusal("ana adds sync\nben 2 pulls from ana\nadd ben 5 eggs"), "line 3 … not understood")


def test_a_final_s_is_not_dropped_if_it_belongs_to_another_replica():
    start = "mom adds tea\nmom's adds jam\n"
    assert says(refusal(f"{start}sync mom's to hub"), "line 3 … mom's … arrow")
    assert read(f"{start}hub merges mom's copy")[0][-1] == ["merge", "mom", "hub"]


@pytest.mark.parametrize(
    ("family", "text", "own"),
    [
        ("counter", "increment Ana 2; increment Ana 1; Ana -> Ben", "increment Ana\n" * 3 + "merge Ana Ben"),
        ("or_set", "t1 A adds tea\nsync A into B\nthen B -> A", "add A tea\nmerge A B\nmerge B A"),
    ],
)
def test_a_reading_without_labels_comes_first(family, text, own):
    assert read(text, family) == read(own, family)

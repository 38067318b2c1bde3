"""Any English word or first name can be a name: in quotes it is never refused, and without them never misread.

The words and the first names come from the package Faker (MIT licence).
"""

import random
import re
from itertools import product

import pytest
from faker.providers.lorem.en_US import Provider as English
from faker.providers.person.en import Provider as People

from crdtviz import FAMILIES
from crdtviz.schedules.parsing import doubts, forms, phrases, tables, tokens
from crdtviz.schedules.writing import WHOSE
from tests.cases import slow
from tests.schedules.forms import FORMS
from tests.schedules.messages import read

WORD = "zzz"  # where the word stands in a schedule
OTHER_NAMES = {"phone", "tablet", "milk", "note"}
# With one of these, a line such as `t1 sync into tablet` or `set phone note to 5` is a sentence with another meaning.
SMALL_WORDS = {"as", "to", "into", "onto", *WHOSE}
OTHER_ADVICE = {"all", "everything", "with", "send", "sends", "sent"}  # their refusals are about their usual meaning

SCHEDULES = [
    ("or_set", [("add", "phone", WORD), ("merge", "phone", "tablet"), ("rem", "tablet", WORD)]),
    ("or_set", [("add", WORD, "milk"), ("merge", WORD, "tablet"), ("rem", "tablet", "milk")]),
    ("or_set", [("add", "phone", "milk"), ("merge", "phone", WORD), ("rem", WORD, "milk")]),
    ("mv_register", [("write", "phone", WORD), ("merge", "phone", "tablet")]),
    ("lww_map", [("set", "phone", WORD, "milk", 5), ("merge", "phone", "tablet")]),
    ("lww_map", [("set", "phone", "note", WORD, 5), ("merge", "phone", "tablet")]),
    ("lww_map", [("set", WORD, "note", "milk", 5), ("merge", WORD, "tablet")]),
]
# The sentences of docs/schedules.md, and some of forms.py. The other forms are in FORMS.
SENTENCES = [
    {"add": "{} adds {}", "rem": "{} removes {}", "write": "{} writes {}", "set": "{} sets {} to {} at {}"},
    {"add": "{} added {}", "rem": "{} deleted {}", "write": "{} wrote {}", "set": "{} changed {} to {} at {}"},
    {"add": "{}: add {}", "rem": "{}: remove {}", "write": "{}: write {}", "set": "{}: set {} to {} at {}"},
]
MERGES = ["{0} -> {1}", "{1} pulls from {0}", "sync {0} {1}"]
LABELS = ["", "9:05 ", "- ", "t1 ", "INFO:root:"]


def templates():
    """Yield each schedule in each form, as its data type, its text and its events."""
    for family, events in SCHEDULES:
        for form in FORMS.values():
            yield family, form(events, FAMILIES[family].events), events
        for changes, merge, label in product(SENTENCES, MERGES, LABELS):
            sentences = {**changes, "merge": merge}
            lines = [label + sentences[kind].format(*arguments) for kind, *arguments in events]
            yield family, "\n".join(lines), events
    for form in ("phone inserts {} at 0", "insert phone 0 {}"):
        yield "text", form.format(WORD), None


TEMPLATES = list(templates())


def events_with(word, events):
    if events is None:
        return [["insert", "phone", place, letter] for place, letter in enumerate(word)]
    return [[word if part == WORD else part for part in event] for event in events]


def is_refused(word, template):
    """Check a word in one template, and return whether it is refused without quotes."""
    family, text, events = template
    meant = events_with(word, events)
    in_quotes = re.sub(f"(?<![\"'“]){WORD}", f'"{WORD}"', text).replace(WORD, word)
    assert read(in_quotes, family)[0] == meant, in_quotes

    if word.lower() in SMALL_WORDS:
        return False
    plain = text.replace(WORD, word)
    found, messages = read(plain, family)
    assert found in (meant, None), plain
    assert found or '"…" around' in messages[0] or word.lower() in OTHER_ADVICE, plain
    return found is None


def usable(words):
    return sorted(word for word in set(words) if word.isalpha() and word.lower() not in OTHER_NAMES)


def english_words():
    words = list(English.word_list)
    for more in English.parts_of_speech.values():
        words += more
    return usable(words)


def words_that_the_reader_knows():
    """Return all words in the patterns and lists of the reader. Only these can be taken for something else."""
    words = []
    for module in (doubts, forms, phrases, tables, tokens):
        for name, value in vars(module).items():
            if name.isupper():
                words += re.findall("[a-z]{2,}", str(getattr(value, "pattern", value)))
    return usable(words)


@pytest.mark.everyday
@pytest.mark.parametrize("count", [100, slow(2000)])
@pytest.mark.parametrize(("words", "share"), [(english_words(), 0.02), (usable(People.first_names), 0.005)])
def test_ordinary_words_and_first_names_are_read_and_few_need_quotes(words, share, count):
    chance = random.Random(1)
    refused = 0
    for word in chance.sample(words, count):
        refused += sum(is_refused(word, template) for template in chance.sample(TEMPLATES, 3))
    assert refused <= share * 3 * count


@pytest.mark.slow
@pytest.mark.parametrize("spelling", [str.lower, str.capitalize])
def test_no_word_that_means_something_to_the_reader_is_misread(spelling):
    chance = random.Random(1)
    refused = []
    for word in words_that_the_reader_knows():
        refused += [is_refused(spelling(word), template) for template in chance.sample(TEMPLATES, 30)]
    assert any(refused) and not all(refused), "some of these words need quotes, and some do not"

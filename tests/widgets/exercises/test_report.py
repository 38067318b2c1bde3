"""The result of an exercise begins with its verdict and one reason, whatever the code does."""

import re
from dataclasses import replace
from functools import cache

import pytest
from markupsafe import Markup

from crdtviz import FAMILIES, Exercise, Trace, Workshop
from crdtviz.models import joined
from crdtviz.records.failed_tests import MOST
from crdtviz.runs.merge_laws import violated_law
from crdtviz.runs.wording import contrast
from crdtviz.widgets.exercises import stories
from crdtviz.widgets.exercises.report import CONSEQUENCE
from tests import says
from tests.cases import everyday, slow
from tests.widgets.answers import PEOPLE, Operations, both_ways, loops, raises, right

LWW = "lww_element_set"
judged = cache(Workshop)


def page(result):
    """The HTML of a result, without styles and scripts."""
    html = str(result._repr_mimebundle_()["text/html"])
    return re.sub(r"<(style|script)>.*?</\1>", "", html, flags=re.S)


def card(result):
    """The text of the card, which has to be the first on the page, and the first of the plain text."""
    before, inside = re.match(r'(.*?)<div class="crdtviz-verdict.*?>(.*?)</div>', page(result), flags=re.S).groups()
    title = result.report.title
    assert result.solved == title.startswith("✓")
    text = Markup(inside).striptags()
    assert Markup(before).striptags() == "" and text.startswith(title)
    assert result._repr_mimebundle_()["text/plain"].startswith(f"{title}. {result.reason}")
    assert result.reason and not re.search(r"\. [A-Z]", result.reason), "the reason is one sentence"
    return text


def typo(self, source):
    self.adds = joined(self.adds, source.adds)
    self.remove = joined(self.removes, source.removes)


def interrupted(self, source):
    if "milk" in self.adds:
        raise KeyboardInterrupt
    right(self, source)


def fails_a_test(self, source):
    if "v" not in source.removes:
        right(self, source)


def crashes_in_a_test(self, source):
    both_ways(self, source)
    assert "v" not in source.removes


class Maximum:
    def __init__(self, me, members):
        self.me, self.counts = me, dict.fromkeys(members, 0)

    def increment(self):
        self.counts[self.me] += 1

    def decrement(self):
        self.counts[self.me] -= 1

    def merge(self, source):
        self.counts = joined(self.counts, source.counts)

    def view(self):
        return sum(self.counts.values())


@pytest.mark.parametrize(
    ("family", "rule", "reason"),
    [
        (LWW, both_ways, "b shows nothing … x"),
        (LWW, typo, "self.remove … self.removes"),
        (LWW, raises, "TypeError … line … self.adds + source.adds"),
        (LWW, crashes_in_a_test, "AssertionError … line … test"),
        (LWW, "merge", "Pass the function"),
        ("or_set", lambda *_: None, "None … return"),
        ("or_set", Maximum, "lacks … add"),
        ("causal_context", lambda self, counter, known: counter == known + 1, "TypeError … line"),
        everyday("tombstone_gc", lambda self, devices, reporters, departed: devices | reporters, "keeps the tombstone"),
        ("counter", Maximum, "shows 0 … -1 … goes down"),
        (replace(FAMILIES["counter"], title="Mine"), lambda self, change: None, "shows 0 … 1"),
    ],
)
def test_a_wrong_answer_gets_the_card(family, rule, reason):
    assert says(card(judged(family, rule)), f"✗ Not yet … {reason}")


def test_code_that_fails_only_a_test_is_not_solved(no_search):
    assert says(card(Workshop(LWW, fails_a_test)), "✗ Not yet … fails the test")


@pytest.mark.everyday
def test_a_right_rule_passes_all_tests_and_the_full_search():
    workshop = judged(LWW, right)
    assert says(str(workshop.report), "✓ … All 45 tests … 5 steps … longer random")
    assert not workshop.report.label  # that of a counterexample


def test_tests_that_miss_a_mistake_are_mentioned_once_and_not_on_the_card():
    workshop = judged(LWW, both_ways)
    assert "tests" not in card(workshop) and page(workshop).count("All 45 tests pass, but") == 1
    assert "All 45 tests pass, but" in str(workshop.report)


def test_tests_are_not_said_to_miss_a_mistake_if_none_was_found():
    assert not Workshop(LWW, right, seconds=0.001).report.missed


@pytest.mark.parametrize(("family", "rule"), [(LWW, both_ways), ("counter", Maximum)])
def test_the_evidence_for_a_law_is_folded_if_a_cause_is_named(family, rule):
    workshop = judged(family, rule)
    consequence = str(workshop.report.more[CONSEQUENCE])
    assert consequence and not workshop.report.notes
    assert Markup(page(workshop)).unescape().count(consequence) == 1


def test_an_error_does_not_blame_self_for_a_name_that_source_lacks():
    reason = judged(LWW, lambda self, source: source.remove).reason
    assert says(reason, "no attribute 'remove' … source.remove") and "self has" not in reason


class SendsTotal:
    def __init__(self, me, members):
        self.total = 0

    def increment(self):
        self.total += 1
        return self.total

    def decrement(self):
        self.total -= 1
        return self.total

    def apply(self, operation):
        self.total = operation

    def view(self):
        return self.total


def test_the_card_of_an_operation_based_class_says_which_operation_arrived():
    assert says(card(judged("counter", SendsTotal)), "✗ Not yet … showed 1 before … apply(1)")


def test_an_update_that_returns_no_operation_is_named():
    class Silent(SendsTotal):
        def decrement(self):
            self.total -= 1

    assert says(card(judged("counter", Silent)), "✗ Not yet … decrement … returned None")


def test_a_wrong_update_is_not_blamed_on_the_merge():
    class WrongSign(Maximum):
        def view(self):
            return -super().view()

    assert "merg" not in card(judged("counter", WrongSign))


@pytest.mark.slow
def test_code_that_does_not_finish_is_not_solved(short_limits):
    assert says(card(Workshop(LWW, loops, seconds=0.3)), "✗ Not yet … does not finish … infinite loop")


def test_a_search_that_runs_out_of_time_has_no_verdict_and_names_the_remedy():
    workshop = Workshop(LWW, right, seconds=0.001)
    assert says(card(workshop), "Not finished … seconds=0.004")
    assert not workshop.solved and "✗" not in page(workshop) + str(workshop.report)


def test_more_time_is_no_remedy_for_a_search_that_runs_out_of_memory(limit_memory, few_runs):
    limit_memory(10**4)
    workshop = Workshop(LWW, right)
    assert card(workshop).startswith("Not finished") and "seconds" not in page(workshop) and "memory" in page(workshop)


def test_an_interrupted_search_has_no_verdict():
    assert says(card(Workshop(LWW, interrupted, *PEOPLE)), "Not finished … interrupted")


def test_a_failed_test_is_a_verdict_although_the_search_does_not_finish(limit_memory, few_runs):
    limit_memory(10**4)
    assert says(card(Workshop(LWW, fails_a_test)), "✗ Not yet … fails the test")


def test_the_steps_follow_their_introduction_and_then_come_hints_and_tests():
    html = page(judged(LWW, typo))
    _, _, after = html.partition("counterexample:</p>")
    assert Markup(after.partition("data-trusted>")[0] + ">").striptags() == ""
    assert says(after, 'class="crdtviz  … Hint … tests fail')


@pytest.mark.everyday
@pytest.mark.parametrize("family", [LWW, "or_set", "mv_register", "causal_context", "tombstone_gc"])
def test_a_few_failing_tests_can_be_opened(family):
    workshop = Workshop(family, FAMILIES[family].versions["broken"])
    assert 0 < len(workshop.report.failed) <= MOST
    for test in workshop.report.failed:
        assert test.steps and test.expected != test.actual
        assert says(Markup(page(workshop)).unescape(), f"<summary> … {test.name} … {test.expected} … {test.actual}")


@pytest.mark.parametrize("family", [LWW, "or_set", "mv_register", "causal_context", "tombstone_gc", "counter", "text"])
def test_each_lesson_has_a_story_in_which_the_broken_version_is_wrong(family):
    story = stories.opening_story(family, FAMILIES[family].fixed)
    scene = story["schedule"], story["replicas"]
    assert Trace(family, "broken", *scene).fails() and not Trace(family, "fixed", *scene).fails()


@pytest.mark.everyday
@pytest.mark.parametrize(("family", "rule", "story"), [(LWW, right, "milk"), slow("counter", Operations, "north")])
def test_a_solved_exercise_replays_the_opening_story(family, rule, story):
    workshop = judged(family, rule)
    assert card(workshop).startswith("✓ Solved") and "but" not in card(workshop)
    assert says(workshop.report.player, f"{story} … broken … yours") and 'class="crdtviz ' in page(workshop)


def test_a_whole_set_and_a_family_of_your_own_get_no_story():
    counter = FAMILIES["counter"]
    assert stories.opening_story("or_set", Maximum) is None
    assert stories.opening_story(replace(counter, title="Mine"), counter.fixed) is None


@pytest.mark.parametrize(("mistake", "reason"), [(raises, "TypeError"), slow(loops, "loop"), (typo, "ana shows milk")])
def test_code_that_fails_only_in_the_story_is_not_solved(mistake, reason, no_search):
    def merge(self, source):
        (mistake if "milk" in source.removes else right)(self, source)

    assert says(card(Workshop(LWW, merge)), f"✗ Not yet … {reason}")


@pytest.mark.slow
def test_a_device_need_not_wait_for_itself():
    assert Workshop("tombstone_gc", lambda self, devices, reporters, departed: devices - {self.me}).solved


def test_a_law_names_the_attribute_in_which_two_states_differ():
    version = type("Typo", (FAMILIES[LWW].base,), {"merge": typo})
    assert "self.remove`" in violated_law(Trace(LWW, version, "add a x 1", ["a", "b"]))


@pytest.mark.parametrize(
    ("one", "other"), [([1], ["1"]), (["nothing"], []), (["a and b"], ["a", "b"]), ([object()], [object()])]
)
def test_different_views_never_read_the_same(one, other):
    first, second = contrast(one, other)
    assert first != second


@pytest.mark.parametrize(
    "answer", [{"Mia": 1, "Noah": 2}, {"M": 1, "N": 2}, {"noah ": 2.0, "MIA": 1}, {"mia": "1", "noah": "2"}]
)
def test_harmless_spellings_of_a_vector_are_accepted(answer):
    assert card(Exercise("numbers", answer)).startswith("✓ Solved")


@pytest.mark.parametrize(
    ("name", "answer"),
    [
        ("numbers", {"mia": 0, "noah": 0}),
        ("numbers", {"mia": 0, "Mia": 1, "noah": 2}),
        ("numbers", {"mia": True, "noah": 2}),
        ("numbers", {"mia": 1.5, "noah": 2}),
        ("numbers", {"mia": 1, "noah": 2, "<b>": 1}),
        ("numbers", [1, 2]),
        ("covers", lambda a, b: "<b>"),
        ("covers", lambda a, b: a["<b>"]),
        ("covers", lambda a, b: None),
    ],
)
def test_a_wrong_answer_to_a_small_exercise_gets_the_card(name, answer):
    exercise = Exercise(name, answer)
    assert card(exercise).startswith("✗ Not yet") and page(exercise).count("<b>") == 1

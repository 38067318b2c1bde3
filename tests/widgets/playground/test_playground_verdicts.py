"""A playground leads with one verdict, and gives no tick to a class that is known to be wrong."""

import re
from html import unescape

import ipywidgets as w
import pytest

from crdtviz import FAMILIES, Playground, Trace, Workshop
from crdtviz.models import OrFixed
from crdtviz.search.found import Found
from crdtviz.search.stopping import SLOW
from crdtviz.widgets.playground.form import LOAD
from crdtviz.widgets.playground.playground import without_find
from tests import says
from tests.notebooks.designs import PassesAcksOn
from tests.search.corpus import example
from tests.widgets.playground.buttons import choose, press


class Tags:
    """A right add-wins set."""

    def __init__(self, me, members):
        self.me = me
        self.added = set()
        self.removed = set()

    def add(self, item):
        self.added.add((item, self.me, len(self.added)))

    def rem(self, item):
        self.removed |= {tag for tag in self.added if tag[0] == item}

    def merge(self, source):
        self.added |= source.added
        self.removed |= source.removed

    def view(self):
        return sorted({tag[0] for tag in self.added - self.removed})


class ForgetsRemoves(Tags):
    def rem(self, item):
        self.added = {tag for tag in self.added if tag[0] != item}


class RemovesForever(Tags):
    def add(self, item):
        self.added.add((item,))


class KeepsRemovesToItself(Tags):
    """No short schedule of two replicas breaks it."""

    def merge(self, source):
        self.added |= source.added
        self.added -= source.removed


def cart(version):
    return type("Cart", (version,), {})


def marks(ground):
    return re.findall("[✓✗]", ground.says.value)


def offers_counterexample(ground):
    return ground.buttons[LOAD].layout.display != "none"


def is_counterexample(ground):
    return Trace("or_set", ground.versions[0], *ground.draft.read()).fails()


@pytest.mark.everyday
@pytest.mark.parametrize("half_repaired", [RemovesForever, KeepsRemovesToItself])
def test_a_half_repaired_class_gets_no_tick_and_one_click_loads_its_counterexample(run_cell, half_repaired):
    (ground,) = run_cell((cart(ForgetsRemoves),), cell=half_repaired.__name__)
    assert marks(ground) == ["✗"] and not offers_counterexample(ground)
    ground.story.value = "add ana eggs"
    (ground,) = run_cell((cart(half_repaired),), cell=half_repaired.__name__)
    assert marks(ground) == ["✗"] and ground.story.value == "add ana eggs"
    choose(ground, "ben merges ana's copy")
    assert marks(ground) == ["✗"] and offers_counterexample(ground)
    press(ground, LOAD)
    assert is_counterexample(ground) and marks(ground) == ["✗"] and not offers_counterexample(ground)
    press(ground, "Undo")
    assert ground.story.value == "add ana eggs\nana -> ben" and ground.names.value == "ana, ben"


@pytest.mark.everyday
@pytest.mark.parametrize("built", ["add ana eggs", "add ben tea\nben -> ana\nrem ben tea\nana -> ben"])
def test_the_steps_of_a_counterexample_are_named_only_while_it_is_shown(run_cell, built):
    (ground,) = run_cell((ForgetsRemoves, "add ana milk"), cell=built)
    ground.story.value = built
    (ground,) = run_cell((ForgetsRemoves, "add ana milk"), cell=built)
    assert ground.story.value == built and marks(ground) == ["✗"] and offers_counterexample(ground)
    assert "milk" not in ground.says.value and "step 3" not in ground.says.value
    press(ground, LOAD)
    assert says(ground.says.value, "step 3 … milk")


@pytest.mark.everyday
def test_a_counterexample_that_was_built_by_hand_gets_the_remark_of_the_search(run_cell):
    shortest = Playground(ForgetsRemoves).story.value
    run_cell((ForgetsRemoves, shortest))
    (ground,) = run_cell((ForgetsRemoves, shortest))
    assert says(ground.says.value, "step 3 … milk") and not offers_counterexample(ground)


@pytest.mark.parametrize("simple", [False, True])
def test_a_schedule_that_has_broken_a_class_is_remembered(simple):
    ground = Playground(RemovesForever, "add ana milk\nrem ana milk", simple=simple)
    assert marks(ground) == [], "nothing has been searched"
    choose(ground, "ana adds milk")
    press(ground, "Undo")
    assert marks(ground) == ["✗"] and not is_counterexample(ground)
    press(ground, LOAD)
    assert is_counterexample(ground)


@pytest.mark.slow
def test_a_right_class_keeps_its_one_tick():
    ground = Playground(Tags)
    assert marks(ground) == ["✓"] and says(ground.says.value, "✓ … 3 replicas … random")
    choose(ground, "ana adds milk")
    assert marks(ground) == ["✓"] and not offers_counterexample(ground)


def test_a_search_that_was_cut_short_gives_no_tick(monkeypatch):
    monkeypatch.setattr("crdtviz.search.judge.now", iter(range(0, 10**9, 100)).__next__)
    ground = Playground(Tags)
    assert marks(ground) == [] and says(ground.says.value, "did not finish")


def test_a_class_that_the_search_rejects_is_not_called_right():
    family, shares_its_tombstones = example("wrong_or_class_dead")
    ground = Playground(shares_its_tombstones, family)
    assert says(ground.says.value, "✗ … cannot be tested … class attribute") and "right so far" not in ground.says.value


@pytest.mark.everyday
def test_a_mistake_that_no_screen_shows_gets_no_tick():
    class Grows(Tags):
        log = ()

        def merge(self, source):
            super().merge(source)
            self.log += (source.me,)

    ground = Playground(Grows, replicas=["ana", "ben"])
    assert marks(ground) == ["✗"] and not is_counterexample(ground) and not offers_counterexample(ground)


def in_order(widget):
    """Yield the widgets that are not folded away, from the top."""
    yield widget
    if not isinstance(widget, w.Accordion):
        for child in getattr(widget, "children", ()):
            yield from in_order(child)


def test_the_verdict_comes_first_and_seldom_needed_tools_are_folded():
    ground = Playground(ForgetsRemoves)
    unfolded = list(in_order(ground))
    parts = ground.says, ground.phones, ground.story, ground.buttons["Undo"], ground.page
    places = [unfolded.index(part) for part in parts]
    assert places == sorted(places)
    assert {ground.kind, ground.names, ground.item, ground.buttons["Shrink"]}.isdisjoint(unfolded)


@pytest.mark.parametrize(
    ("version", "simple", "name"), [("or_set", False, "fixed"), ("or_set", True, "fixed"), (Tags, False, "Tags")]
)
def test_a_heading_says_which_version_and_step_the_phones_show(version, simple, name):
    ground = Playground(version, "add ana milk\nana -> ben", simple=simple)
    choose(ground, "ben removes milk")
    parts = list(in_order(ground))
    above = [part for part in parts[: parts.index(ground.phones)] if isinstance(part, w.HTML)]
    assert says(unescape(above[-1].value), f"{name} … step … 3")


class RefusesUnknown(OrFixed):
    def rem(self, element):
        if element not in self.view():
            raise KeyError(element)
        super().rem(element)


@pytest.mark.parametrize("typed", ["rem ana mlik", "rem ben milk"])
def test_a_step_that_a_class_need_not_expect_is_not_held_against_it(typed):
    ground = Playground(RefusesUnknown, "add ana milk", data_type="or_set")
    before = ground.says.value
    ground.story.value += f"\n{typed}"
    assert "KeyError" in ground.says.value
    ground.buttons["Undo"].click()
    assert ground.says.value == before


@pytest.mark.slow
def test_a_pass_of_a_class_that_purges_has_the_assumption_beside_it(monkeypatch):
    monkeypatch.setattr("crdtviz.user_code.limits.TAP_SECONDS", 100)
    assumption = FAMILIES["tombstone_gc"].purging.assumption
    workshop = Workshop("tombstone_gc", PassesAcksOn)
    assert workshop.solved and assumption in " ".join(workshop.report.remarks)
    unfolded, *_ = Playground(PassesAcksOn, "tombstone_gc").says.value.split("<details>")
    assert "✓" in unfolded and assumption in unfolded


def test_a_search_that_is_too_slow_names_a_remedy_that_exists():
    found = Found(None, 0, ("ana", "ben"), error=SLOW)
    assert "Workshop" in without_find(found) and "seconds" not in without_find(found)

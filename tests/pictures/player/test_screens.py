"""What a phone shows and marks, what went from one phone to another, and what each replica stores."""

from dataclasses import replace

from crdtviz.pictures.in_transit import received
from crdtviz.pictures.player.screens import screen, storage
from crdtviz.pictures.player.transfers import transfer
from crdtviz.runs.trace import Trace
from crdtviz.schedules.events import grammar
from crdtviz.types import FAMILIES
from crdtviz.types.family import Family
from tests import says

OR = FAMILIES["or_set"].fixed
NAMES = ["ana", "ben", "cem"]


class Switch:
    """A lamp that is on as soon as anybody has turned it on."""

    def __init__(self, me, members):
        self.me, self.members, self.lamp = me, members, "off"

    def on(self):
        self.lamp = "on"

    def off(self): ...

    def view(self):
        return [self.lamp]


class Deaf(Switch):
    def merge(self, source): ...


class Hears(Switch):
    def merge(self, source):
        self.lamp = "on" if "on" in (self.lamp, source.lamp) else "off"


SWITCH = Family(
    title="Switch",
    events=grammar("on: replica; off: replica; merge: source, destination"),
    rule="merge",
    versions={"broken": Deaf, "fixed": Hears},
    law=lambda event, before, after: [],
)


def sent(family, version, story):
    """What the last event of a story sent, without the lists that are empty."""
    trace = Trace(family, version, story, NAMES)
    _, source, at, *_ = trace.schedule[-1]
    return {how: changes for how, changes in transfer(trace, len(trace), source, at).items() if changes}


def test_every_row_of_a_phone_says_what_the_last_step_did_to_it_and_what_is_wrong():
    class ShowsOne(OR):
        def view(self):
            return [f"{len(self.live)} in all", *super().view()[:1]]

    trace = Trace("or_set", ShowsOne, "add ana tea\nadd ana oil\nadd ana fig", NAMES)
    assert screen(trace, 3, "ana", {"tea": 0, "oil": 1, "fig": 2}) == [
        ("2 in all", "gone"),  # what nobody typed comes first
        ("3 in all", "new wrong"),
        ("tea", "missing"),
        ("oil", "missing"),
        ("fig", "new"),
    ]


def test_a_merge_that_writes_the_wrong_way_round_is_seen_on_both_phones():
    class Backwards(OR):
        def merge(self, source):
            source.live = set(self.live)

    story = "add ben tea\nadd ana fig\nmerge ana ben"
    assert sent("or_set", Backwards, story) == {"lost": ["+ fig"], "back": ["+ tea", "\u2212 fig"]}
    story = "add ana tea 1\nrem ben tea 2\nmerge ana ben"
    assert sent("lww_element_set", "attempt", story) == {"back": ["\u2212 tea"]}


def test_what_a_phone_forgets_by_itself_did_not_come_from_the_other():
    class Replaces(OR):
        def merge(self, source):
            self.live = set(source.live)

    assert sent("or_set", Replaces, "add ben tea\nadd ana fig\nmerge ana ben") == {"came": ["+ fig"]}


def test_a_removal_that_takes_more_with_it_is_told_with_all_it_took():
    story = "add ben tea\nadd ben fig\nadd ana tea\nadd ana tea\nrem ana tea\nmerge ana ben"
    assert sent("or_set", "broken", story) == {"odd": ["\u2212 fig", "\u2212 tea"]}


def test_a_merge_is_not_blamed_for_what_an_earlier_one_lost():
    nothing, lost = {"came": ["no visible change"]}, "rem ben tea 2\nmerge ben ana"
    assert sent("lww_element_set", "broken", f"add ana tea 1\n{lost}") == {"lost": ["\u2212 tea"]}
    assert sent("lww_element_set", "broken", f"add ana tea 1\n{lost}\nmerge ben ana") == nothing
    # ana still shows tea, so cem cannot learn from her that it was removed
    assert sent("lww_element_set", "broken", f"add ana tea 1\n{lost}\nadd cem tea 1\nmerge ana cem") == nothing


def test_a_change_sent_by_itself_can_be_lost_although_its_source_has_moved_on():
    story = "add ana tea\nadd ana fig\nrem ana tea\ndelta ana ben 2\ndelta ana ben 1"
    assert sent("causal_context", "broken", story) == {"lost": ["+ tea"]}


def test_a_removal_is_told_once_even_if_it_leaves_a_tombstone():
    story = "add ana tea\nmerge ana ben\nrem ana tea\nmerge ana ben"
    assert sent("tombstone_gc", "fixed", story) == {"came": ["\u2212 tea"]}


def test_a_state_that_is_no_list_of_items_is_told_as_a_whole():
    story = "off ben\non ana\nmerge ana ben"
    assert sent(SWITCH, "fixed", story) == {"came": ["on"]}
    assert sent(SWITCH, "broken", story) == {"lost": ["on"]}


def test_names_of_people_can_be_items():
    class Voters(OR):  # shows who voted, not for whom
        def view(self):
            return sorted({who for _, (who, _) in self.live})

    votes = replace(FAMILIES["or_set"], versions={"broken": Voters, "fixed": Voters})
    assert sent(votes, "fixed", "add ana ben\nadd ben ben\nmerge ana ben") == {"came": ["+ ana"]}


def test_a_replica_has_received_what_it_made_and_what_merges_brought_before():
    tea, fig, oil = ("add", "ana", "tea"), ("add", "ana", "fig"), ("add", "ben", "oil")
    trace = Trace("or_set", "fixed", [tea, ("merge", "ana", "ben"), fig, oil, ("merge", "ben", "ana")], NAMES)
    assert [received(trace, 4, name) for name in NAMES] == [[tea, fig], [tea, oil], []]


def test_a_confirmation_says_which_removals_have_arrived():
    story = "add ana tea\nadd ana fig\nmerge ana ben\nrem ana tea\nmerge ana ben\nrem ana fig\nack ben ana"
    (said,) = sent("tombstone_gc", "fixed", story)["came"]
    assert says(said, "I know … tea … not know … fig")
    (said,) = sent("tombstone_gc", "fixed", "add ana tea\nack ben ana")["came"]
    assert says(said, "no removals")


def test_what_a_type_without_a_picture_stores_is_marked_where_the_last_step_changed_it():
    trace = Trace(SWITCH, "fixed", "on ana\non ben", NAMES[:2])
    on, new, off = ([("lamp", [box])] for box in (("on", "", ""), ("on", "yes", ""), ("off", "", "")))
    assert [storage(trace, k) for k in range(3)] == [[off, off], [new, off], [on, new]]

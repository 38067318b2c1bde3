"""Wrong clocks: a run and a hunt say when one decided; and replicas that lost their data."""

import json

import pytest

from crdtviz import FAMILIES, Player, ScheduleError, Trace, hunt
from crdtviz.cli.entry import main
from crdtviz.runs.possible import first_schedule
from crdtviz.schedules.clocks import parse_clocks
from tests import says

NOTE = "set server note old 10\nmerge server phone\nset phone note new 20\nmerge phone server"
NAMES = ["server", "phone"]


class Careful(FAMILIES["lww_map"].fixed):
    """Its times are never before one that it has seen, as with a hybrid logical clock."""

    def set(self, element, value, time):
        super().set(element, value, max([time, *(entry[0] + 1 for entry in self.entries.values())]))


def test_a_clock_that_is_behind_loses_an_edit_and_is_named():
    trace = Trace("lww_map", "fixed", NOTE, NAMES, {"phone": -15})
    assert trace.view(4, "phone") == ["note: old"] and trace.right(4) == [["note: new"]] * 2
    assert says(trace.why(4)[3], "phone's clock … 15 behind")
    assert not Trace("lww_map", "fixed", NOTE, NAMES, {"phone": -5}).fails(), "that makes no difference here"
    assert not Trace("lww_map", "fixed", NOTE, NAMES).fails()
    assert not Trace("lww_map", Careful, NOTE, NAMES, {"phone": -15}).fails()
    assert says(
        str(Player("lww_map", NOTE, NAMES, "fixed", clocks={"phone": -15})), "time\xa020 … 5 … note: old … clock"
    )


def test_a_mistake_that_right_clocks_would_not_prevent_is_not_blamed_on_them():
    schedule = "add a x 1\nmerge a b\nrem b x 9\nmerge b a"
    trace = Trace("lww_element_set", "broken", schedule, ["a", "b"], {"b": -1})
    assert says(trace.why(4)[4], "ignores that x was removed")


def test_a_clock_can_be_set_back_during_a_run():
    schedule = "set a x red 5\nset a x blue 9"
    assert Trace("lww_map", "fixed", schedule, ["a"], {"a": (-6, 9)}).views(2) == [["x: red"]]
    assert not Trace("lww_map", "fixed", schedule, ["a"], {"a": -6}).fails(), "it was behind from the start"


@pytest.mark.everyday
def test_a_hunt_shows_what_a_wrong_clock_does():
    assert hunt("lww_map", "fixed").schedule is None
    found = hunt("lww_map", "fixed", clocks={"b": -5})
    assert len(found.schedule) == 3 and Trace("lww_map", "fixed", *found[0:3:2], found.clocks).fails()
    assert "clocks" in found.as_test()


@pytest.mark.parametrize("family", ["lww_element_set", "lww_map"])
@pytest.mark.parametrize("slow", ["a", "b"])
def test_a_hunt_knows_whose_clock_is_wrong_and_numbers_the_times_by_step(family, slow):
    found = hunt(family, "fixed", clocks={slow: -5}, max_events=3)
    assert Trace(family, "fixed", found.schedule, found.replicas, found.clocks).fails()
    assert all(event[-1] == k for k, event in enumerate(found.schedule, 1) if event[0] != "merge")


def test_a_mistake_of_a_rule_has_its_cause_even_if_a_wrong_clock_gives_the_same_result():
    trace = Trace("lww_element_set", "broken", "add a x 5; rem a x 6; merge a b", ["a", "b"], {"a": (-5, 6)})
    assert trace.views(3) == trace.twin.views(3) and 3 in trace.why(3)


def test_a_wrong_clock_is_not_taken_for_other_semantics():
    class Right(FAMILIES["lww_element_set"].fixed):
        pass

    assert says(hunt("lww_element_set", Right, clocks={"b": -5}).note, "clock"), "nothing else is wrong"
    assert "remove-wins" not in str(hunt("lww_element_set", Right, clocks={"b": -5}))


@pytest.mark.parametrize("family", [name for name, kind in FAMILIES.items() if "timestamp" not in str(kind.events)])
def test_data_types_without_times_have_no_clocks(family):
    with pytest.raises(ScheduleError, match="no times"):
        hunt(family, "fixed", clocks={"a": -1})


@pytest.mark.parametrize(
    ("clocks", "said"),
    [({"c": 1}, '"c" … "a", "b"'), ({"a": "late"}, '"late"'), ({"a": 1.5}, "1.5"), ({"a": (1, -2)}, "-2")],
)
def test_unclear_clocks_get_a_message(clocks, said):
    with pytest.raises(ScheduleError) as caught:
        Trace("lww_map", "fixed", "merge a b", ["a", "b"], clocks)
    assert says(str(caught.value), said)


def test_clocks_on_the_command_line(tmp_path, capsys):
    assert parse_clocks("phone=-5, my tablet=+3@8") == {"phone": (-5, 0), "my tablet": (3, 8)}
    (tmp_path / "note.txt").write_text(NOTE, encoding="utf-8")
    assert main(["run", "lww_map", "fixed", str(tmp_path / "note.txt"), "--clocks", "phone=-15", "--json"]) == 0
    assert json.loads(capsys.readouterr().out)["shows"][-1] == [["note: old"]] * 2
    assert main(["hunt", "lww_map", "fixed", "--clocks", "a=-5"]) == 0
    assert says(capsys.readouterr().out, "its clock … a's clock is 5 behind")
    assert main(["hunt", "lww_map", "fixed", "--clocks", "soon"]) == 2
    assert says(capsys.readouterr().err, '--clocks … "soon" … phone=-5')


@pytest.mark.parametrize("family", FAMILIES)
def test_every_type_has_a_reset(family):
    names = ["phone", "tablet"]
    schedule = [*first_schedule(FAMILIES[family], names, ["milk"]), ("reset", "phone"), ("merge", "tablet", "phone")]
    trace = Trace(family, "fixed", schedule, names)
    start, changed, _, lost, restored = (trace.view(k, "phone") for k in range(5))
    assert start == lost != changed == restored
    assert says(str(Player(family, schedule, names)), "3. phone loses its data")


def test_a_class_with_one_identity_for_ever_loses_updates_after_a_reset():
    """A backup or a new installation must not continue with the old client id."""

    class Fixed(FAMILIES["or_set"].fixed):
        def __init__(self, me, members):
            super().__init__(me.strip("\u2032"), members)

    schedule = "add a x\nmerge a b\nrem b x\nreset a\nadd a x\nmerge a b"
    assert Trace("or_set", "fixed", schedule, ["a", "b"]).view(6, "b") == ["x"]
    assert Trace("or_set", Fixed, schedule, ["a", "b"]).view(6, "b") == []


def test_where_others_must_know_a_class_of_your_own_cannot_be_reset():
    class Own:
        def __init__(self, me, members): ...

        def purge(self): ...

        def view(self):
            return []

    with pytest.raises(ScheduleError, match="Own.*depart"):
        Trace("tombstone_gc", Own, "purge a\nreset a", ["a", "b"])


class Remembers:
    """A class of your own, which shows the names that it got."""

    def __init__(self, me, members):
        self.names = [me, *members]

    def add(self, element):
        return "a delta"

    def view(self):
        return self.names


def test_an_identity_has_a_prime_for_each_reset_so_far():
    worlds = Trace("or_set", "fixed", "reset a\nreset a", ["a"]).worlds
    assert [world["a"].me for world in worlds] == ["a", "a′", "a′′"]


def test_each_reset_gives_a_new_identity_and_all_identities_are_members():
    trace = Trace("causal_context", Remembers, "add a x\nreset a\nadd b x\nreset b\nreset a\nadd a y", ["a", "b"])
    members = ["a", "b", "a\u2032", "b\u2032", "a\u2032\u2032"]  # the same list everywhere, from the start
    for (k, name), me in zip([(1, "a"), (1, "b"), (2, "a"), (4, "b"), (6, "a")], members):
        assert trace.worlds[k][name].names == [me, *members]


def test_what_a_replica_confirmed_before_it_lost_its_data_does_not_count():
    schedule = """
    add a x
    merge a b
    merge a c
    rem a x
    merge a b
    ack b a
    reset b
    merge c b   # b has x again, and does not know that it was removed
    merge a c
    ack c a
    purge a
    merge b a
    """
    trace = Trace("tombstone_gc", "fixed", schedule, ["a", "b", "c"])
    assert trace.view(8, "b") == ["x"] and trace.view(12, "a") == []


@pytest.mark.parametrize(
    ("names", "schedule", "shown"),
    [  # once, `a` had made two changes; after the reset, its numbers start again
        (
            "ab",
            "add a x, add a y, merge a b, reset a, add a z, merge a b, rem a z, ack b a, purge a, merge b a",
            {"a": "xy"},
        ),
        (
            "abc",
            "add a x, merge a c, rem a x, merge a b, reset a, add a y, add a z, merge a c, merge a b, ack c b, "
            "ack a b, purge b, merge c b",
            {"b": "yz"},
        ),
    ],
)
def test_a_removal_from_before_a_reset_is_not_taken_for_a_later_one(names, schedule, shown):
    trace = Trace("tombstone_gc", "fixed", schedule.replace(", ", "\n"), [*names])
    assert {name: "".join(trace.view(len(trace), name)) for name in shown} == shown


def test_a_replica_that_was_reset_stays_a_member():
    start = "add b x\nmerge b a\nrem b x\nreset a\n"
    trace = Trace("tombstone_gc", "fixed", f"{start}merge b a\nack a b\npurge b", ["a", "b"])
    assert trace.worlds[6]["b"].tombstones and not trace.worlds[7]["b"].tombstones
    with pytest.raises(ScheduleError, match="added before"):
        Trace("tombstone_gc", "fixed", "add a x\nrem a x\nreset a\nadd a x", ["a", "b"])


def test_a_clock_is_blamed_only_for_the_step_that_causes_the_mistake():
    schedule = f"{NOTE}\nset phone title a 30"
    trace = Trace("lww_map", "fixed", schedule, NAMES, {"phone": -15})
    assert [*trace.why(4)] == [3] and [*trace.why(5)] == [3], "the time of the title does no harm"


def test_a_wrong_clock_that_does_no_harm_is_not_blamed():
    schedule = "set server note old 10\nserver -> phone\nset phone note new 20\nset tablet title hi 21"
    trace = Trace("lww_map", "fixed", schedule, [*NAMES, "tablet"], {"phone": -15, "tablet": 1})
    assert trace.why(4) == {3: "phone's clock is 15 behind"}
    assert trace.why(2) == {}, "nothing is wrong yet"
    assert Trace("lww_map", "fixed", NOTE, NAMES, {"phone": -1}).why(4) == {}


@pytest.mark.parametrize(
    ("clocks", "blamed"),
    [
        ({"a": 15, "b": -1}, [1]),
        ({"a": 1, "b": -15}, [3]),
        ({"a": 6, "b": -6}, [3]),  # neither would do harm alone, so it is enough to correct one
        ({"a": 15, "b": -15}, [1, 3]),  # each would
    ],
)
def test_the_clocks_that_are_blamed_are_those_that_have_to_be_corrected(clocks, blamed):
    schedule = "add a x 10\nmerge a b\nrem b x 20"
    trace = Trace("lww_element_set", "fixed", schedule, ["a", "b"], clocks)
    assert [*trace.why(3)] == blamed
    corrected = {trace.schedule[at - 1][1] for at in blamed}
    left = {name: ahead for name, ahead in clocks.items() if name not in corrected}
    assert not Trace("lww_element_set", "fixed", schedule, ["a", "b"], left).fails()


def test_the_advice_for_a_class_names_only_the_clock_that_matters():
    found = hunt("lww_map", type("Mine", (FAMILIES["lww_map"].fixed,), {}), clocks={"a": -5, "b": (1, 1000)})
    assert "a's clock" in found.note and "b's clock" not in found.note


def test_a_clock_is_not_blamed_if_it_matters_only_after_a_harmless_one_was_corrected():
    schedule = "set b k v1 11; set a k v2 12; set c k v3 13; merge c b; merge b a"
    trace = Trace("lww_map", "fixed", schedule, ["a", "b", "c"], {"a": 9, "b": 3, "c": 3})
    assert trace.why(5) == {2: "a's clock is 9 ahead"}

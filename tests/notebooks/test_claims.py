"""What the lessons say, checked: the answers to their questions, and what happens to people in them."""

import json
import re
import subprocess
from copy import deepcopy
from itertools import islice, permutations, product

import loro
import nbformat
import pytest

from crdtviz import FAMILIES, Dots, Player, Quiz, Trace
from crdtviz.models import (
    DeltaBroken,
    DeltaFixed,
    GcFixed,
    LwwAttempt,
    LwwBroken,
    LwwFixed,
    LwwSet,
    MvFixed,
    OrSet,
    TombstoneGc,
    covers,
    joined,
)
from crdtviz.pictures.player.quiz import questions
from crdtviz.search.random_runs import random_schedules
from tests import REPOSITORY, says
from tests.notebooks.cells import Sources
from tests.notebooks.designs import OwnTombstones
from tests.notebooks.execute import EVERY, NOTEBOOKS
from tests.notebooks.late_messages import DEVICES, in_any_order, in_order, tom_comes_back
from tests.notebooks.lessons import prose
from tools.shared.lessons import FOLDED, run

VERSIONS = ("broken", "attempt", "fixed")


def path_of(lesson):
    (path,) = [path for path in EVERY if path.match(f"{lesson}_*")]
    return path


def told(lesson, name):
    """A schedule, function or class that a cell of a lesson defines under a name."""
    path = path_of(lesson)
    cells = [cell.source for cell in nbformat.read(path, as_version=4).cells if cell.cell_type == "code"]
    sources = [source for source in cells if re.search(rf"^({name} = |(class|def) {name}\b)", source, flags=re.M)]
    assert len(sources) == 1, f"exactly one cell of {path.name} has to define `{name}`, which this test checks"
    exec(sources[0], found := {})
    return found[name]


def text_before(lesson, heading):
    return prose(path_of(lesson)).split(f"## {heading}")[0]


def folded_answer(lesson, words):
    """The answer to the only folded question that contains some words."""
    folds = FOLDED.findall(prose(path_of(lesson)))
    (answer,) = [answer for question, answer in folds if words in question]
    return answer


def asked(name):
    return questions()[name]["schedule"]


def ends(family, version, schedule, who, replicas):
    trace = Trace(family, version, schedule, replicas)
    return trace.drawn(len(trace), who)


def outcomes(family, schedule, who, replicas):
    return [ends(family, version, schedule, who, replicas) for version in VERSIONS]


@pytest.mark.parametrize(
    ("name", "answer", "screens"),
    [
        ("what-cleo-has", "milk and eggs", [["milk"], ["eggs"], ["eggs", "milk"]]),
        ("who-sees-milk", "nobody", [[], []]),
        ("which-stops", "only park", [["park"], ["lake"]]),
        ("which-titles-for-mia", "only Garden", [["Garden"], ["Garden"]]),
        ("where-are-the-pills", "on both phones", [["food", "pills"], ["food", "pills"]]),
        ("a-good-day", "only food", [["food"], []]),
        ("who-has-tom-in-spring", "only the laptop", [[], ["tom"], []]),
    ],
)
def test_before_the_program_is_shown_the_right_answer_is_what_the_fixed_version_does(name, answer, screens):
    (trace,) = Player(ask=name, versions="fixed").traces
    assert Quiz.right(questions()[name]) == [answer] and trace.views(len(trace)) == screens


# 00


def test_00_opens_on_a_removed_item_that_is_back_only_in_the_simple_program():
    _title, picture, *_ = nbformat.read(NOTEBOOKS / "00_start_here.ipynb", as_version=4).cells
    assert picture.cell_type == "code", "lesson 00 has to open with its title and then its picture"
    player = run(picture.source)
    simple, crdt = player.traces
    assert player.end and simple.view(3, "ana") == crdt.view(4, "ana") == []
    assert simple.view(4, "ana") == ["cake"]
    assert simple.views(5) == [["cake"], ["cake"]] and crdt.views(5) == [[], []]


@pytest.mark.parametrize("merges", ["ana cleo/ben cleo", "ben cleo/ana cleo", "ana ben/ben cleo"])
def test_00_a_merge_gives_the_same_result_in_any_order(merges):
    schedule = "add ana milk\nadd ben eggs\n" + "\n".join(f"merge {pair}" for pair in merges.split("/"))
    assert ends("or_set", "fixed", schedule, "cleo", ["ana", "ben", "cleo"]) == ["eggs", "milk"]


def test_00_only_a_state_that_remembers_the_remove_ignores_an_old_copy():
    schedule = "add ana milk; ana -> cleo; rem ana milk; cleo -> ana; cleo -> ben"
    trace = Trace("or_set", "fixed", schedule, ["ana", "ben", "cleo"])
    assert trace.views(3)[:2] == [[], []] and trace.views(5)[:2] == [[], ["milk"]]


def test_00_phones_converge_through_a_server_that_is_an_ordinary_replica():
    visits = [f"{phone} -> server; server -> {phone}" for phone in ("ana", "ben", "ana")]
    trace = Trace("or_set", "fixed", "; ".join(["add ana milk", "add ben eggs", *visits]))
    assert trace.views(-1) == [["eggs", "milk"]] * 3


def test_00_a_sum_breaks_only_one_merge_law():
    triples = list(product(range(4), repeat=3))
    holds = {
        "commutative": all(a + b == b + a for a, b, _ in triples),
        "associative": all((a + b) + c == a + (b + c) for a, b, c in triples),
        "idempotent": all(a + a == a for a, _, _ in triples),
    }
    assert Quiz.right(questions()["law-of-a-sum"]) == [law for law in holds if not holds[law]]


# 01


def test_01_the_small_questions():
    ana = LwwSet("ana", ["ana", "ben"])
    ana.adds, ana.removes = {"milk": 1, "eggs": 1}, {"milk": 2}
    assert ana.view() == ["eggs"] and joined({"milk": 1}, {"milk": 3}) == {"milk": 3}


def test_01_her_test_passes_because_bens_merge_changes_anas_list():
    trace = Trace("lww_element_set", "attempt", told("01", "test"), ["ana", "ben"])
    assert trace.schedule[4] == ("merge", "ana", "ben")
    assert [trace.view(step, "ana") for step in (4, 5)] == [["milk"], []]


def test_01_in_the_attempt_a_remove_reaches_the_source_instead_of_the_replica_that_merges():
    attempt, fixed = Player(ask="who-sees-flour", versions=["attempt", "fixed"]).traces
    assert attempt.views(6) == [[], [], ["flour"]] and fixed.views(6) == [["flour"], [], []]
    assert Quiz.right(questions()["who-sees-flour"]) == ["only Cleo"]


def test_01_over_a_network_her_line_has_no_effect():
    screens = []
    for version in (LwwBroken, LwwAttempt):
        ana, ben = (version(name, ["ana", "ben"]) for name in ("ana", "ben"))
        ana.add("milk", 1)
        ben.merge(deepcopy(ana))
        ben.rem("milk", 3)
        ana.merge(deepcopy(ben))
        ben.merge(deepcopy(ana))
        screens.append([ana.view(), ben.view()])
    assert screens == [[["milk"], []]] * 2


def test_01_concurrent_updates_can_get_the_same_lamport_number_and_the_name_breaks_the_tie():
    world = Trace("text", "fixed", "insert ana 0 a; insert ben 0 b", ["ana", "ben"]).worlds[2]
    assert [world[name].letters[0].id for name in ("ana", "ben")] == [(1, "ana"), (1, "ben")]


def test_01_the_starter_code_passes_all_tests_and_does_not_contain_the_fix():
    cells = {cell.id: cell.source for cell in nbformat.read(NOTEBOOKS / "01_lww_element_set.ipynb", 4).cells}
    starter = run(cells["cell-10"])
    assert says(str(starter.report), "All 45 tests pass") and not starter.solved
    assert "joined(self.removes" not in cells["cell-10"]


def test_01_what_ana_and_ben_bring_home():
    ana, ben = (outcomes("lww_element_set", told("01", "pancakes"), who, ["ana", "ben"]) for who in ("ana", "ben"))
    assert ana == [["milk"], ["milk"], []] and ben == [["eggs"], [], ["eggs"]]


def test_01_the_earlier_time_loses_new_milk():
    class Earlier(LwwFixed):
        def merge(self, source):
            super().merge(source)
            self.adds = {item: min(self.adds[item], source.adds.get(item, time)) for item, time in self.adds.items()}

    schedule = "add ana milk 1\nmerge ana ben\nrem ben milk 2\nadd ana milk 3\nmerge ben ana"
    assert ends("lww_element_set", Earlier, schedule, "ana", ["ana", "ben"]) == []


def test_01_on_a_tie_the_item_stays():
    tie = "add ana tea 5\nrem ben tea 5\nmerge ben ana\nmerge ana ben"
    assert Trace("lww_element_set", "fixed", tie, ["ana", "ben"]).views(4) == [["tea"], ["tea"]]


def test_01_if_bens_clock_is_ahead_only_he_can_remove():
    ahead = "add ben tea 100\nmerge ben ana\nrem ana tea 50\nmerge ana ben"
    assert ends("lww_element_set", "fixed", ahead, "ben", ["ana", "ben"]) == ["tea"]
    assert ends("lww_element_set", "fixed", ahead + "\nrem ben tea 101", "ben", ["ana", "ben"]) == []


def test_01_a_slow_clock_loses_an_add_that_right_clocks_and_lamport_timestamps_keep():
    assert Player(ask="slow-clock").traces[0].view(4, "ana") == []
    assert Player(ask="slow-clock", clocks={}).traces[0].view(4, "ana") == ["milk"]
    lamport = "add ben milk 1; rem ben milk 2; ben -> ana; add ana milk 3"
    assert ends("lww_element_set", "fixed", lamport, "ana", ["ana", "ben"]) == ["milk"]


def test_01_after_a_remove_from_a_fast_clock_an_add_works_only_once_the_other_clock_has_caught_up():
    def bens_list_after_an_add_at(time):
        schedule = f"add ana milk 1; rem ana milk 2; ana -> ben; add ben milk {time}"
        return Trace("lww_element_set", "fixed", schedule, clocks={"ana": 1000}).view(-1, "ben")

    assert bens_list_after_an_add_at(3) == bens_list_after_an_add_at(1001) == []
    assert bens_list_after_an_add_at(1002) == ["milk"]


def hybrid_timestamp(replica, clock):
    """Return the pair of a time and a counter for the next update of a replica whose clock shows this time."""
    time, counter = max([(0, 0), *replica.adds.values(), *replica.removes.values()])
    if clock > time:
        return clock, 0
    return time, counter + 1


def test_01_a_hybrid_logical_clock_keeps_the_add_that_a_slow_clock_loses():
    ana, ben = LwwFixed("ana"), LwwFixed("ben")
    ben.add("milk", hybrid_timestamp(ben, 10))
    ben.rem("milk", hybrid_timestamp(ben, 20))
    ana.merge(ben)
    ana.add("milk", hybrid_timestamp(ana, 17))
    assert ana.view() == ["milk"]
    assert ana.removes == {"milk": (20, 0)}
    assert ana.adds == {"milk": (20, 1)}


def test_01_many_updates_in_one_minute_do_not_push_a_hybrid_timestamp_ahead_of_the_clock():
    ana = LwwFixed("ana")
    for _ in range(30):
        ana.add("milk", hybrid_timestamp(ana, 10))
    assert ana.adds == {"milk": (10, 29)}
    assert hybrid_timestamp(ana, 11) == (11, 0)


# 02


def test_02_her_test_passes_because_the_two_stops_differ():
    nora = Trace("or_set", "attempt", told("02", "test"), ["nora", "omar"]).worlds[4]["nora"]
    assert nora.buried == {("lake", 1)} and nora.live == {("park", ("park", 1))}


def test_02_who_stands_in_the_rain():
    rain = outcomes("or_set", told("02", "steps"), "nora", ["nora", "omar"])
    assert rain == [[], ["park"], ["lake", "park"]]


def test_02_the_broken_replicas_agree_and_are_both_wrong_only_after_omar_merges():
    trace = Trace("or_set", "broken", told("02", "steps") + "nora -> omar", ["nora", "omar"])
    assert trace.views(6) == trace.views(7) == [[], []]
    assert trace.wrong(6) == ["nora"] and trace.wrong(7) == ["nora", "omar"]


def test_02_a_new_phone_with_an_old_name_starts_to_count_again():
    class SameOwner(OrSet):
        def tag(self, replica, element, counter):
            return {"again": "omar"}.get(replica, replica), counter

    new_phone = "add omar lake\nrem omar lake\nmerge omar nora\nadd again school\nmerge nora again"
    assert ends("or_set", SameOwner, new_phone, "again", ["omar", "nora", "again"]) == []


def test_02_no_further_merge_brings_evas_stop_back():
    more = asked("does-nora-stop") + "merge nora omar\nmerge omar nora"
    assert Trace("or_set", "attempt", more, ["nora", "omar"]).views(6) == [[], []]


def test_02_a_remove_cancels_every_add_that_it_has_seen():
    both_calls = "add omar lake; add nora lake; nora -> omar; rem omar lake; omar -> nora"
    assert ends("or_set", "fixed", both_calls, "nora", ["nora", "omar"]) == []


def test_02_if_an_add_replaces_the_earlier_ones_buried_grows_instead_of_live():
    def sizes_after_100_adds(version):
        nora = Trace("or_set", version, "add nora lake\n" * 100).worlds[-1]["nora"]
        return len(nora.live), len(nora.buried)

    assert sizes_after_100_adds("fixed") == (100, 0)
    assert sizes_after_100_adds(told("02", "AddReplaces")) == (1, 99)


def test_02_equal_screens_are_not_equivalent_states():
    crossing = "add a lake; add b lake; rem a lake; rem b lake; deliver a b 1; deliver b a 2; a -> b"
    trace = Trace("or_set", "fixed", crossing, ["a", "b"])
    assert trace.views(6) == [["lake"], ["lake"]] and trace.view(7, "b") == []


@pytest.mark.parametrize(("omars_id", "texts"), [(1, ["lake", "park"]), (2, ["lakepark", "lakepark"])])
def test_02_pycrdt_converges_only_with_different_client_ids(omars_id, texts):
    source = Sources(NOTEBOOKS / "02_or_set.ipynb")["pycrdt"]
    exec(source.replace('"park")}, client_id=1', f'"park")}}, client_id={omars_id}'), names := {})
    nora, omar = names["nora"], names["omar"]
    nora.apply_update(omar.get_update())
    omar.apply_update(nora.get_update())
    assert [str(nora["stop"]), str(omar["stop"])] == texts


# 03


def test_03_the_engineers_test_passes_with_the_old_program_too():
    assert ends("mv_register", "broken", told("03", "test"), "mia", ["mia", "noah"]) == ["Garden"]


def test_03_the_union_of_two_carts_keeps_every_add_and_brings_a_removed_item_back():
    mia, noah = MvFixed("mia"), MvFixed("noah")
    mia.write(["cake", "tea"])
    noah.merge(mia)
    mia.write(["cake"])
    noah.write(["cake", "jam", "tea"])
    mia.merge(noah)
    mia.write(sorted(set().union(*mia.view())))
    assert mia.view() == [["cake", "jam", "tea"]]


def test_03_equal_results_of_two_concurrent_resolutions_are_siblings_again():
    conflict = "write mia Park; write noah Beach; mia -> noah; noah -> mia"
    resolutions = "write mia Garden; write noah Garden; noah -> mia"
    assert ends("mv_register", "fixed", f"{conflict}; {resolutions}", "mia", ["mia", "noah"]) == ["Garden", "Garden"]


def test_03_where_the_cake_goes():
    places = outcomes("mv_register", told("03", "steps"), "noah", ["mia", "noah", "pia"])
    assert places == [["Garden", "Park"], ["Beach", "Garden", "Park"], ["Garden"]]


def test_03_which_write_happens_before_the_other():
    asked = questions()["order-of-two"]
    vectors = {}
    for write, entries in re.findall(r"(\w) has \{(.*?)\}", asked["question"]):
        vectors[write] = {who: int(count) for who, count in re.findall(r"(\w+): (\d+)", entries)}
    earlier = [one for one, other in permutations(vectors) if covers(vectors[other], vectors[one])]
    assert Quiz.right(asked) == (earlier or ["neither"])


def test_03_a_vector_covers_exactly_the_writes_that_had_reached_its_writer():
    for schedule in islice(random_schedules(FAMILIES["mv_register"], "abc", "xy"), 20):
        trace = Trace("mv_register", "fixed", schedule, [*"abc"])
        vectors = {write: trace.worlds[k][write[0]].siblings[0][1] for write, k in trace.update_steps.items()}
        for one, other in permutations(vectors, 2):
            known = trace.received[trace.update_steps[other]][other[0]]
            assert covers(vectors[other], vectors[one]) == (one in known)


def test_03_with_whole_states_a_writer_knows_the_entire_chain():
    for schedule in islice(random_schedules(FAMILIES["mv_register"], "abc", "xy"), 20):
        trace = Trace("mv_register", "fixed", schedule, [*"abc"])
        known = {write: trace.received[k][write[0]] for write, k in trace.update_steps.items()}
        for writes in known.values():
            assert all(known[earlier] <= writes for earlier in writes)


def test_03_without_mias_entry_her_replaced_title_returns():
    world = Trace("mv_register", "fixed", "write mia Park; mia -> noah; write noah Garden").worlds[-1]
    noah = deepcopy(world["noah"])
    ((_garden, vector),) = noah.siblings
    del vector["mia"]
    noah.merge(world["mia"])
    assert noah.view() == ["Garden", "Park"]


def test_03_an_entry_cannot_be_dropped_even_if_everybody_has_the_title():
    schedule = "write mia Park; mia -> noah; write noah Garden; noah -> mia; noah -> pia"
    world = Trace("mv_register", "fixed", schedule).worlds[-1]
    assert all(world[name].siblings == [("Garden", {"mia": 1, "noah": 1})] for name in ("mia", "noah", "pia"))

    noah = deepcopy(world["noah"])
    ((_garden, vector),) = noah.siblings
    del vector["mia"]
    noah.write("Lake")
    assert noah.siblings == [("Lake", {"noah": 2})]
    noah.merge(world["pia"])
    assert noah.view() == ["Garden", "Lake"]

    answer = folded_answer("03", "drop her entry")
    assert "05_" not in answer, "the conditions of lesson 05 hold here, so the answer must not rely on them"


def test_03_with_one_entry_for_a_server_the_second_client_replaces_the_write_of_the_first():
    trace = Trace("mv_register", "fixed", "write server Lake; write server Park; write server Beach")
    assert trace.worlds[-1]["server"].siblings == [("Beach", {"server": 3})]


# 04


def test_04_a_dot_beyond_a_gap_waits_in_the_cloud():
    ben = Trace("causal_context", "fixed", asked("where-are-the-pills"), ["ana", "ben"]).worlds[3]["ben"]
    assert ben.vector == {} and ben.cloud == {("ana", 2)}


@pytest.mark.parametrize(
    ("name", "order"), [("context-after-3-1-4", (3, 1, 4)), ("context-after-a-gap-closes", (1, 2, 4, 5, 7, 3))]
)
def test_04_the_context_after_a_new_order_of_deltas(name, order):
    ben = DeltaFixed("ben")
    for number in order:
        ben.merge(DeltaFixed("ana", cloud=[("ana", number)]))
    (right,) = Quiz.right(questions()[name])
    entry, *cloud = map(int, re.findall(r"\d+", right))
    assert ben.vector == {"ana": entry} and ben.cloud == {("ana", number) for number in cloud}


def test_04_ben_shows_the_notes_in_his_cloud_and_the_broken_version_ignores_a_late_one():
    fixed, broken = (Dots(version).start.later[2] for version in ("fixed", "broken"))
    assert fixed.receiver.cloud and fixed.receiver.view() == ["food"]
    assert broken.receiver.claims("ana", 1) and broken.later[1].receiver.view() == ["food"]


def test_04_in_her_test_every_dot_stays_in_the_cloud():
    world = Trace("causal_context", "attempt", told("04", "test"), ["ana", "ben"]).worlds[-1]
    for name in ("ana", "ben"):
        assert world[name].vector == {} and world[name].cloud == {("ana", 1), ("ben", 1)}


def test_04_what_the_cat_gets():
    evening = told("04", "evening")
    assert outcomes("causal_context", evening, "ben", ["ana", "ben"]) == [["food"], [], ["food", "pills"]]


def test_04_a_message_that_arrives_twice_brings_nothing_back():
    twice = "add ana pills\ndelta ana ben 1\nrem ben pills\ndelta ana ben 1"
    assert outcomes("causal_context", twice, "ben", ["ana", "ben"]) == [[], [], []]


def test_04_without_gaps_the_broken_version_is_right():
    in_turn = "add ana pills\nadd ana food\ndelta ana ben 1\ndelta ana ben 2\nmerge ana ben\nmerge ben ana"
    assert not Trace("causal_context", "broken", in_turn, ["ana", "ben"]).fails()


def test_04_a_dot_in_the_cloud_counts_as_seen():
    early = "add ana pills; add ana food; delta ana ben 2; rem ben food; ben -> ana"
    trace = Trace("causal_context", "fixed", early, ["ana", "ben"])
    assert trace.view(5, "ana") == ["pills"] and trace.worlds[5]["ben"].vector == {}


def test_04_the_broken_merge_depends_on_the_grouping():
    world = Trace("causal_context", "broken", "add ana pills; add ana food", ["ana", "ben"]).worlds[2]
    one_by_one, together, ben = (deepcopy(world[name]) for name in ("ana", "ana", "ben"))
    one_by_one.merge(ben)
    one_by_one.merge(world["ana", 2])
    ben.merge(world["ana", 2])
    together.merge(ben)
    assert one_by_one.view() == ["food", "pills"] and together.view() == ["food"]


def test_04_the_broken_merge_of_a_delta_with_itself_skips_the_gap():
    world = Trace("causal_context", "broken", "add ana pills; add ana food", ["ana", "ben"]).worlds[2]
    delta = world["ana", 2]
    twice = DeltaBroken("ana", dots=delta.dots, cloud=delta.cloud)
    twice.merge(delta)
    assert twice.claims("ana", 1) and not delta.claims("ana", 1)


def test_04_a_delta_has_its_dots_in_the_cloud():
    world = Trace("causal_context", "fixed", "add ana pills; rem ana pills", ["ana"]).worlds[2]
    add, remove = world["ana", 1], world["ana", 2]
    assert add.cloud == remove.cloud == {("ana", 1)} and add.vector == remove.vector == {}
    assert add.view() == ["pills"] and remove.view() == []


def test_04_the_attempt_gives_both_notes_one_dot_and_drops_them():
    world = Trace("causal_context", "attempt", "add ana pills; add ana food").worlds[2]
    assert world["ana", 1].cloud == world["ana", 2].cloud == {("ana", 1)}
    assert Quiz.right(questions()["dot-of-food"]) == ["(ana, 1)"]
    assert world["ana"].view() == [] and world["ana"].vector == {}


# 05


def test_05_the_three_sets_in_spring():
    got = []

    class Asks(TombstoneGc):
        def acknowledgers(self, *sets):
            got.append([sorted(names) for names in sets])
            return sets[0]

    Trace("tombstone_gc", Asks, asked("who-has-tom-in-spring"), DEVICES)
    assert [["door", "laptop", "phone"], ["door", "phone"], []] in got


def test_05_her_test_is_toms_case_and_passes_because_the_door_waits_for_the_laptop():
    trace = Trace("tombstone_gc", "attempt", told("05", "test"), DEVICES)
    assert trace.schedule == Player(ask="who-has-tom-in-spring").schedule
    assert trace.drawn(6, "door") == ["†tom"] and trace.worlds[6]["door"].acks == {"phone": {"door": 2}}


def test_05_the_vector_counts_removes_and_that_of_lesson_04_does_not():
    schedule = "add door tom; rem door tom"
    assert Trace("tombstone_gc", "fixed", schedule, ["door"]).worlds[2]["door"].delivered == {"door": 2}
    assert Trace("causal_context", "fixed", schedule, ["door"]).worlds[2]["door"].vector == {"door": 1}


def test_05_the_early_purge_of_the_starter_code_can_leave_tom_on_either_device():
    starter = told("05", "acknowledgers")
    early = "add door tom; door -> laptop; rem door tom; purge door"
    assert Trace("tombstone_gc", starter, f"{early}; laptop -> door").view(-1, "door") == ["tom"]
    world = Trace("tombstone_gc", starter, f"{early}; door -> laptop").worlds[-1]
    assert world["laptop"].view() == ["tom"] and world["laptop"].delivered == world["door"].delivered


def test_05_who_gets_in_and_what_stays():
    assert outcomes("tombstone_gc", told("05", "steps"), "door", ["door", "laptop"]) == [["tom"], ["†tom"], []]


def test_05_the_attempt_keeps_tom_out():
    assert ends("tombstone_gc", "attempt", asked("who-has-tom-in-spring"), "door", DEVICES) == ["†tom"]


def test_05_only_the_attempt_waits_for_a_sold_laptop():
    sold = "ack laptop door; depart laptop; add door max; rem door max; door -> phone; ack phone door; purge door"
    assert outcomes("tombstone_gc", sold, "door", DEVICES) == [[], ["†max"], []]
    assert Quiz.right(questions()["sold-laptop"]) == ["never"]


def test_05_a_majority_is_not_enough_to_forget():
    class Most(TombstoneGc):
        def acknowledgers(self, devices, reporters, departed):
            return frozenset(["d1", "d2", "d3"])

    dark = "add d1 eva\nmerge d1 d4\nrem d1 eva\nmerge d1 d2\nmerge d1 d3\nack d2 d1\nack d3 d1\npurge d1\nmerge d4 d1"
    doors = ["d1", "d2", "d3", "d4"]
    assert ends("tombstone_gc", Most, dark, "d1", doors) == ["eva"]
    assert "eva" not in ends("tombstone_gc", "fixed", dark, "d1", doors)


def test_05_a_merge_is_not_an_acknowledgement():
    quiet = "add door tom\nrem door tom\nmerge door phone\npurge door"
    assert ends("tombstone_gc", "fixed", quiet, "door", ["door", "phone"]) == ["†tom"]


def test_05_a_laptop_that_was_sold_must_not_be_merged():
    sold = "add door tom\nmerge door laptop\nrem door tom\nmerge door phone\nack phone door\ndepart laptop\npurge door"
    world = Trace("tombstone_gc", "fixed", sold, DEVICES).worlds[7]
    assert not world["door"].tombstones and world["laptop"].live == {"tom"}
    world["door"].merge(world["laptop"])
    assert world["door"].view() == ["tom"]


@pytest.mark.parametrize(("takes_old_messages", "guests"), [(False, []), (True, ["tom"])])
def test_05_a_laptop_that_rejoins_must_ignore_the_messages_to_its_old_name(takes_old_messages, guests):
    door = GcFixed("door", ["door", "laptop"])
    door.add("tom")
    to_the_old_name = deepcopy(door)
    door.rem("tom")
    door.depart("laptop")
    door.purge()

    door.members |= {"new laptop"}
    laptop = GcFixed("new laptop", ["door", "new laptop"])
    laptop.merge(door)
    if takes_old_messages:
        laptop.merge(to_the_old_name)
    door.merge(laptop)
    assert door.view() == guests
    assert "old name" in folded_answer("05", "rejoin"), "the recipe is unsafe without this condition"


def test_05_the_argument_for_the_fix_holds_only_if_nobody_is_added_twice():
    schedule = "add door tom; rem door tom; door -> laptop; ack laptop door; ack door laptop"
    door, laptop = deepcopy(Trace("tombstone_gc", "fixed", schedule).worlds[-1]).values()
    laptop.add("tom")
    door.purge()
    assert not door.tombstones and laptop.view() == ["tom"], "a member lists him at the first purge"
    laptop.purge()
    door.merge(laptop)
    assert door.view() == ["tom"]
    assert says(text_before("05", "Why the fix works"), "added only once"), "the argument needs this assumption"


def test_05_the_exercise_comes_after_the_reason_why_a_former_member_can_be_ignored():
    """`test_05_a_laptop_that_was_sold_must_not_be_merged` shows what happens without that rule."""
    assert says(text_before("05", "Your turn"), "`departed` … nobody merges")


def test_05_a_purged_tombstone_can_come_back():
    again = "add door tom; rem door tom; door -> phone; ack phone door; purge door; phone -> door"
    trace = Trace("tombstone_gc", "fixed", again, ["door", "phone"])
    assert [trace.drawn(k, "door") for k in (5, 6)] == [[], ["†tom"]]


def test_05_two_replicas_can_keep_passing_a_tombstone_back():
    removal = "add a tom; rem a tom; a -> b; ack b a; ack a b"
    trace = Trace("tombstone_gc", "fixed", removal + "; purge a; b -> a; purge b; a -> b" * 3, ["a", "b"])
    assert trace.drawn(14, "a") == trace.drawn(16, "b") == []
    assert trace.drawn(17, "a") == trace.drawn(17, "b") == ["†tom"]


def test_05_a_late_state_brings_tom_back_unless_it_is_rejected():
    assert ends("tombstone_gc", "fixed", asked("late-state"), "door", DEVICES[:2]) == ["tom"]
    assert ends("tombstone_gc", told("05", "RejectsLate"), asked("late-state"), "door", DEVICES[:2]) == []


@pytest.mark.parametrize(
    ("arrivals", "purges"),
    [([1, 2], True), ([2, 1, 2, 1], True), ([2, 2], False), ([2, 2, 1], True)],
    ids=["in order", "reordered and repeated", "the first is lost", "the first is resent"],
)
def test_05_with_numbered_messages_tom_stays_out_but_a_lost_one_blocks_the_purge_until_it_is_resent(arrivals, purges):
    trace = Trace("tombstone_gc", "fixed", "add door tom; door -> laptop; rem door tom; door -> laptop")
    door = deepcopy(trace.worlds[-1]["door"])
    messages = {1: (door.merge, trace.worlds[2]["laptop"]), 2: (door.ack, trace.worlds[4]["laptop"])}
    arrived, expected = set(), 1
    for number in arrivals:
        arrived.add(number)
        while expected in arrived:
            receive, message = messages[expected]
            receive(message)
            door.purge()
            expected += 1
    assert door.view() == []
    assert (not door.tombstones) == purges


def test_05_a_late_state_without_the_remove_is_harmless_if_it_never_listed_tom():
    schedule = """
    add laptop eva; add door tom; rem door tom; door -> laptop; ack laptop door; purge door
    laptop -> door from step 1
    """
    door = Trace("tombstone_gc", "fixed", schedule).worlds[-1]["door"]
    assert not door.tombstones
    assert door.view() == ["eva"]


def test_05_a_concurrent_update_can_arrive_after_a_safe_purge():
    """The remove is causally stable in the sense of the lesson, but not in that of papers."""
    schedule = "add door tom; door -> laptop; rem door tom; add laptop eva; door -> laptop; ack laptop door; purge door"
    trace = Trace("tombstone_gc", "fixed", f"{schedule}; laptop -> door")
    door = trace.worlds[-2]["door"]
    assert not door.tombstones and door.view() == []
    assert trace.view(-1, "door") == ["eva"] and not trace.fails()


def test_05_each_replica_decides_alone_when_to_purge():
    schedule = "add door tom; rem door tom; door -> laptop; ack laptop door; purge laptop; purge door"
    trace = Trace("tombstone_gc", "fixed", schedule)
    assert trace.drawn(-1, "door") == [] and trace.drawn(-1, "laptop") == ["†tom"]
    assert vars(trace.worlds[-1]["laptop"]) == vars(trace.worlds[-2]["laptop"])


def test_05_tom_returns_if_the_replicas_disagree_on_the_membership():
    door, laptop = GcFixed("door", ["door"]), GcFixed("laptop", ["door", "laptop"])
    door.add("tom")
    laptop.merge(door)
    door.rem("tom")
    door.purge()
    door.merge(laptop)
    assert door.view() == ["tom"]


def test_05_one_silent_member_stops_all_the_others_from_purging():
    schedule = "add door tom; rem door tom; door -> phone; ack phone door; ack door phone; purge door; purge phone"
    trace = Trace("tombstone_gc", "fixed", schedule, DEVICES)
    assert trace.drawn(-1, "door") == trace.drawn(-1, "phone") == ["†tom"]


def test_05_the_cell_that_rejects_late_states_prints_both_results(capsys):
    told("05", "RejectsLate")
    assert says(capsys.readouterr().out, "GcFixed … ['tom'] … RejectsLate … []")


def test_05_rejecting_late_states_does_not_replace_acknowledgements():
    class Hasty(told("05", "RejectsLate")):
        def acknowledgers(self, devices, reporters, departed):
            return {self.me}

    early = "add door tom; door -> laptop; rem door tom; purge door; door -> laptop; laptop -> door"
    assert ends("tombstone_gc", Hasty, early, "door", DEVICES[:2]) == ["tom"]


def test_05_rejecting_late_states_at_the_door_alone_is_not_enough():
    both_purge = "add a tom; rem a tom; a -> b; ack b a; ack a b; purge a; purge b; deliver a b 1"
    world = Trace("tombstone_gc", "fixed", both_purge, ["a", "b"]).worlds[-1]
    assert world["b"].view() == ["tom"] and covers(world["b"].delivered, world["a"].delivered)


@pytest.mark.parametrize(("purges", "bens_text"), [(False, "nyx"), (True, "ynx")])
def test_05_a_text_needs_a_tombstone_although_both_replicas_have_the_delete(purges, bens_text):
    schedule = "insert ana 0 a; ana -> ben; insert ben 1 x; insert ben 1 y; delete ana 0; ana -> ben; insert ana 0 n"
    world = Trace("text", "fixed", schedule, ["ana", "ben"]).worlds[-1]
    ana, ben = deepcopy(world["ana"]), deepcopy(world["ben"])
    new = ana.letters[0]
    ana.merge(ben)
    if purges:
        ben.letters = ben.visible()
    ben.apply(new)
    assert [ana.view(), ben.view()] == ["nyx", bens_text]


def test_05_the_heading_of_a_refused_purge_does_not_say_that_it_happened():
    player = Player("tombstone_gc", told("05", "test"), DEVICES, "attempt")
    heading = player.timeline.title(6)
    assert says(heading, "door tries to purge")
    assert Player("tombstone_gc", heading, DEVICES).schedule[0] == player.schedule[5]


@pytest.mark.slow
def test_05_both_remedies_work_on_a_network_that_breaks_the_fixed_version():
    assert tom_comes_back(GcFixed, arrival=in_any_order)
    assert not tom_comes_back(GcFixed, arrival=in_order)
    assert not tom_comes_back(told("05", "RejectsLate"), arrival=in_any_order)


# 06


def test_06_the_cell_with_seek_finds_a_set_that_does_not_pass_on_removes():
    code = Sources(NOTEBOOKS / "06_playground.ipynb")["cell-04"]
    exec(code, names := {"Cart": OwnTombstones})
    found = names["found"]
    assert Trace("or_set", OwnTombstones, found.schedule, found.replicas).fails()


def test_06_the_first_picture_shows_what_the_class_cart_does():
    cells = {cell.id: cell.source for cell in nbformat.read(NOTEBOOKS / "06_playground.ipynb", as_version=4).cells}
    shown = run(cells["complaint"]).traces[0]
    cart = Trace("or_set", told("06", "Cart"), shown.schedule, shown.replicas)
    assert cart.fails()
    for step in range(len(shown) + 1):
        assert shown.views(step) == cart.views(step)


@pytest.mark.parametrize(("ack", "comes_back"), [("", True), ("ack phone server;", False)])
def test_broken_stands_for_expiring_tombstones_only_without_an_ack_from_the_absent_device(ack, comes_back):
    """As docs/schedules.md says."""
    schedule = f"add server x; server -> phone; {ack} rem server x; purge server; phone -> server"
    trace = Trace("tombstone_gc", "broken", schedule)
    assert ("x" in trace.view(len(trace), "server")) == comes_back


# 07


@pytest.mark.everyday
def test_07_automerge_shows_only_one_of_two_lists_that_were_created_concurrently():
    script = REPOSITORY / "tests" / "notebooks" / "automerge_lists.mjs"
    done = subprocess.run(["node", script], capture_output=True, text=True)
    assert done.returncode == 0, f"{done.stderr}\n`make test-all` installs Automerge."
    results = json.loads(done.stdout)

    ana, ben = results["createdByBoth"]
    assert ana["shown"] == ben["shown"] and ana["shown"] in (["cake"], ["juice"])
    assert sorted(ana["conflicts"]) == sorted(ben["conflicts"]) == [["cake"], ["juice"]]

    ana, ben = results["createdOnce"]
    assert ana == ben and sorted(ana["shown"]) == ["cake", "juice"]


# 08


def test_08_an_initial_text_that_both_insert_appears_twice():
    inserts = "insert ana 0 h; insert ana 1 i; insert ben 0 h; insert ben 1 i"
    (result,), (other,) = Trace("text", "fixed", f"{inserts}; ana -> ben; ben -> ana").views(-1)
    assert result == other
    assert f"*{result}*" in folded_answer("08", "initial text")


def test_08_a_letter_that_both_delete_and_insert_elsewhere_appears_twice():
    start = "insert ana 0 a; insert ana 1 b; insert ana 2 c; ana -> ben"
    moves = "delete ana 0; insert ana 1 a; delete ben 0; insert ben 2 a"
    trace = Trace("text", "fixed", f"{start}; {moves}; ana -> ben; ben -> ana")
    assert trace.views(8) == [["bac"], ["bca"]]
    (result,), (other,) = trace.views(-1)
    assert result == other and result.count("a") == 2
    assert f"*{result}*" in folded_answer("08", "concurrently move")


def test_08_in_the_movable_list_of_loro_one_of_two_concurrent_moves_wins():
    ana = loro.LoroDoc()
    for letter in "abc":
        ana.get_movable_list("letters").push(letter)
    ben = ana.fork()
    ana.get_movable_list("letters").mov(0, 1)
    ben.get_movable_list("letters").mov(0, 2)
    ana.import_(ben.export(loro.ExportMode.Snapshot()))
    ben.import_(ana.export(loro.ExportMode.Snapshot()))
    results = {"".join(replica.get_deep_value()["letters"]) for replica in (ana, ben)}
    assert results in ({"bac"}, {"bca"})

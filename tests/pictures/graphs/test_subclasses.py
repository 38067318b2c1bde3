"""The merge graph of a class depends on what it stores, and not on which methods it replaces or copies."""

import inspect

import pytest

from crdtviz import FAMILIES, Player, ScheduleError, Trace, merge_graph
from crdtviz.models import OrFixed, or_set
from crdtviz.pictures.graphs.boxes import stored_rows
from crdtviz.pictures.graphs.captions import captions
from crdtviz.pictures.graphs.model import StateGraph
from tests.pictures.graphs.reading import written
from tests.runs.random_schedules import NAMES, at_random
from tests.runs.subclasses import ClaimsOneMore, MergeReplaces, NoTombstones, PurgesAll, RemoveForgets, SilentRemove


def lww_fields(replica):
    added = {(element, f"t={time}") for element, time in replica.adds.items()}
    return added | {(element, f"rem t={time}") for element, time in replica.removes.items()}


def or_fields(replica):
    live = {(element, f"({name}, {number})") for element, (name, number) in replica.live}
    return live | {("", f"({name}, {number})") for name, number in replica.buried}


def _entries(subject, vector):
    return {(subject, f"{name.upper()}{vector.get(name, 0)}") for name in NAMES}


def mv_fields(replica):
    return {entry for value, vector in replica.siblings for entry in _entries(value, vector)}


def delta_fields(replica):
    elements = {(name, number): element for element, name, number in replica.dots}
    seen = {(name, number) for name in replica.vector for number in range(1, replica.vector[name] + 1)}
    return {(elements.get((name, number), ""), f"{name.upper()}{number}") for name, number in seen | replica.cloud}


def gc_fields(replica):
    live = {(element, "") for element in replica.live}
    tombstones = {(element, "tombstone") for element, *_ in replica.tombstones}
    return live | tombstones | (_entries("", replica.delivered) if replica.delivered else set())


FAILURES = [
    ("lww_element_set", RemoveForgets, lww_fields),
    ("or_set", NoTombstones, or_fields),
    ("mv_register", MergeReplaces, mv_fields),
    ("causal_context", ClaimsOneMore, delta_fields),
    ("causal_context", SilentRemove, delta_fields),
    ("tombstone_gc", PurgesAll, gc_fields),
]
LOST_REMOVE = "ana adds milk; ana -> ben; ana removes milk; ben -> ana"


def read_box(rows):
    """Yield what the rows of a box say, as pairs of an item (or "") and what is stored with it."""
    for row in rows:
        subject = row[0].text if row[0].has("item") else ""
        if subject and len(row) == 1:
            yield subject, ""
        for field in row:
            if field.has("detail"):
                yield subject, field.text
            elif field.has("cell"):
                yield subject, field.text + field.note
            elif field.has("dot") and not field.has("gap"):
                yield "" if field.has("removed") else field.note, field.text


def with_copied_rule(name, version):
    rule = FAMILIES[name].rule
    return type(version.__name__, (version,), {rule: getattr(version, rule)})


@pytest.mark.everyday
@pytest.mark.parametrize(("name", "version", "fields"), FAILURES)
def test_the_boxes_have_the_fields_of_the_replicas(name, version, fields):
    wrong_runs = 0
    for seed in range(20):
        trace = Trace(name, version, list(at_random(name, 20, seed)), NAMES)
        wrong_runs += trace.fails()
        graph = StateGraph(trace)
        for world, places in zip(trace.worlds, graph.places):
            for replica, place in places.items():
                assert set(read_box(stored_rows(graph, place))) == fields(world[replica]), (seed, replica)
    assert wrong_runs


@pytest.mark.parametrize(("name", "version"), [failure[:2] for failure in FAILURES])
def test_a_copy_of_the_unchanged_rule_changes_no_box_and_no_arrow(name, version):
    for seed in range(5):
        schedule = list(at_random(name, 12, seed))
        one = merge_graph(Trace(name, version, schedule, NAMES), nodes="states")
        other = merge_graph(Trace(name, with_copied_rule(name, version), schedule, NAMES), nodes="states")
        assert list(one.nodes.data()) == list(other.nodes.data())
        assert list(one.edges.data()) == list(other.edges.data())


def test_a_remove_without_a_tombstone_is_drawn_with_tags_and_the_tags_are_not_blamed():
    for version in (NoTombstones, with_copied_rule("or_set", NoTombstones)):
        trace = Trace("or_set", version, LOST_REMOVE)
        texts = written(Player("or_set", LOST_REMOVE, versions=[version], graph=True).html())
        assert "(ana, 1)" in texts
        assert FAMILIES["or_set"].stores.withheld not in texts
        assert merge_graph(trace, nodes="states").edges[1, 0]["direction"] == "down"


def test_a_changed_copy_of_the_whole_program_is_drawn_like_a_subclass():
    program = {"__package__": "crdtviz.models", "__name__": "lesson"}
    exec(inspect.getsource(or_set).replace("self.buried |= {tag", "_ = {tag"), program)
    pasted = merge_graph(Trace("or_set", program["OrFixed"], LOST_REMOVE), nodes="states")
    subclass = merge_graph(Trace("or_set", NoTombstones, LOST_REMOVE), nodes="states")
    assert list(pasted.nodes.data()) == list(subclass.nodes.data())


def test_our_field_names_with_another_meaning_are_not_read_as_ours():
    class TagFirst(OrFixed):
        def add(self, element):
            self.count += 1
            self.live.add(((self.me, self.count), element))

        def view(self):
            return sorted({element for _tag, element in self.live})

    trace = Trace("or_set", TagFirst, "ana adds milk; ana -> ben")
    assert not StateGraph(trace).exact
    with pytest.raises(ScheduleError):
        merge_graph(trace)


def test_replicas_in_different_boxes_have_not_converged():
    class OwnTombstones(OrFixed):
        def merge(self, source):
            own = set(self.buried)
            super().merge(source)
            self.buried = own

    graph = StateGraph(Trace("or_set", OwnTombstones, "ana adds milk; ana removes milk; ana -> ben"))
    assert "converged" not in captions(graph)[-1].result

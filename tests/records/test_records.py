"""The package data: how much there is, where it comes from, and that no caller can spoil it."""

import pytest

from crdtviz import FAMILIES
from crdtviz.records.bug_reports import links, reports
from crdtviz.records.cases import RECORDS, fixtures
from crdtviz.runs.trace import Trace

SIZES = {"lww_element_set": 9, "or_set": 8, "mv_register": 9, "causal_context": 10, "tombstone_gc": 9}


def test_the_lessons_types_have_their_records():
    assert [*FAMILIES][: len(RECORDS)] == [*RECORDS]


@pytest.mark.parametrize("family", RECORDS)
def test_five_variants_of_each_boundary_case(family):
    found = fixtures(family)
    assert [fixture.variant for fixture in found] == sorted([1, 2, 3, 4, 5] * SIZES[family])
    cases = [[fixture.case for fixture in found if fixture.variant == n] for n in range(1, 6)]
    assert all(names == cases[0] and len(set(names)) == SIZES[family] for names in cases)
    assert {fixture.family for fixture in found} == {family} and {fixture.record for fixture in found} == {
        RECORDS[family]
    }
    assert all(list(fixture.actual) == ["broken", "attempt", "fixed"] for fixture in found)


def test_there_are_225_fixtures():
    assert sum(len(fixtures(family)) for family in RECORDS) == 225


def test_what_one_caller_changes_the_next_does_not_see():
    fixtures("or_set")[0].args.clear()
    assert fixtures("or_set")[0].args


def test_links_to_one_thread_to_several_and_to_none():
    address = "https://github.com/basho/riak_kv"
    threads = [("basho/riak_kv#1027", f"{address}/issues/1027"), ("basho/riak_kv#1865", f"{address}/issues/1865")]
    assert links("basho/riak_kv#1027, #1865") == threads and links("basho/riak_kv#1027") == threads[:1]
    assert links("basho/riak_kv, a talk") == [("basho/riak_kv", address)]


def fails(report, version):
    trace = Trace(report.family, version, "\n".join(report.schedule), report.replicas)
    return trace.fails() or trace.fails("own")


@pytest.mark.parametrize("report", reports(), ids=lambda report: report.source)
def test_every_report_is_a_story_that_tells_the_versions_apart_or_explains_a_surprise(report):
    assert not fails(report, "fixed")
    fixed = Trace(report.family, "fixed", "\n".join(report.schedule), report.replicas)
    explained = report.differs and any(fixed.surprises(k) for k in range(len(fixed) + 1))
    assert fails(report, "broken") or fails(report, "attempt") or explained
    assert report.what_happened.endswith(".") and "/issues/" in links(report.source)[0][1]


RIGHT = {  # what each replica should show at the end, according to the report or its maintainers
    "hazelcast/hazelcast#4360": [[], []],
    "vrtmrz/obsidian-livesync#113": [["archive/note"], ["archive/note"]],
    "apache/pouchdb#2955": [["merged"], ["merged"]],
    "vrtmrz/livesync-commonlib#40": [["text"], ["text"]],
    "Snapchat/KeyDB#442": [[], []],
    "mozilla/application-services#5028": [[], [], []],
    "holochain/kitsune2#57": [["info"], ["info"]],
    "andydunstall/piko#314": [[], [], ["node4"]],
    "Snapchat/KeyDB#247": [["key: Host2"], ["key: Host2"]],
    "reearth/ygo#110": [["title: draft"], ["title: final"], ["title: final"], ["title: final"]],
    "ZhFahim/anchor#125": [["note: new"], ["note: new"]],
    "n0-computer/iroh-docs#120": [["key: new"], ["key: new"]],
}


def at_the_end(report, family):
    trace = Trace(family, "fixed", "\n".join(report.schedule), report.replicas)
    return trace.views(len(trace))


def test_a_report_says_why_our_answer_is_another_one_exactly_where_it_is():
    known = {report.source: report for report in reports() if report.source in RIGHT}
    assert known.keys() == RIGHT.keys()
    for source, report in known.items():
        assert (at_the_end(report, report.family) != RIGHT[source]) == bool(report.differs), source


def test_equal_versions_count_as_one_in_the_variant_that_the_report_names():
    (report,) = [report for report in reports() if "mv_register:once" in report.differs]
    assert at_the_end(report, "mv_register:once") == RIGHT[report.source]

"""Sets without tombstones whose merge is wrong only where both sides have the element."""

import json

import pytest

from crdtviz import FAMILIES, Outcome, Trace, seek, verify
from crdtviz.cli.entry import main
from tests import says
from tests.cases import slow_except
from tests.search.corpus import FOLDER, example


def surviving(self, source, mine, theirs):
    return (mine & theirs) | source.unseen(mine) | self.unseen(theirs)


def keeps_all_of_its_own(self, source, mine, theirs):
    return mine | self.unseen(theirs)


def takes_all_of_the_source(self, source, mine, theirs):
    return source.unseen(mine) | theirs


def keeps_the_latest_of_each_replica(self, source, mine, theirs):
    return set(dict(sorted(mine | theirs)).items())


def never_drops_the_element(self, source, mine, theirs):
    return surviving(self, source, mine, theirs) or mine


def skips_a_source_without_news(self, source, mine, theirs):
    return mine if theirs <= mine else surviving(self, source, mine, theirs)


def ignores_a_second_add_of_a_replica(self, source, mine, theirs):
    dots = surviving(self, source, mine, theirs)
    return {dot for dot in dots if dot in mine or dot[0] not in dict(mine)} or dots


MERGES = {
    merge.__name__: merge
    for merge in (
        keeps_all_of_its_own,
        takes_all_of_the_source,
        keeps_the_latest_of_each_replica,
        never_drops_the_element,
        skips_a_source_without_news,
        ignores_a_second_add_of_a_replica,
    )
}


@pytest.mark.everyday
@pytest.mark.parametrize("name", slow_except(["right_or_no_tombstones", "right_cc_dot_map"], "right_or_no_tombstones"))
@pytest.mark.parametrize("merge", slow_except(MERGES, "keeps_all_of_its_own"))
def test_a_wrong_merge_is_found_without_luck(name, merge):
    family, right = example(name)
    wrong = type("Wrong", (right,), {"both": MERGES[merge]})
    found = seek(family, wrong)
    assert found.outcome is Outcome.VIOLATION and "random" not in found.how
    assert Trace(family, wrong, *found.case).fails()
    assert not Trace(family, right, *found.case).fails()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("family", "file", "points"), [("or_set", "wrong_orswot_union.py", 80), ("counter", "right_counter_numpy.py", 100)]
)
def test_everyday_classes_get_their_marks(family, file, points, tmp_path, capsys):
    assert main(["marks", family, str(FOLDER / file), "--out", str(tmp_path)]) == 0
    assert int(capsys.readouterr().out.split()[0]) == points


def test_a_search_after_a_conflict_says_how_far_it_came(monkeypatch, few_runs):
    monkeypatch.setattr("crdtviz.search.judge.SITUATIONS", 12)
    note = verify(*example("right_or_no_tombstones")).note
    assert says(note, "2 more steps after two concurrent adds") and "7 steps" not in note and "7 more" not in note


class FailsInThrees(FAMILIES["or_set"].fixed):
    def view(self):
        return [] if len({name for _, (name, _) in self.live}) == 3 else super().view()


@pytest.mark.slow
def test_the_command_spends_spare_time_on_three_replicas(monkeypatch, capsys):
    monkeypatch.setattr("crdtviz.search.judge.Judge.stages", lambda self: ())
    main(["hunt", "or_set", f"{__name__}:FailsInThrees", "--seconds", "3", "--json"])
    found = json.loads(capsys.readouterr().out)
    assert len(found["replicas"]) == 3 and len(found["schedule"]) == 5

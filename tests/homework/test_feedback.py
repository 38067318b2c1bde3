"""The page with the feedback for one submission."""

import re
import shlex

import pytest
from bs4 import BeautifulSoup

from crdtviz.cli.entry import main
from crdtviz.homework.requirements import requirements
from tests import says
from tests.homework import answers
from tests.homework.marks import marks_of
from tests.homework.mocks import HERE, RIGHT

FILES = "two_phase.py", "never_removes.py", "rem_crashes.py", "merge_changes_source.py"


@pytest.fixture(scope="module")
def marked(tmp_path_factory):
    """The row and the page of each of the FILES."""
    out, rows = marks_of(tmp_path_factory.mktemp("pages"), {name: (HERE / name).read_bytes() for name in FILES})
    return {name: (row, _page(out, row)) for name, row in rows.items()}


def _page(out, row):
    return BeautifulSoup((out / "feedback" / row["page"]).read_text(encoding="utf-8"), "html.parser")


def _section(page, requirement):
    return page.find(id=requirement).find_parent("section")


@pytest.mark.everyday
@pytest.mark.parametrize("name", FILES)
def test_the_page_lists_each_requirement_with_the_points_of_the_table(marked, name):
    row, page = marked[name]
    lines = page.body.find("table").find_all("tr")
    for requirement, line in zip(requirements("or_set"), lines, strict=True):
        sign, sentence, points = (cell.text for cell in line.find_all("td"))
        assert sign == ("✗" if row[requirement.name] == "0" else "✓")
        assert requirement.says.replace("`", "") in sentence
        assert points == f"{row[requirement.name]} of {requirement.points}"
        assert [link["href"] for link in line.find_all("a")] == ([f"#{requirement.name}"] if sign == "✗" else [])


@pytest.mark.everyday
@pytest.mark.parametrize("name", FILES)
def test_each_failed_requirement_has_steps_that_go_wrong_with_the_command_on_the_page(
    marked, name, tmp_path, monkeypatch, capsys
):
    row, page = marked[name]
    (tmp_path / name).write_bytes((HERE / name).read_bytes())
    monkeypatch.chdir(tmp_path)
    failed = [each.name for each in requirements("or_set") if row[each.name] == "0"]
    assert failed
    for requirement in failed:
        section = _section(page, requirement)
        assert section.find("input", type="radio"), "there is a player"
        *_, steps, command = section.find_all("pre")
        (tmp_path / "steps.txt").write_text(steps.text, encoding="utf-8")
        main(shlex.split(command.text)[1:])
        assert re.search("Should be|Error", "".join(capsys.readouterr()))


@pytest.mark.everyday
@pytest.mark.parametrize("name", ["never_removes.py", "rem_crashes.py"])
def test_a_failed_schedule_ends_with_its_first_error_or_wrong_view(marked, name):
    _, page = marked[name]
    *_, steps, _ = _section(page, "again").find_all("pre")
    assert steps.text.splitlines() == ["add ana milk", "rem ana milk"]


@pytest.mark.everyday
def test_the_page_explains_a_merge_only_if_the_steps_have_one(marked):
    _, page = marked["two_phase.py"]
    assert "receives what" not in _section(page, "again").text
    assert "receives what" in _section(page, "concurrent").text


@pytest.mark.everyday
def test_a_merge_that_changes_its_source_costs_only_that_requirement_and_the_search(marked):
    row, _ = marked["merge_changes_source.py"]
    assert [each.name for each in requirements("or_set") if row[each.name] == "0"] == ["source", "hunt"]


@pytest.mark.everyday
def test_a_playlist_gets_examples_with_songs_and_is_not_told_of_another_year(tmp_path):
    out, rows = marks_of(tmp_path, {"ana.py": answers.program(answers.FinalRemovals, 2)}, "playlist:2")
    text = _page(out, rows["ana.py"]).text
    assert says(text, "waltz") and not re.search("milk|eggs|playlist:[1345]", text)


@pytest.mark.everyday
def test_a_mistake_before_the_first_step_is_marked_and_explained(tmp_path):
    files = {
        "needs_two.py": RIGHT.replace(b"self.me = me", b"self.me, self.other = me, members[1]"),
        "starts_wrong.py": RIGHT.replace(b"def view(self):", b"def view(self):\n        if not self.added: return [7]"),
        "outline.py": re.sub(rb"pass|return \[\]", b"raise NotImplementedError", (HERE / "outline.py").read_bytes()),
    }
    out, rows = marks_of(tmp_path, files)
    assert {row["status"] for row in rows.values()} == {"marked"}
    assert int(rows["needs_two.py"]["total"]) > 0
    said = {"needs_two.py": "IndexError", "starts_wrong.py": "shows 7", "outline.py": "NotImplementedError"}
    for name, row in rows.items():
        assert said[name] in _section(_page(out, row), "alone").text

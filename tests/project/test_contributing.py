"""The walk through CONTRIBUTING.md, as a newcomer would do it, in a copy of the project."""

import re
import subprocess
import sys
from shutil import copyfile

import pytest

from tests import REPOSITORY
from tests.project.test_setup import files

USED = """
from crdtviz import BreakIt, Playground, Trace, Workshop, draw_merge_graph, save, timeline, verify

story = "north votes jazz\\nnorth -> south\\nnorth -> south"
traces = [Trace("votes", version, story, ["north", "south"]) for version in FAMILY.versions]
for number, picture in enumerate([timeline(traces), *map(draw_merge_graph, traces)]):
    save(picture, f"{number}.svg")
assert "jazz: 2" in Player("votes", story, ["north", "south"], graph=True, code=True).html()
verify("votes", type("Mine", (FAMILY.fixed,), {}))
game = BreakIt("votes", "broken", ["north", "south"], ["jazz"])
for event in (("vote", "north", "jazz"), ("merge", "north", "south"), ("merge", "north", "south")):
    game.phones.taps[event, 0].click()
assert "You broke it" in game.says.value
playground = Playground("votes")
playground.phones.taps[("vote", "ben", "eggs"), 0].click()
assert playground.good and playground.story.value == "vote ana milk\\nana -> ben\\nana -> ben\\nvote ben eggs"
assert Workshop("votes", lambda self, mine, theirs: max(mine, theirs)).solved
assert not Workshop("votes", lambda self, mine, theirs: mine or theirs).solved
"""
TEXT = (REPOSITORY / "CONTRIBUTING.md").read_text(encoding="utf-8")
FILE, PROGRAM, LINE, EVENTS, VIEW = re.findall("```python\n(.*?)```", TEXT, flags=re.S)


def run(folder, *arguments):
    done = subprocess.run([sys.executable, *arguments], cwd=folder, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


@pytest.mark.slow
def test_another_type_is_one_file_outside_the_package(tmp_path, monkeypatch):
    monkeypatch.setenv("PYTHONPATH", str(REPOSITORY))
    (tmp_path / "votes.py").write_text(FILE, encoding="utf-8")
    (printed,) = re.findall("```\n(1\\. .*?)```", TEXT, flags=re.S)
    assert run(tmp_path, "-c", PROGRAM + USED) == printed


@pytest.mark.slow
def test_one_more_line_makes_it_a_part_of_the_package(tmp_path):
    for name in files():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        copyfile(REPOSITORY / name, tmp_path / name)
    (tmp_path / "crdtviz/types/votes.py").write_text(FILE, encoding="utf-8")
    for name, before, new in (
        ("crdtviz/types/__init__.py", '    "text",\n', LINE),
        (
            "tests/meaning.py",
            "EVENTS = {  # what each part of an event is: replica, element, time, outsider, number of a delta\n",
            EVENTS,
        ),
        ("tests/meaning.py", "        elements = {event[2] for event in known if len(event) > 2}\n", VIEW),
    ):
        old = (tmp_path / name).read_text(encoding="utf-8")
        assert old.count(before) == 1
        (tmp_path / name).write_text(old.replace(before, before + new), encoding="utf-8")
    assert "after 3 steps" in run(tmp_path, "-m", "crdtviz", "hunt", "votes", "broken")
    run(tmp_path, "-m", "pytest", "-k", "votes", "-p", "no:cacheprovider", "--assert=plain", "--ignore=tests/browser")

"""The walk through CONTRIBUTING.md, as a newcomer would do it, in a copy of the project."""

import re
import subprocess
import sys
from shutil import copyfile

import pytest

from tests import REPOSITORY
from tests.project.test_setup import files

USED = """
from crdtviz.figures import draw_merge_graph, save, timeline
from crdtviz.playground import Playground
from crdtviz.runs import Trace
from crdtviz.types import find
from crdtviz.widgets import BreakIt, Workshop

story = "count north\\nmerge north south\\nmerge north south"
traces = [Trace("g_counter", version, story, ["north", "south"]) for version in find("g_counter").versions]
for number, picture in enumerate([timeline(traces), *map(draw_merge_graph, traces)]):
    save(picture, f"{number}.svg")
game = BreakIt("g_counter", "broken", ["north", "south"], ["x"])
for event in (("count", "north"), ("merge", "north", "south"), ("merge", "north", "south")):
    game.phones.taps[event, 0].click()
assert "You broke it" in game.says.value
assert Playground("g_counter").story.value == "count ana\\nana -> ben\\nana -> ben"
assert Workshop("g_counter", lambda self, mine, theirs: max(mine, theirs)).said[0].startswith("✓")
assert "shows 1. Should be: 2." in Workshop("g_counter", lambda self, mine, theirs: mine or theirs).words[-1]
"""


@pytest.mark.slow
def test_another_type_is_one_file_and_one_line(tmp_path):
    text = (REPOSITORY / "CONTRIBUTING.md").read_text(encoding="utf-8")
    file, line, events, view = re.findall("```python\n(.*?)```", text, flags=re.S)
    (hunted,) = re.findall("```\n(The shortest .*?)```", text, flags=re.S)
    for name in files():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        copyfile(REPOSITORY / name, tmp_path / name)
    (tmp_path / "crdtviz/types/g_counter.py").write_text(file, encoding="utf-8")
    for name, before, new in (
        ("crdtviz/types/__init__.py", '    "text",\n', line),
        (
            "tests/meaning.py",
            "EVENTS = {  # what each part of an event is: replica, element, time, outsider, number of a delta\n",
            events,
        ),
        ("tests/meaning.py", "        elements = {event[2] for event in known if len(event) > 2}\n", view),
    ):
        old = (tmp_path / name).read_text(encoding="utf-8")
        assert old.count(before) == 1
        (tmp_path / name).write_text(old.replace(before, before + new), encoding="utf-8")

    def run(*arguments):
        done = subprocess.run([sys.executable, *arguments], cwd=tmp_path, capture_output=True, text=True)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    assert run("-m", "crdtviz", "hunt", "g_counter", "broken") == hunted
    run("-c", USED)
    run("-m", "pytest", "-k", "g_counter", "-p", "no:cacheprovider", "--assert=plain", "--ignore=tests/browser")

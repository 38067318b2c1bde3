"""How long players take to build, next to an earlier release. Each is measured in processes of its own, in turn."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

from crdtviz import FAMILIES
from tests import REPOSITORY
from tests.notebooks.test_graphs import player_of
from tests.notebooks.test_lessons import LESSONS
from tests.tools.long_use import story

RELEASE = "09b4ad3"
RELEASED = [family for family in FAMILIES if family not in ("counter", "text")]  # the data types that it has
ROUNDS = 5
# Prints the best time for each player. A release that cannot show code builds it without.
MEASURE = """
import inspect, json, sys, time, timeit
from crdtviz import Player

times = []
for arguments, options in json.load(sys.stdin):
    known = {name: value for name, value in options.items() if name in inspect.signature(Player).parameters}
    runs = timeit.repeat(lambda: Player(*arguments, **known).html(), timer=time.process_time, repeat=5, number=1)
    times.append(min(runs))
print(json.dumps(times))
"""


def measure(folder: Path, players: list) -> list[float]:
    """Seconds for each player, with the package in a folder."""
    return json.loads(
        subprocess.check_output([sys.executable, "-c", MEASURE], cwd=folder, input=json.dumps(players), text=True)
    )


def ratio(earlier: Path, players: list) -> float:
    """How many times as long the players take now: the median, of each the best round."""
    before, now = [], []
    for _ in range(ROUNDS):
        before.append(measure(earlier, players))
        now.append(measure(REPOSITORY, players))
    return median(min(new) / min(old) for new, old in zip(zip(*now), zip(*before)))


def ratios() -> list[float]:
    """The ratios for players with phones, with merge graphs, and for the comparisons of the lessons with their code."""
    lessons = []
    for family, path in zip(RELEASED, LESSONS):
        player = player_of(path)
        options = {"explain": player.explain, "graph": True, "code": True}
        lessons.append(((family, player.schedule, list(player.lanes)), options))
    phones = [(story(family), {}) for family in RELEASED]
    graphs = [(story(family), {"graph": True}) for family in RELEASED]
    with TemporaryDirectory() as folder:
        archive = subprocess.check_output(["git", "archive", RELEASE, "crdtviz"], cwd=REPOSITORY)
        subprocess.run(["tar", "-x"], cwd=folder, input=archive, check=True)
        return [ratio(Path(folder), players) for players in (phones, graphs, lessons)]

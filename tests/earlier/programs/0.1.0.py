"""A program as users wrote it for commit 70c81d4. Do not change it: it has to run as it is."""

from dataclasses import replace
from pathlib import Path

import crdtviz
from crdtviz.figures import draw_merge_graph, merge_graph, timeline
from crdtviz.hunt import hunt, seek
from crdtviz.player import Player
from crdtviz.playground import Playground
from crdtviz.types import FAMILIES
from crdtviz.types.lww_element_set import LwwSet
from crdtviz.widgets import BreakIt, Panel, Workshop, close, paragraphs, program

HERE, PEOPLE = Path(__file__).parent, ["phone", "tablet"]


class Mine(LwwSet):
    def merge(self, source):
        for element, time in source.adds.items():
            self.add(element=element, time=time)


for file in ("schedule.txt", "schedule.json"):
    story = (HERE / file).read_text(encoding="utf-8")
    trace = crdtviz.run("lww_element_set", "broken", story, PEOPLE)
    assert trace.view(5, "phone") == ["brown bread", "milk"] and trace.right(5)[0] == ["brown bread"]
    assert trace.wrong(5) == ["phone"] and list(trace.why(5)) == [5]
    Playground(family="lww_element_set", story=story, names=PEOPLE)
player = Player(family="lww_element_set", schedule=story, replicas=PEOPLE, versions=[Mine, "fixed"], end=True)
assert len(player.words()) == 5 and 'name="step"' in player.html()
timeline([trace])
draw_merge_graph(trace)
assert merge_graph(trace).nodes["phone", 5]["wrong"]

assert len(hunt("lww_element_set", Mine, law="shows", names=("a", "b"), elements=("x",), most=4).schedule) == 3
assert seek("or_set", "broken").summary()[0].endswith("after 4 steps:")
assert crdtviz.solve("or_set", "fixed", [["add", "a", "x"], ["merge", "a", "b"]], ["a", "b"]) == [["x"], ["x"]]

workshop = Workshop("lww_element_set", Mine.merge, replicas=PEOPLE, elements=["milk"], seconds=20)
assert "after 3 steps:" in workshop.said[1] and workshop.page
game = BreakIt("or_set", "broken", PEOPLE, ["milk"], law="own")
assert isinstance(game, Panel) and "<p" in paragraphs(["text"]) and "class LwwSet" in program(LwwSet)
close(game)


def boxes(before, after, me):
    return [("tags before", [(str(len(before[me].live)), "yes", "")])]


own = replace(FAMILIES["or_set"], picture=boxes)
assert "tags before" in Player(own, "add phone milk", PEOPLE, ["broken"]).html()

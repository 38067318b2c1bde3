"""Where browsers draw messages that arrive late or never."""

import pytest

from crdtviz import Player
from tests.browser.players import document

pytestmark = pytest.mark.slow
# After a click on a step: for each slanted arrow in sight, [step, lane] at both ends, and whether it is dimmed.
# Left of all steps in sight, the step is -1.
ARROWS = """(chosen => {
  document.forms[0].step[chosen].click();
  const all = selector => [...document.querySelectorAll(selector)], box = part => part.getBoundingClientRect();
  const place = (line, x, y) => {
    const at = new DOMPoint(x.baseVal.value, y.baseVal.value).matrixTransform(line.getScreenCTM());
    return [
      all(".head b").map(box).findIndex(head => head.left < at.x && at.x < head.right),
      all(".lane").map(box).findIndex(lane => Math.abs(lane.top - at.y) < 18),
    ];
  };
  return all(".slant").filter(arrow => arrow.checkVisibility()).map(arrow => {
    const line = arrow.querySelector("line");
    return [place(line, line.x1, line.y1), place(line, line.x2, line.y2), getComputedStyle(arrow).opacity < 1];
  });
})"""


def test_messages_run_from_where_they_left_to_where_they_arrive(window, tmp_path):  # noqa: F811
    def arrows(player, width, chosen):
        page = tmp_path / f"{len(player.schedule)}-{width}-{chosen}.html"
        page.write_text(document([player], width), encoding="utf-8-sig")
        window.goto(page.as_uri())
        return window.run(f"{ARROWS}({chosen})")

    start = "add a x; add a y; delta a c 2; deliver b a 0"
    short, long = (
        Player("causal_context", schedule, ["a", "b", "c"], "fixed")
        for schedule in (start, f"{start}; {'merge a b; ' * 20} deliver c a 3; deliver a b 25")
    )
    for width in (1186, 700, 374):
        for player in (short, long):
            assert arrows(player, width, 3) == [[[2, 0], [3, 2], False], [[0, 1], [4, 0], True]]
        assert arrows(long, width, 26) == [[[-1, 2], [25, 0], False], [[25, 0], [26, 1], False]]
        arrows(Player(ask="where-are-the-pills"), width, 5)
        assert window.run("document.querySelectorAll('.step')[1].querySelector('.loss').innerText").strip() == "lost"

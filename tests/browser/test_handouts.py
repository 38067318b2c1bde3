"""The pages to hand out, as they come: no kernel, no script, and nothing asked of the network."""

import re
import subprocess
import sys
from pathlib import Path

import pytest

from tests.browser.lab import play
from tests.browser.measures import FIGURES_CAN_BE_READ
from tests.cases import everyday, slow
from tests.notebooks.execute import EVERY, NOTEBOOKS
from tests.tools import run_tool

LESSONS = [path.stem for path in EVERY]
# Does what `play` does to each player, but by clicks and in one call. Returns the numbers of those that do not follow.
STUCK = """players => {
  const last = (player, parts) => [...player.querySelectorAll(parts)].at(-1);
  const seen = part => part.checkVisibility({visibilityProperty: true}) && part.getBoundingClientRect().height > 0;
  const choose = input => {
    input.click();
    return input.checked;
  };
  const answers = player => {
    const guess = last(player, "[name=guess]"), reveal = player.querySelector(".reveal");
    return !guess || (choose(guess) && seen(reveal) && choose(reveal.querySelector("input"))
      && seen(last(player, ".reply")));
  };
  const steps = player => [...player.querySelectorAll("[name=step]")].every(choose) && seen(last(player, ".say"));
  return players.flatMap((player, number) => seen(player) && answers(player) && steps(player) ? [] : [number]);
}"""


@pytest.fixture(scope="session")
def site(tmp_path_factory):
    folder = tmp_path_factory.mktemp("site") / "handouts"
    run_tool("tools.site.handouts", folder)
    return folder


@pytest.mark.parametrize("name", [*map(slow, ["index", LESSONS[0], *LESSONS[2:]]), everyday(LESSONS[1])])
def test_a_page_needs_nothing_but_itself(chromium, site, name):
    path = site / f"{name}.html"
    assert path.stat().st_size < 500_000
    with chromium.new_context(java_script_enabled=False, reduced_motion="reduce") as profile:
        page, asked = profile.new_page(), []
        page.on("request", lambda request: asked.append(request.url))
        page.goto(path.as_uri())
        for width in (1366, 390):
            page.set_viewport_size({"width": width, "height": 768})
            assert page.locator("html").evaluate("e => e.scrollWidth") <= width
        players = page.locator(".crdtviz:has([name=step])")
        assert players.evaluate_all(STUCK) == []
        assert asked == [path.as_uri()]


@pytest.mark.everyday
def test_the_players_of_a_page_step_by_keys(plain, site):
    plain.set_content((site / f"{LESSONS[1]}.html").read_text(encoding="utf-8"))
    players = plain.locator(".crdtviz:has([name=step])")
    for player in (players.first, players.last):
        play(player)
        assert player.locator("[name=step]").last.is_checked()


@pytest.mark.slow
@pytest.mark.parametrize("name", LESSONS)
def test_on_paper_only_the_last_page_answers_a_question(chromium, site, name):
    with chromium.new_context(reduced_motion="reduce") as profile:
        page = profile.new_page()
        page.goto((site / f"{name}.html").as_uri())
        page.locator("details").evaluate_all("all => all.forEach(one => one.open = true)")  # as a reader left them
        page.emulate_media(media="print")
        answers = " ".join(page.locator("main > .answers").text_content().split())
        told = page.locator("main > details:not(.code) > :not(summary)")
        assert told.filter(visible=True).count() == 0
        assert [text for text in told.all_text_contents() if " ".join(text.split()) not in answers] == []
        above_an_answer = page.locator("main > :has(.crdtviz):has(+ details:not(.code))")
        for picture in above_an_answer.all():
            assert picture.locator(".phone .is:visible, .told:visible, .flag:visible").count() == 0


@pytest.mark.everyday
def test_the_index_leads_to_every_lesson_and_no_link_is_dead(site):
    pages = {path.name: path.read_text(encoding="utf-8") for path in Path(site).iterdir()}
    links = {name: set(re.findall(r'href="([^"#:]+)["#]', page)) for name, page in pages.items()}
    assert links["index.html"] == {f"{name}.html" for name in LESSONS}
    assert set.union(*links.values()) <= set(pages), "a lesson may link only to lessons and to full addresses"


@pytest.mark.slow
def test_plain_nbconvert_steps_too(chromium, tmp_path):
    command = [sys.executable, "-m", "jupyter", "nbconvert", "--to", "html", "--output-dir", str(tmp_path)]
    subprocess.run([*command, str(NOTEBOOKS / f"{LESSONS[1]}.ipynb")], check=True, capture_output=True)
    with chromium.new_context(java_script_enabled=False, offline=True, reduced_motion="reduce") as profile:
        page = profile.new_page()
        page.goto((tmp_path / f"{LESSONS[1]}.html").as_uri(), wait_until="domcontentloaded")
        players = page.locator(".crdtviz:has([name=step])").all()
        assert len(players) >= 3
        play(players[0])  # the handouts' test steps through all of them
        play(players[-1])


@pytest.mark.everyday
def test_on_a_phone_a_figure_scrolls_instead_of_shrinking(chromium, site):
    with chromium.new_context(viewport={"width": 390, "height": 768}) as profile:
        page = profile.new_page()
        page.goto((site / f"{LESSONS[1]}.html").as_uri())
        assert page.evaluate(FIGURES_CAN_BE_READ)

"""Stepping through merge graphs as a page without scripts. test_lessons.py does it in JupyterLab."""

from contextlib import closing

import pytest

from crdtviz import Player, Quiz, Workshop
from crdtviz.pictures.player.pages import css
from tests import says
from tests.browser.accessibility import serious_findings
from tests.browser.conftest import require
from tests.browser.firefox import FIREFOX, Firefox
from tests.browser.lab import step_through
from tests.browser.measures import PLACES, SMALLEST
from tests.browser.players import MOST_WITH_CODE, THEMES, document, shown
from tests.cases import slow, slow_except
from tests.notebooks.lessons import LESSONS, WITH_VERSIONS
from tests.notebooks.pictures import player_of

each_lesson = pytest.mark.parametrize("path", slow_except(WITH_VERSIONS, LESSONS[0]), ids=lambda path: path.stem)
# How everything in a player looks.
LOOKS = """player => [...player.querySelectorAll('*')].map(part => {
  const {width, height} = part.getBoundingClientRect(), style = getComputedStyle(part);
  return [part.className, width, height, style.color, style.background, style.padding, style.fontSize].join();
})"""


@pytest.mark.everyday
@each_lesson
@pytest.mark.parametrize("view", ["Merge graph", slow("Phones")])
def test_next_to_the_list_of_files_the_columns_are_side_by_side_and_fit(plain, path, view):
    plain.set_content(document([player_of(path)], 914))  # what JupyterLab leaves of 1366
    plain.get_by_label(view, exact=True).check()
    plain.locator("[name=step]").last.check(force=True)
    player = plain.locator(".crdtviz")
    assert player.bounding_box()["height"] <= MOST_WITH_CODE and player.evaluate(SMALLEST) >= 12
    columns = player.locator(":is(.plot, .world):visible").all()
    assert len(columns) == 3 and len({column.bounding_box()["y"] for column in columns}) == 1


@pytest.mark.everyday
@pytest.mark.parametrize("width", [254, 914])
def test_without_scripts_each_view_is_one_click_away_and_has_its_own_legend(plain, width):
    plain.set_content(document([player_of(LESSONS[2])], width))
    plain.locator("[name=step]").last.check(force=True)
    assert shown(plain, ".legend p") == []
    plain.get_by_label("Legend").check()
    legends = set()
    for view, parts in {"Code": ".listing", "Phones": ".phones", "Merge graph": ".plot"}.items():
        plain.get_by_label(view, exact=True).check()
        assert plain.locator(f"{parts}:visible").count() == 3
        assert plain.locator(":is(.listing, .phones, .plot):visible").count() == 3
        legends.add(" ".join(shown(plain, ".legend p")))
    assert len(legends) == 3 and all("!" in legend and "✗" in legend for legend in legends)


@pytest.mark.everyday
def test_without_graphs_and_on_paper_code_needs_no_click(plain):
    with_graphs = player_of(LESSONS[2])
    plain.set_content(document([Player("mv_register", with_graphs.schedule, code=True)]))
    assert plain.locator(".listing:visible").count() == 3
    plain.emulate_media(media="print")
    plain.set_content(document([with_graphs]))
    assert plain.locator(".listing:visible").count() == plain.locator(".plot:visible").count() == 3


@pytest.mark.everyday
def test_versions_that_do_the_same_have_one_group_of_phones_in_the_middle(plain):
    plain.set_content(document([player_of(LESSONS[2])], 914))
    plain.get_by_label("Phones", exact=True).check()
    plain.locator("[name=step]").nth(4).check(force=True)
    assert shown(plain, ".version") == [] and len(shown(plain, ".which")) == 1
    phones, run = (plain.locator(part).bounding_box() for part in (".phones:visible", ".run"))
    assert phones["x"] + phones["width"] / 2 == pytest.approx(run["x"] + run["width"] / 2, abs=2)


@pytest.mark.everyday
@each_lesson
def test_the_graphs_stay_where_they_are_from_step_to_step(plain, path):
    plain.set_content(document([player_of(path)], 914))
    plot = plain.locator(".plot:visible").first
    assert len({plot.bounding_box()["y"] for _ in step_through(plain.locator(".crdtviz"))}) == 1


@pytest.mark.everyday
@each_lesson
@pytest.mark.parametrize("view", [slow("Merge graph"), slow("Code"), "Phones"])
def test_on_a_phone_each_version_follows_its_name_and_is_whole(plain, path, view):
    plain.set_viewport_size({"width": 390, "height": 700})
    plain.set_content(document([player_of(path)], 254))  # what JupyterLab leaves
    plain.get_by_label(view, exact=True).check()
    plain.locator("[name=step]").last.check(force=True)
    assert plain.evaluate("document.documentElement.scrollWidth") <= 390
    names = plain.locator(":is(.version, .which):visible").all()
    below = plain.locator(":is(.plot, .phones, .listing):visible").all()
    tops = [part.bounding_box()["y"] for pair in zip(names, below, strict=True) for part in pair]
    assert tops == sorted(set(tops))
    assert [part.evaluate("part => part.scrollWidth - part.clientWidth") for part in below] == [0] * 3
    assert plain.locator(".crdtviz").evaluate(SMALLEST) >= 12


def test_a_click_on_the_chosen_view_keeps_it(plain):
    plain.set_content(document([Player("or_set", "add a x", ["a"], "fixed", graph=True)]))
    for view, graphs in (("Merge graph", 1), ("Phones", 0), ("Phones", 0), ("Merge graph", 1)):
        plain.get_by_label(view, exact=True).click()
        assert plain.locator(".plot:visible").count() == graphs


@pytest.mark.everyday
@pytest.mark.parametrize("width", [254, slow(914)])
@pytest.mark.parametrize("view", [slow("Merge graph"), "Phones"])
def test_the_style_sheets_of_later_cells_do_not_change_a_player(plain, width, view):
    """They once made phones 35 pixels wide, and filled in the steps that are still to come."""
    workshop = Workshop("tombstone_gc", lambda self, devices, reporters, departed: devices & reporters)
    later = Player("or_set", "add a x", ["a"]).html() + Quiz("later-time").html()
    later += f"<style>{css('page', 'phones', 'touch')}</style>"
    for page in (workshop.report.player, player_of(LESSONS[3]).html(), Player(ask="who-sees-milk", graph=True).html()):
        looks = []
        for following in ("", later):
            plain.set_content(f'<!DOCTYPE html><body style="width:{width}px">{page}{following}')
            plain.get_by_label(view, exact=True).check()
            plain.locator("[name=step]").nth(1).check(force=True)
            looks.append(plain.locator(".crdtviz").first.evaluate(LOOKS))
        assert {*looks[0]} ^ {*looks[1]} == set()


@pytest.mark.parametrize("replicas", [slow(2), 3, slow(4), slow(8)])
def test_on_a_narrow_page_a_phone_has_room_for_a_word(plain, replicas):
    names = ["door", "laptop", *"cdefgh"][:replicas]
    plain.set_content(document([Player("or_set", "add door x\ndoor -> laptop", names, "fixed", end=True)], 254))
    phones = [phone.bounding_box() for phone in plain.locator(".phone:visible").all()]
    assert len(phones) == replicas and all(phone["width"] >= 65 for phone in phones)


@pytest.mark.everyday
def test_the_timeline_says_whose_its_marks_are(plain):
    plain.set_content(document([player_of(LESSONS[4])], 914))
    plain.locator("[name=step]").last.check(force=True)
    assert shown(plain, ".whose span") == ["! broken", "✗ broken", "! attempt"]
    plain.locator("[name=step]").nth(3).check(force=True)
    assert shown(plain, ".whose span") == []


@pytest.mark.parametrize("theme", THEMES)
def test_a_number_on_its_arrow_hides_the_line_with_the_colour_of_the_page(plain, theme):
    player = Player("or_set", "add a x; add b y; add c z", versions="fixed", graph=True, end=True)
    plain.set_content(f'<main style="{THEMES[theme]}">{document([player])}')
    behind_number = """number => {
      const {x, y, width, height} = number.getBoundingClientRect();
      const [, ground] = document.elementsFromPoint(x + width / 2, y + height / 2);
      return [ground.tagName, getComputedStyle(ground).fill];
    }"""
    number = plain.locator(".plot text:visible").get_by_text("2", exact=True)
    number.scroll_into_view_if_needed()
    background = plain.locator(".crdtviz").evaluate("player => getComputedStyle(player).backgroundColor")
    assert number.evaluate(behind_number) == ["rect", background]


def test_a_token_moves_from_its_old_box_to_its_new_one(plain):
    plain.emulate_media(reduced_motion="no-preference")
    plain.set_content(document([Player("or_set", "add a x", ["a", "b"], "fixed", graph=True)]))
    step = "step => { step.click(); document.getAnimations().forEach(one => { one.pause(); one.currentTime = 0 }) }"
    plain.locator("[name=step]").last.evaluate(step)
    assert plain.locator(".say svg:visible").evaluate_all(PLACES) == [{"a": 0, "b": 0}]
    plain.evaluate("document.getAnimations().forEach(one => one.finish())")
    assert plain.locator(".say svg:visible").evaluate_all(PLACES) == [{"a": 1, "b": 0}]


@pytest.mark.slow
def test_on_a_projector_the_graphs_fit_side_by_side(chromium, tmp_path):
    player_of(LESSONS[1]).save_html(file := tmp_path / "talk.html")
    with chromium.new_context(viewport={"width": 1280, "height": 720}) as profile:
        page = profile.new_page()
        page.goto(f"{file.as_uri()}#step-2")
        page.keyboard.press("PageDown")
        assert page.locator("[name=step]").nth(3).is_checked()
        assert page.evaluate("document.documentElement.scrollHeight") == 720
        assert len({graph.bounding_box()["y"] for graph in page.locator(".graph:visible").all()}) == 1


@pytest.mark.slow
def test_firefox_puts_them_side_by_side_again_after_it_has_tried_a_larger_size(tmp_path):
    require(FIREFOX, "apt install firefox-esr, or name a browser in FIREFOX")
    player_of(LESSONS[4]).save_html(file := tmp_path / "talk.html")
    with closing(Firefox(tmp_path / "profile", 1366, 768)) as window:
        window.goto(file.as_uri())
        tops = "[...document.querySelectorAll('.step:last-child .graph')].map(one => one.getBoundingClientRect().y)"
        assert len(set(window.run(tops))) == 1 and window.run("parseFloat(player.style.zoom)") > 100


@pytest.mark.everyday
def test_the_fixed_rule_is_not_in_sight_below_the_exercise_until_a_step_is_taken(plain):
    plain.set_content(document([player_of(WITH_VERSIONS[-1])]))
    plain.get_by_label("Code", exact=True).check()
    before = " ".join(shown(plain, ".listing span"))
    assert "sender_index" in before and "other.id" not in before
    plain.locator("[name=step]").nth(1).check(force=True)
    assert "other.id" in " ".join(shown(plain, ".listing span"))


def test_a_question_covers_the_graph(plain):
    plain.set_content(document([Player(ask="who-sees-milk", graph=True, code=True)]))
    assert shown(plain, ".plot, .caption span, .calls p") == []
    plain.get_by_text("nobody", exact=True).click()
    plain.get_by_text("Show answer").click()
    assert plain.locator(".say svg:visible").count() == 1


@pytest.mark.slow
@pytest.mark.parametrize("theme", THEMES)
def test_a_screen_reader_hears_the_moves_and_the_fault(chromium, theme):
    with chromium.new_context() as profile:
        page = profile.new_page()
        page.set_content(f'<html lang="en"><main style="{THEMES[theme]}">{document([player_of(LESSONS[2])])}')
        page.get_by_role("radio", name="5 pia writes Garden").check(force=True)
        assert page.get_by_role("radio", name="Merge graph", exact=True).is_checked()
        heard = page.get_by_role("status").aria_snapshot()
        assert says(heard, "broken … img … pia … sideways … Garden … Step 5 … fixed … img … pia … up")
        page.get_by_label("Legend").check()
        assert serious_findings(page) == []
        page.get_by_role("radio", name="Code").check()
        assert says(page.get_by_role("status").aria_snapshot(), "broken … seen() … fixed … Step 5")
        assert serious_findings(page) == []

"""Links and the table of contents lead to their headings, although JupyterLab lays out only the cells in view."""

import re
from pathlib import Path
from urllib.parse import urlsplit

import nbformat
import pytest
from playwright.sync_api import Locator, expect

from tests.browser.lab import PATIENCE, LabPage
from tests.browser.measures import FIND, IS_AT_TOP, IS_FOUND_IN_VIEW, WAIT_UNTIL_AT_REST
from tests.browser.walkthrough import comparison
from tests.notebooks.execute import CORE, NOTEBOOKS

pytestmark = pytest.mark.slow
COMPARISON = "Broken,-attempt,-fixed"
LESSON = "03_mv_register.ipynb"
EACH_LESSON = [path.name for path in CORE]
OPEN_WITHOUT_KERNEL = """path => {
  jupyterapp.commands.execute('docmanager:open', {path, kernelPreference: {shouldStart: false}});
}"""
NEXT_CELL_IN_VIEW = "[...document.querySelectorAll('.jp-Cell')].find(one => one.getBoundingClientRect().top > 100)"


def targets_at_the_top(path: Path) -> list[str]:
    first, *_ = nbformat.read(path, as_version=4).cells
    return re.findall(r"\]\(#heading=(.*?)\)", first.source)


def link_to(tab: LabPage, target: str) -> Locator:
    return tab.notebook.locator(f"a[href='#heading={target}']").first


def heading(tab: LabPage, target: str) -> Locator:
    return tab.notebook.locator(f'[data-jupyter-id="{target}"]')


def is_at_the_top(target: Locator) -> None:
    expect(target).to_be_in_viewport()
    target.page.wait_for_function(IS_AT_TOP, arg=target.element_handle())
    target.evaluate(WAIT_UNTIL_AT_REST)
    assert target.evaluate(IS_AT_TOP), f"{target.inner_text()} has moved on to {target.bounding_box()}"


def has_arrived(tab: LabPage, name: str, target: str) -> None:
    tab.wait_open(name, "light")
    if target == COMPARISON:
        comparison(tab).evaluate(WAIT_UNTIL_AT_REST)
        expect(comparison(tab)).to_be_in_viewport(ratio=1)
    else:
        is_at_the_top(heading(tab, target))


@pytest.mark.parametrize("name", EACH_LESSON)
def test_each_link_at_the_top_arrives_as_soon_as_its_heading_exists_and_later(tab, name):
    targets = targets_at_the_top(NOTEBOOKS / name)
    assert targets
    tab.switch(name, width=1366, height=768, kernel=False)
    for target in targets:
        link_to(tab, target).click()
        has_arrived(tab, name, target)
        tab.raw.mouse.wheel(0, -100_000)
        expect(tab.notebook.locator("h1")).to_be_in_viewport()
    for target in targets:
        tab.close_notebooks()
        tab.raw.evaluate(OPEN_WITHOUT_KERNEL, name)
        heading(tab, target).wait_for(state="attached")
        link_to(tab, target).click()
        has_arrived(tab, name, target)


@pytest.mark.parametrize("name", EACH_LESSON)
def test_each_entry_of_the_table_of_contents_arrives(tab, name):
    tab.switch(name, width=1366, height=768, kernel=False)
    tab.command("toc:show-panel")
    headings = tab.notebook.locator(".jp-MarkdownCell :is(h2, h3)")
    targets = headings.evaluate_all("all => all.map(one => one.dataset.jupyterId)")
    # From the end, so that the cells above each heading have not been in view yet
    for target in reversed(targets):
        title = heading(tab, target).text_content().removesuffix("¶")
        tab.raw.locator(".jp-tocItem-content").get_by_text(title, exact=True).click()
        is_at_the_top(heading(tab, target))


def test_a_link_needs_no_trust_works_twice_and_lets_the_reader_scroll_on(tab, lab):
    name = lab.untrusted(LESSON)
    tab.switch(name, width=1366, height=768, kernel=False)
    for _ in range(2):
        link_to(tab, "Your-turn").click()
        has_arrived(tab, name, "Your-turn")
        tab.raw.mouse.wheel(0, -100_000)
        is_at_the_top(tab.notebook.locator("h1"))


def test_a_link_leads_into_another_lesson_whether_that_is_open_or_not(tab):
    other = "01_lww_element_set.ipynb"
    tab.switch(LESSON, width=1366, height=768, kernel=False)
    tab.opened.add(other)
    for text in ("instructions", "your own story"):
        link = tab.notebook.get_by_role("link", name=text)
        target = urlsplit(link.get_attribute("href")).fragment
        link.click()
        expect(tab.notebook.locator("h1")).to_contain_text("Last-writer-wins")
        has_arrived(tab, other, target)
        tab.raw.get_by_role("tab", name=LESSON).click()


def test_a_word_near_the_end_is_found_and_stays_where_the_search_shows_it(tab):
    tab.switch(LESSON, width=1366, height=768, kernel=False)
    paragraph = tab.notebook.locator("p", has_text="Mattern")
    expect(paragraph).to_be_attached()
    assert tab.raw.evaluate(FIND % "Mattern")
    paragraph.evaluate(WAIT_UNTIL_AT_REST)
    assert tab.raw.evaluate(IS_FOUND_IN_VIEW)


def test_the_page_does_not_jump_while_the_reader_scrolls_back_from_a_link(tab):
    tab.switch(LESSON, width=1366, height=768, kernel=False)
    link_to(tab, "Problems").click()
    has_arrived(tab, LESSON, "Problems")
    distance = 250
    for _ in range(15):
        cell = tab.raw.evaluate_handle(NEXT_CELL_IN_VIEW).as_element()
        before = cell.bounding_box()["y"]
        tab.raw.mouse.wheel(0, -distance)
        cell.evaluate(WAIT_UNTIL_AT_REST)
        assert cell.bounding_box()["y"] == pytest.approx(before + distance, abs=15)


def test_a_link_arrives_in_jupyter_notebook(page, lab):
    page.opened.add(LESSON)
    page.raw.goto(f"{lab.url}/notebooks/{LESSON}?token={lab.token}")
    page.notebook = page.raw.locator(".jp-Notebook")
    link_to(page, "Break-it").click(timeout=PATIENCE)
    is_at_the_top(heading(page, "Break-it"))

"""JupyterLab opens a notebook and runs it, and asks the learner nothing."""

import json
from pathlib import Path

import pytest
from jupyterlab.commands import get_app_dir
from playwright.sync_api import TimeoutError, expect

from tests import says
from tests.browser.lab import Lab, tiny

GAME = "from crdtviz import BreakIt\n\nBreakIt('lww_element_set', 'broken', ['ana', 'ben'], ['milk'])"
WON = "<i class=crdtviz-solved-game … ana adds milk … ana removes milk … ben merges"
HAS_MARKS = """expected => {
  const links = [...jupyterapp.shell.currentWidget.node.querySelectorAll('.jp-MarkdownCell p a')];
  return links.map(link => getComputedStyle(link, '::after').content.includes('✓')).join() == expected.join();
}"""


@pytest.mark.slow
def test_a_notebook_opens_and_runs_with_no_question(page, lab):
    page.open(lab.add("tiny.ipynb", tiny("6 * 7", "import ipywidgets\nipywidgets.IntSlider(3)")), "dark", 700)
    page.wait_idle()
    assert page.dialogs().count() == 0
    page.run_all()
    expect(page.output(1)).to_have_text("42")
    expect(page.output(2).locator(".widget-slider")).to_be_visible()
    assert page.dialogs().count() == 0
    assert page.errors == []


@pytest.mark.slow
def test_a_solved_exercise_is_marked_at_the_top_also_after_the_notebook_was_saved(tab, lab):
    exercise = "from crdtviz import Exercise\n\nExercise('numbers', {'mia': 1, 'noah': 2})"
    game = "from crdtviz import BreakIt\n\nBreakIt('or_set', 'fixed', ['ana', 'ben'], ['milk'])"
    notebook = tiny(exercise, game)
    saved_link = "[number](#What-did-the-writer-see?)"  # as in the lessons of 0.16
    notebook.cells[0].source = f"# Tiny\n\n{saved_link} [share](#heading=Try-it) [break](#heading=Break-it)"
    name = lab.add("marks.ipynb", notebook)

    def has_marks(*marks: bool) -> None:
        tab.raw.wait_for_function(HAS_MARKS, arg=marks)

    tab.switch(name)
    has_marks(False, False, False)
    tab.run_all()
    has_marks(True, False, False)
    tab.notebook.get_by_role("button", name="Add milk").first.click()
    tab.notebook.get_by_role("button", name="Add milk").last.click()
    tab.notebook.get_by_role("button", name="Merge ana's copy").click()
    tab.notebook.get_by_role("button", name="Merge ben's copy").click()
    expect(tab.notebook.get_by_text("they have converged")).to_be_visible()
    has_marks(True, True, False)
    tab.command("docmanager:save")
    lab.shutdown_kernels({name})
    tab.open(name)
    has_marks(True, True, False)
    expect(tab.notebook.get_by_text("To use this, run the cell")).to_be_visible()
    expect(tab.notebook.get_by_text("Loading widget").locator("visible=true")).to_have_count(0)


@pytest.mark.slow
def test_a_win_stays_after_shift_enter_and_in_a_new_kernel(tab, lab):
    name = lab.add("won.ipynb", tiny(GAME, "6 * 7"))
    tab.switch(name)
    tab.run_all()
    for step in ("ana adds milk", "ana removes milk", "ben merges ana's copy"):
        tab.notebook.get_by_title(step).click()
    expect(tab.notebook.get_by_role("button", name="Start again")).to_be_focused()
    tab.raw.keyboard.press("Shift+Enter")
    expect(tab.cell(1).locator(".jp-InputPrompt")).to_have_text("[3]:")
    expect(tab.notebook.get_by_text("You broke it")).to_be_visible()
    tab.command("docmanager:save")

    for is_reloaded in (False, True):
        if is_reloaded:
            tab.open(name)
            tab.wait_idle()
        tab.raw.evaluate("async () => { await jupyterapp.shell.currentWidget.sessionContext.restartKernel() }")
        tab.run_all()
        expect(tab.notebook.get_by_text("Tap what happens next")).to_be_visible()
        expect(tab.notebook.locator(".jp-RenderedHTML .crdtviz-solved-game")).to_be_attached()
        tab.command("docmanager:save")
        assert says(str(lab.read("won").cells[1].outputs), WON)


@pytest.mark.everyday
def test_a_win_after_a_reload_is_saved_with_its_steps(tab, lab):
    name = lab.add("reloaded.ipynb", tiny(GAME))
    tab.switch(name)
    tab.run_all()
    tab.notebook.get_by_title("ana adds milk").click()
    tab.command("docmanager:save")
    tab.open(name)
    for step in ("ana removes milk", "ben merges ana's copy"):
        tab.notebook.get_by_title(step).click()
    expect(tab.notebook.locator(".crdtviz-win:visible")).to_have_count(1)
    expect(tab.notebook.get_by_text("You broke it")).to_be_visible()
    tab.command("docmanager:save")
    assert says(str(lab.read("reloaded").cells[1].outputs), WON)


@pytest.mark.slow
def test_a_run_before_the_kernel_is_there_asks_for_no_kernel(page, lab):
    # By default JupyterLab would ask which kernel to start; `autoStartDefaultKernel` in our settings answers.
    for last_try in (False, False, True):
        page.open(lab.add("tiny.ipynb", tiny("6 * 7")), wait=False)
        shown = "() => window.jupyterapp?.shell?.currentWidget?.content?.widgets?.length > 0"
        page.raw.wait_for_function(shown, timeout=120_000)
        page.command("notebook:run-all-cells", wait=False)
        try:
            # on a very busy machine a kernel asked for so early may never connect; what counts is that nobody is asked
            page.wait_idle(40_000)
            break
        except TimeoutError:
            assert page.dialogs().count() == 0
            if last_try:
                raise
    assert page.dialogs().count() == 0


@pytest.mark.slow
def test_settings_of_the_site_and_the_user_stay_in_force(tmp_path):
    notification, tracker = "@jupyterlab/apputils-extension:notification", "@jupyterlab/notebook-extension:tracker"
    site, user = tmp_path / "site", tmp_path / "user"
    (site / "settings").mkdir(parents=True)
    for part in ("schemas", "static", "themes"):
        (site / part).symlink_to(Path(get_app_dir()) / part)
    (site / "settings" / "overrides.json").write_text(json.dumps({notification: {"doNotDisturbMode": True}}))
    (user / "labconfig").mkdir(parents=True)
    overrides = {tracker: {"recordTiming": True, "windowingMode": "full"}}
    (user / "labconfig" / "default_setting_overrides.json").write_text(json.dumps(overrides))

    with Lab(tmp_path, JUPYTERLAB_DIR=str(site), JUPYTER_CONFIG_PATH=str(user)) as server:

        def default(plugin: str, key: str) -> object:
            return server.ask("GET", f"/lab/api/settings/{plugin}")["schema"]["properties"][key]["default"]

        assert default(notification, "doNotDisturbMode") is True
        assert (default(tracker, "recordTiming"), default(tracker, "windowingMode")) == (True, "full")
        assert (default(notification, "checkForUpdates"), default(tracker, "autoStartDefaultKernel")) == (False, True)

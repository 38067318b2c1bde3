"""What a teacher does with the walkthrough of a lesson in JupyterLab."""

from playwright.sync_api import expect

from crdtviz import Trace
from crdtviz.schedules.writing import sentence

# Whether so many columns are side by side and whole, and the picture is neither too large nor much too small.
FILLS = """count => {
  const area = document.fullscreenElement;
  if (!area) return false;
  const player = [...area.querySelectorAll('.crdtviz')].find(one => one.offsetHeight);
  const graphs = [...player.querySelectorAll('.step:has(:checked) .plot')].map(one => one.getBoundingClientRect());
  const {right, bottom} = player.querySelector('.run').getBoundingClientRect();
  const scrolls = [area, ...area.querySelectorAll('.jp-OutputArea-output, .step:has(:checked) .plot')].some(
    one => one.scrollWidth > one.clientWidth + 1 || one.scrollHeight > one.clientHeight + 1
  );
  return graphs.length == count && graphs.every(one => Math.abs(one.top - graphs[0].top) < 1) && !scrolls
    && right <= innerWidth && right > 0.95 * innerWidth && bottom <= innerHeight && bottom > 0.7 * innerHeight;
}"""
EXECUTE = """async code => {
  await jupyterapp.shell.currentWidget.sessionContext.session.kernel.requestExecute({code}).done;
}"""


def comparison(page):
    return page.notebook.locator(".jp-OutputArea:has(.crdtviz-walkthrough)")


def run_it(page):
    page.wait_idle()
    what_if(page)
    # After a restart, the former controls stay in view until the cell runs.
    controls = comparison(page).locator(".crdtviz-editor:not(.jupyter-widgets-disconnected)")
    expect(controls.get_by_role("textbox")).to_be_editable()


def fills(page, columns):
    page.raw.wait_for_function(FILLS, arg=columns)


def leave(page):
    page.raw.keyboard.press("Escape")
    expect(page.raw.locator(":fullscreen, .crdtviz-full")).to_have_count(0)


def what_if(page):
    comparison(page).get_by_role("button", name="What if").click()


def shows_its_steps(page, text):
    """Check that the only picture of lesson 03 has these steps, as has the field above it, if there is one."""
    picture = comparison(page).locator(".crdtviz:visible")
    titles = [sentence(event) for event in Trace("mv_register", "fixed", text).schedule]
    expect(picture.locator(".step ~ .step .head span")).to_have_text(titles)
    expect(picture).to_have_count(1)
    expect(picture.locator(".stage")).to_have_css("opacity", "1")
    for field in comparison(page).get_by_role("textbox").all():
        expect(field).to_have_value(text)


def edit(page, text, key="Enter"):
    comparison(page).get_by_role("textbox").fill(text)
    page.raw.keyboard.press(key)
    shows_its_steps(page, text)

"""Record the animation of the README in JupyterLab: the walkthrough of lesson 01 in full screen, and its "what if".

python -m tests.tools.pictures

The file has a fingerprint of the walkthrough and its styles, so that a test can tell when it is out of date.
"""

from __future__ import annotations

from collections.abc import Iterator
from hashlib import sha256
from io import BytesIO
from pathlib import Path
from tempfile import TemporaryDirectory

from PIL import Image
from playwright.sync_api import Locator, expect, sync_playwright

from crdtviz import Player
from crdtviz.widgets.walkthrough import _page
from tests.browser.conftest import CHROMIUM, FLAGS
from tests.browser.lab import Lab, LabPage
from tests.browser.screens import choose
from tests.browser.test_lab import tiny
from tests.browser.test_walkthrough import fills
from tests.notebooks.execute import NOTEBOOKS
from tests.notebooks.test_graphs import on_main_path, player_of

FILE = NOTEBOOKS / "pictures" / "comparison.gif"
LESSON = NOTEBOOKS / "01_lww_element_set.ipynb"
WHAT_IF = ["; ana", " ->", " ben"]  # typed at the end of the steps, with a frame for each part
OTHER_VIEWS = ["Phones", "Code"]  # a frame for each, at the last step
WINDOW = {"width": 1366, "height": 768}
TYPING, STEP, VIEW, RESULT = 900, 1500, 3000, 5000  # milliseconds for which a frame is shown


def comparison() -> Player:
    return player_of(LESSON)


def fingerprint(player: Player) -> bytes:
    return sha256(_page(player).encode()).hexdigest().encode()


def photograph(area: Locator) -> Image.Image:
    area.page.mouse.move(0, 0)  # a button under the pointer would be highlighted
    return Image.open(BytesIO(area.page.screenshot(animations="disabled"))).convert("RGB")


def frames(area: Locator) -> Iterator[tuple[Image.Image, int]]:
    """Step through a walkthrough, show its other views, and add a step. Yield each picture with its duration."""
    steps = area.locator("[name=step]").all()
    for step in steps[1:]:
        area.page.keyboard.press("ArrowRight")
        expect(step).to_be_checked()
        yield photograph(area), RESULT if step is steps[-1] else STEP
    for view in OTHER_VIEWS:
        choose(area, view)
        yield photograph(area), VIEW
    choose(area, "Merge graph")
    area.get_by_role("button", name="What if").click()
    field = area.get_by_role("textbox")
    field.press("End")
    for part in WHAT_IF:
        field.press_sequentially(part)
        yield photograph(area), TYPING
    field.press("Enter")
    expect(area.locator(".crdtviz:visible [name=step]")).to_have_count(len(steps) + 1)
    yield photograph(area), RESULT


def record() -> list[tuple[Image.Image, int]]:
    """Run the cell of the walkthrough in JupyterLab, and return its frames in full screen."""
    notebook = tiny(on_main_path(LESSON, "Walkthrough(").source)
    with TemporaryDirectory() as folder, Lab(Path(folder)) as lab, sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=CHROMIUM, args=FLAGS)
        page = LabPage(browser.new_context(reduced_motion="reduce"), lab)
        page.open(lab.add("walkthrough.ipynb", notebook), **WINDOW)
        page.run_all()
        area = page.notebook.locator(".jp-OutputArea:has(.crdtviz-walkthrough)")
        expect(area.get_by_role("textbox")).to_be_visible()
        area.get_by_role("button", name="Full screen").click()
        fills(page, 3)
        return list(frames(area))


def main() -> None:
    player = comparison()
    recorded = record()
    # The lesson's last step comes first, because a viewer that does not play animations shows only the first frame.
    start = len(player.schedule) - 1
    pictures, durations = zip(*recorded[start:], *recorded[:start])
    first, *rest = pictures
    first.save(FILE, save_all=True, append_images=rest, duration=durations, loop=0, comment=fingerprint(player))
    print(f"{FILE.name}: saved")


if __name__ == "__main__":
    main()

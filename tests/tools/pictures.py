"""Record the animation of the README in JupyterLab: the walkthrough of lesson 01, and then its "what if".

python -m tests.tools.pictures

The file has a fingerprint of the player that it shows, so that a test can tell when it is out of date.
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
from tests.browser.conftest import CHROMIUM, FLAGS
from tests.browser.lab import Lab, LabPage
from tests.browser.test_lab import tiny
from tests.notebooks.execute import NOTEBOOKS
from tests.notebooks.test_graphs import on_main_path, player_of

FILE = NOTEBOOKS / "pictures" / "comparison.gif"
LESSON = NOTEBOOKS / "01_lww_element_set.ipynb"
WHAT_IF = ["; ana", " ->", " ben"]  # typed at the end of the steps, with a frame for each part
WINDOW = {"width": 1200, "height": 1400}
TYPING, STEP, RESULT = 900, 1500, 5000  # milliseconds for which a frame is shown


def comparison() -> Player:
    return player_of(LESSON)


def fingerprint(player: Player) -> bytes:
    return sha256(player.html().encode()).hexdigest().encode()


def photograph(area: Locator) -> Image.Image:
    return Image.open(BytesIO(area.screenshot(animations="disabled")))


def frames(area: Locator) -> Iterator[tuple[Image.Image, int]]:
    """Step through a walkthrough from step 1 on, and then add a step. Yield each picture with its duration."""
    field = area.get_by_role("textbox")
    expect(field).to_be_visible()
    steps = area.locator("[name=step]").all()
    for step in steps[1:]:
        step.evaluate("input => input.checked = true")  # a click would leave the pointer and the focus on it
        yield photograph(area), RESULT if step is steps[-1] else STEP
    field.press("End")
    for part in WHAT_IF:
        field.press_sequentially(part)
        yield photograph(area), TYPING
    field.press("Enter")
    expect(area.locator(".crdtviz:visible [name=step]")).to_have_count(len(steps) + 1)
    yield photograph(area), RESULT


def record() -> list[tuple[Image.Image, int]]:
    """Run the cell of the walkthrough in JupyterLab, and return its frames."""
    notebook = tiny(on_main_path(LESSON, "Walkthrough(").source)
    with TemporaryDirectory() as folder, Lab(Path(folder)) as lab, sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=CHROMIUM, args=FLAGS)
        page = LabPage(browser.new_context(device_scale_factor=2, reduced_motion="reduce"), lab)
        page.open(lab.add("walkthrough.ipynb", notebook), **WINDOW)
        page.raw.add_style_tag(content=".jp-OutputPrompt, .jp-OutputArea-promptOverlay { display: none }")
        page.run_all()
        return list(frames(page.notebook.locator(".jp-OutputArea:has(.crdtviz-walkthrough)")))


def main() -> None:
    player = comparison()
    recorded = record()
    # The lesson's last step comes first, because a viewer that does not play animations shows only the first frame.
    start = len(player.schedule) - 1
    pictures, durations = zip(*recorded[start:], *recorded[:start])
    height = max(picture.height for picture in pictures)
    padded = []
    for picture in pictures:
        sheet = Image.new("RGB", (picture.width, height), "white")
        sheet.paste(picture)
        padded.append(sheet)
    first, *rest = padded
    first.save(FILE, save_all=True, append_images=rest, duration=durations, loop=0, comment=fingerprint(player))
    print(f"{FILE.name}: saved")


if __name__ == "__main__":
    main()

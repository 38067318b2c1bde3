"""Make the pictures of the manual: the timelines of its examples, and an animation of the comparison in lesson 01.

python -m tests.tools.pictures            # the timelines
python -m tests.tools.pictures animation  # the animation too

The animation is large, and git keeps each one, so record it only when its screen has changed.
"""

import argparse
from collections.abc import Iterator
from contextlib import chdir
from io import BytesIO
from pathlib import Path
from tempfile import TemporaryDirectory

from PIL import Image
from playwright.sync_api import Locator, expect, sync_playwright

from crdtviz import save, timeline
from tests import REPOSITORY
from tests.browser.conftest import CHROMIUM, FLAGS
from tests.browser.lab import Lab, LabPage
from tests.browser.screens import choose
from tests.browser.walkthrough import comparison, run_it
from tests.notebooks.execute import NOTEBOOKS
from tests.notebooks.pictures import player_of
from tests.project.manual import BLOCK, read

FOLDER = REPOSITORY / "docs" / "pictures"
TIMELINES = {"README.md": "milk.svg", "docs/python-api.md": "pills.svg"}
ANIMATION = FOLDER / "comparison.gif"
LESSON = NOTEBOOKS / "01_lww_element_set.ipynb"
WHAT_IF = ["; ana", " ->", " ben"]  # typed at the end of the steps, with a frame for each part
OTHER_VIEWS = ["Phones", "Code"]  # a frame for each, at the last step
WINDOW = {"width": 1100, "height": 720}  # small, because the README shows it at a width of 820
TYPING, STEP, VIEW, RESULT = 900, 1500, 3000, 5000  # milliseconds for which a frame is shown


def photograph(area: Locator) -> Image.Image:
    area.page.mouse.move(0, 0)  # a button under the pointer would be highlighted
    return Image.open(BytesIO(area.page.screenshot(animations="disabled"))).convert("RGB")


def frames(page: LabPage) -> Iterator[tuple[Image.Image, int]]:
    """Step through a walkthrough, show its other views, and add a step. Yield each picture with its duration."""
    area = comparison(page)
    steps = area.locator("[name=step]").all()
    steps[0].focus()
    for step in steps[1:]:
        area.page.keyboard.press("ArrowRight")
        expect(step).to_be_checked()
        yield photograph(area), RESULT if step is steps[-1] else STEP
    for view in OTHER_VIEWS:
        choose(area, view)
        yield photograph(area), VIEW
    choose(area, "Merge graph")
    run_it(page)  # clicks What if
    yield photograph(area), STEP
    field = area.get_by_role("textbox")
    field.press("End")
    for part in WHAT_IF:
        field.press_sequentially(part)
        yield photograph(area), TYPING
    field.press("Enter")
    expect(area.locator(".crdtviz:visible [name=step]")).to_have_count(len(steps) + 1)
    yield photograph(area), RESULT


def record() -> list[tuple[Image.Image, int]]:
    """Open the lesson in JupyterLab at its comparison, and return the frames."""
    with TemporaryDirectory() as folder, Lab(Path(folder)) as lab, sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=CHROMIUM, args=FLAGS)
        page = LabPage(browser.new_context(reduced_motion="reduce"), lab)
        name = lab.add(LESSON.name, lab.read(LESSON.stem))  # so that it is trusted before it is committed
        page.open(name, **WINDOW)
        page.wait_idle()
        page.notebook.get_by_role("link", name="compare the three versions").click()
        return list(frames(page))


def save_animation() -> None:
    player = player_of(LESSON)
    recorded = record()
    # The lesson's last step comes first, because a viewer that does not play animations shows only the first frame.
    start = len(player.schedule) - 1
    pictures, durations = zip(*recorded[start:], *recorded[:start])
    first, *rest = pictures
    first.save(ANIMATION, save_all=True, append_images=rest, duration=durations, loop=0)


def save_timeline(page: str, file: Path) -> None:
    """Run the first example of a page, and save the timeline of its recording, which is called `story`."""
    _, example = BLOCK.findall(read(page))[0]
    names: dict = {}
    with TemporaryDirectory() as folder, chdir(folder):  # the example may write files
        exec(example, names)
    save(timeline(names["story"], states="states=True" in example), file)


def main() -> None:
    parser = argparse.ArgumentParser(prog="make pictures")
    parser.add_argument("also", nargs="?", choices=["animation"])
    arguments = parser.parse_args()
    for page, name in TIMELINES.items():
        save_timeline(page, FOLDER / name)
    if arguments.also == "animation":
        save_animation()
    print(f"Saved the pictures in {FOLDER.relative_to(REPOSITORY)}")


if __name__ == "__main__":
    main()

"""Take the pictures of the README from real players. Each records which page it shows, so a test sees if it is old.

python -m tests.tools.pictures
"""

from __future__ import annotations

from hashlib import sha256
from io import BytesIO

from PIL import Image, PngImagePlugin
from playwright.sync_api import sync_playwright

from crdtviz import Player
from tests.browser.conftest import CHROMIUM, FLAGS
from tests.notebooks.execute import NOTEBOOKS
from tests.notebooks.test_graphs import player_of

FOLDER = NOTEBOOKS / "pictures"
WIDTH = 940
BREAD = "add phone milk\nadd tablet bread\nphone -> tablet\nrem tablet milk\ntablet -> phone"


def pages() -> dict[str, str]:
    """The page of each picture, by the name of its file."""
    comparison = player_of(NOTEBOOKS / "01_lww_element_set.ipynb")
    comparison.end = True
    phones = Player("or_set", BREAD, ["phone", "tablet"], end=True)
    return {"merge_graph.png": comparison.html(), "player.png": phones.html()}


def fingerprint(page: str) -> str:
    return sha256(page.encode()).hexdigest()


def main() -> None:
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=CHROMIUM, args=FLAGS)
        tab = browser.new_page(device_scale_factor=2, reduced_motion="reduce")
        for name, page in pages().items():
            tab.set_content(f'<!DOCTYPE html><main style="width:{WIDTH}px;padding:4px">{page}</main>')
            picture = Image.open(BytesIO(tab.locator("main").screenshot()))
            record = PngImagePlugin.PngInfo()
            record.add_text("page", fingerprint(page))
            picture.convert("RGB").save(FOLDER / name, pnginfo=record, optimize=True)
            print(f"{name}: saved")


if __name__ == "__main__":
    main()

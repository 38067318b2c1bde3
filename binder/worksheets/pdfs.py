"""Print web pages into PDFs, with the Chromium or Chrome of this computer."""

from __future__ import annotations

import os
import re
import shutil
from pathlib import Path

from playwright.sync_api import Error, sync_playwright

BROWSERS = "chromium", "chromium-browser", "google-chrome", "google-chrome-stable", "chrome"


def browser() -> str:
    """Return the path of a Chromium or Chrome: the one that CHROMIUM names, or one on the PATH; "" if there is none."""
    named = os.environ.get("CHROMIUM")
    return next(filter(None, map(shutil.which, [named] if named else BROWSERS)), "")


def write_pdfs(pages: list[Path], paper: str) -> str:
    """Print pages into PDFs next to them. Returns what to say about it: also how to get them without a Chromium."""
    by_hand = "open a page in any browser and print it"
    if not (program := browser()):
        return f"For PDFs, install Chromium or name a browser in CHROMIUM, and run this again; or {by_hand}."
    try:
        with sync_playwright() as playwright:
            chromium = playwright.chromium.launch(executable_path=program)
            for path in pages:
                page = chromium.new_page()
                page.goto(path.resolve().as_uri())
                pdf = page.pdf(format=paper)
                # the time of printing, which differs in each run
                pdf = re.sub(rb"/(?:Creation|Mod)Date \(.*?\)", lambda found: b" " * len(found[0]), pdf)
                path.with_suffix(".pdf").write_bytes(pdf)
                page.close()
            chromium.close()
    except Error:
        return f"{program} could not write PDFs: name another browser in CHROMIUM, or {by_hand}."
    return f"The PDFs next to them are for {paper} paper."

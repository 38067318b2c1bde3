"""Print web pages into PDFs, with the Chromium, Chrome or Edge of this computer."""

import os
import re
import shutil
from collections.abc import Iterator
from pathlib import Path

from playwright.sync_api import Error, sync_playwright

# The headless shell has the same engine as the full browser, and opens pages faster.
ON_PATH = ["chromium-headless-shell", "chromium", "chromium-browser", "google-chrome", "google-chrome-stable", "chrome"]
ON_PATH += ["microsoft-edge"]
ON_MACOS = ["Google Chrome", "Chromium", "Microsoft Edge"]
ON_WINDOWS = ["Google/Chrome/Application/chrome.exe", "Microsoft/Edge/Application/msedge.exe"]


def usual_places() -> Iterator[str | Path]:
    """Yield where a browser may be. On macOS and Windows, it is not on the PATH."""
    yield from ON_PATH
    for folder in (Path("/Applications"), Path.home() / "Applications"):
        for name in ON_MACOS:
            yield folder / f"{name}.app" / "Contents" / "MacOS" / name
    for variable in ("LOCALAPPDATA", "PROGRAMFILES", "PROGRAMFILES(X86)"):
        if variable in os.environ:
            for program in ON_WINDOWS:
                yield Path(os.environ[variable], program)


def find_browser() -> str:
    """Return the path of the browser that CHROMIUM names, or else of one in a usual place; "" if there is none."""
    named = os.environ.get("CHROMIUM")
    for place in [named] if named else usual_places():
        if program := shutil.which(str(place)):
            return program
    return ""


def write_pdfs(pages: list[Path], paper: str) -> str:
    """Print pages into PDFs next to them. Returns what to say about it: also how to get them without a Chromium."""
    by_hand = "open a page in any browser and print it"
    if not (program := find_browser()):
        return f"For PDFs, install Chromium or Chrome, or name a browser in CHROMIUM, and run this again; or {by_hand}."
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

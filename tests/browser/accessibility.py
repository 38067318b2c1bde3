"""Check a page with axe-core."""

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Page


def serious_findings(page: Page, selector: str = ".crdtviz") -> list[dict]:
    """Return the serious and critical findings. Turns animations off, because a text that fades in has low contrast."""
    page.emulate_media(reduced_motion="reduce")
    found = Axe().run(page, context=selector).response["violations"]
    return [finding for finding in found if finding["impact"] in ("serious", "critical")]

"""Check a page with axe-core."""

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Page


def serious_findings(page: Page, selector: str = ".crdtviz") -> list[dict]:
    """Return the serious and critical findings. Turns animations off, because a text that fades in has low contrast."""
    page.emulate_media(reduced_motion="reduce")
    found = Axe().run(page, context=selector).response["violations"]
    return [finding for finding in found if finding["impact"] in ("serious", "critical")]


def unreadable(page, where=".crdtviz"):
    """Words that stand out too little. Those in exactly the colour behind them, axe-core only calls incomplete."""
    options = {"runOnly": ["color-contrast"], "resultTypes": ["violations", "incomplete"]}
    found = Axe().run(page, where, options).response
    assert found["passes"]
    nodes = [node for one in found["violations"] + found["incomplete"] for node in one["nodes"]]
    return [node["html"] for node in nodes if node["any"][0]["data"]["messageKey"] in (None, "equalRatio")]

"""The worksheets on paper: a lesson fits on few pages, on A4 and on US Letter."""

import re
import subprocess
import sys

import pytest

from tests.tools.worksheets import LESSONS, TOOL, write_pages


@pytest.fixture(scope="module", params=["a4", "letter"])
def folder(chromium, tmp_path_factory, request):
    folder = tmp_path_factory.mktemp(request.param)
    command = [sys.executable, "-m", TOOL, str(folder), request.param]
    subprocess.run(command, check=True)
    return folder


@pytest.mark.slow
def test_each_sheet_is_short(folder):
    pages = {name: len(re.findall(rb"/Type\s*/Page\b", (folder / f"{name}.pdf").read_bytes())) for name in LESSONS}
    assert pages[LESSONS[1]] <= 4, "no page for the title alone"
    for count in pages.values():
        assert 1 <= count <= 7, pages


@pytest.mark.everyday
def test_a_sheet_can_be_read_on_a_phone(chromium, tmp_path):
    write_pages(tmp_path)
    with chromium.new_context(java_script_enabled=False, viewport={"width": 390, "height": 800}) as profile:
        page = profile.new_page()
        for path in tmp_path.glob("*.html"):
            page.goto(path.as_uri())
            assert page.locator("html").evaluate("e => e.scrollWidth") <= 390, path.stem


@pytest.mark.slow
def test_the_lines_for_a_rule_are_long_enough_to_write_code(chromium, tmp_path):
    write_pages(tmp_path)
    with chromium.new_context(viewport={"width": 1000, "height": 800}) as profile:
        page = profile.new_page()
        widths = []
        for name in LESSONS:
            page.goto((tmp_path / f"{name}.html").as_uri())
            for line in page.locator(".rule code + .line").all():
                widths.append(line.bounding_box()["width"])
    pixels_per_centimetre = 96 / 2.54
    assert min(widths) >= 9 * pixels_per_centimetre

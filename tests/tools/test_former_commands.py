"""Commands that begin with `python -m binder.` still run the tools."""

from importlib.util import find_spec

import pytest

from tests.tools import run_tool


@pytest.mark.parametrize(
    "tool", ["install.__main__", "shared.links", "site.build", "site.handouts", "slides.build", "worksheets.build"]
)
def test_a_former_command_finds_its_tool(tool):
    assert find_spec(f"binder.{tool}").origin == find_spec(f"tools.{tool}").origin


@pytest.mark.slow
@pytest.mark.everyday
def test_a_former_command_writes_its_pages(tmp_path):
    run_tool("binder.site.handouts", tmp_path)
    assert "lww" in (tmp_path / "01_lww_element_set.html").read_text(encoding="utf-8")

"""A build hook that adds the lessons to a wheel."""

from pathlib import Path
from runpy import run_path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface


class AddedLessons(BuildHookInterface):
    """Includes the notebooks of the course. pyproject.toml excludes all notebooks."""

    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        course = run_path(str(Path(self.root, "tools", "shared", "course.py")))
        build_data["artifacts"] += [f"/notebooks/{name}.ipynb" for name in course["COURSE"]]

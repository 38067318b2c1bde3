"""A build hook that adds the lessons to a wheel, and a type stub for each former import path."""

from __future__ import annotations

from pathlib import Path
from runpy import run_path
from tempfile import TemporaryDirectory
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface


def stub(entries: str) -> str:
    """Return the stub for one row of the table."""
    lines = []
    for entry in entries.split():
        if "=" in entry:
            name, _, place = entry.partition("=")
            lines += [f"import crdtviz.{place.rpartition('.')[0]}", f"{name} = crdtviz.{place}"]
        else:
            lines.append(f"from crdtviz.{entry} import *")
    return "\n".join([*lines, ""])


class AddedFiles(BuildHookInterface):
    """Adds the files that pyproject.toml cannot list."""

    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        self._add_lessons(build_data)
        self._add_stubs(build_data)

    def _add_lessons(self, build_data: dict[str, Any]) -> None:
        """Include the notebooks of the course. pyproject.toml excludes all notebooks."""
        course = run_path(str(Path(self.root, "tools", "shared", "course.py")))
        build_data["artifacts"] += [f"/notebooks/{name}.ipynb" for name in course["COURSE"]]

    def _add_stubs(self, build_data: dict[str, Any]) -> None:
        """Add a partial stub package (PEP 561), which also works next to an editable installation."""
        self.work = TemporaryDirectory()
        package, stubs = Path(self.root, "crdtviz"), Path(self.work.name)
        (stubs / "py.typed").write_text("partial\n")
        for former, entries in run_path(str(package / "compat" / "table.py"))["FORMER"].items():
            path = former.replace(".", "/")
            if (package / f"{path}.py").exists() or (package / path / "__init__.py").exists():
                continue
            (stubs / path).mkdir(parents=True, exist_ok=True)
            (stubs / path / "__init__.pyi").write_text(stub(entries))
        build_data["force_include"][str(stubs)] = "crdtviz-stubs"

    def finalize(self, version: str, build_data: dict[str, Any], artifact_path: str) -> None:
        self.work.cleanup()

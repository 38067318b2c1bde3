"""Keeps former commands, such as `python -m binder.site.build`, working. Their code is in tools/."""

from pathlib import Path

__path__ = [str(Path(__file__).resolve().parents[1] / "tools")]

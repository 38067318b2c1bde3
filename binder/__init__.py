"""The code that was here is now in tools/. With this path, commands such as `python -m binder.site.build` find it."""

from pathlib import Path

__path__ = [str(Path(__file__).resolve().parents[1] / "tools")]

"""Tell the course's own lessons from other notebooks of the same name, in a clone, a ZIP file or a wheel."""

from hashlib import sha256
from pathlib import Path

# `make notebooks` writes this. It is not next to the lessons, where students' files may be unpacked.
CHECKSUMS = Path(__file__).with_name("lessons.sha256")


def is_unchanged(lesson: Path) -> bool:
    """Return whether a lesson is as `make notebooks` has saved it, apart from its line endings."""
    return _line_for(lesson) in _lines()


def record(lesson: Path) -> None:
    """Make the present content of a lesson the one that counts as unchanged."""
    lines = [line for line in _lines() if not line.endswith(f" {lesson.name}")]
    lines.append(_line_for(lesson))
    lines.sort(key=lambda line: line.split()[-1])
    CHECKSUMS.write_text("\n".join(lines) + "\n", encoding="utf-8", newline="\n")


def _lines() -> list[str]:
    return CHECKSUMS.read_text(encoding="utf-8").splitlines()


def _line_for(lesson: Path) -> str:
    content = lesson.read_bytes().replace(b"\r\n", b"\n")
    return f"{sha256(content).hexdigest()}  {lesson.name}"

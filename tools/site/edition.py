"""Make sure that a browser that has seen an earlier build of the site gets this one.

A browser may keep a file for a tenth of its age without asking the server. So the addresses of our scripts end in a
code for the build, its edition, and pages.js checks that its page is of the newest one.
"""

import re
from hashlib import sha256
from pathlib import Path


def _files_in(folder: Path) -> list[Path]:
    return sorted(path for path in folder.rglob("*") if path.is_file())


def mark_edition(site: Path, names: list[str]) -> None:
    """Add the edition to each address of our scripts and styles, which have these names in live/."""
    code = sha256()
    for path in _files_in(site):
        code.update(path.read_bytes())
    edition = code.hexdigest()[:12]

    live = site / "live"
    address = re.compile(rf'"((?:\.|\.\.|live)/(?:{"|".join(map(re.escape, names))}))"')
    pages = [*site.glob("*.html"), live / "notebooks" / "index.html", live / "jupyter-lite.json"]
    for path in [*pages, *(live / name for name in names)]:
        text = path.read_text(encoding="utf-8")
        path.write_text(address.sub(rf'"\1?{edition}"', text), encoding="utf-8")


def renew_dates(site: Path) -> None:
    """Give all files today's date. JupyterLite has dated them 1980, so a server would call them unchanged."""
    for path in _files_in(site):
        path.touch()

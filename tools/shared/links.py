"""Print links that open the notebooks, derived from the address of this clone's `origin`.

python -m tools.shared.links                          # on Binder and on the published web site
python -m tools.shared.links https://hub.example.edu  # on a JupyterHub with nbgitpuller too
"""

import re
import shutil
import subprocess
import sys
from pathlib import Path
from urllib.parse import quote, urlencode

from .course import ROOT, lesson_files

LESSONS = [path.stem for path in lesson_files()]
REMOTE = re.compile(r"(?:\w+://)?(?:[^@/]*@)?([\w-]+(?:\.[\w-]+)+)(?::\d+)?[:/](.+?)(?:\.git)?/?\n?")


def origin(folder: Path) -> str:
    """Return a clone's `origin` as git has it, or "" if it has none or git is not installed."""
    if not shutil.which("git"):
        return ""
    return subprocess.run(["git", "remote", "get-url", "origin"], cwd=folder, capture_output=True, text=True).stdout


def remote(folder: Path = ROOT) -> str:
    """Return the https address of a clone's `origin`, or "" if it has none or a local one."""
    found = REMOTE.fullmatch(origin(folder))
    return f"https://{found[1]}/{found[2]}" if found else ""


def on_pages(address: str) -> str:
    """Return where GitHub or GitLab publishes a repository's web site, or "" for other hosts."""
    host, owner, *path = address.removeprefix("https://").split("/")
    if host not in ("github.com", "gitlab.com"):
        return ""
    site = f"{owner.lower()}.{host.removesuffix('.com')}.io"
    return "/".join([f"https://{site}", *([] if path == [site] else path), ""])


def on_binder(address: str, lesson: str) -> str:
    """Return the link that opens a notebook of the newest commit on mybinder.org."""
    host, path = address.removeprefix("https://").split("/", 1)
    # Binder has short names for these hosts; other repositories need their full address.
    where = {"github.com": f"gh/{path}", "gitlab.com": f"gl/{quote(path, safe='')}"}.get(host)
    where = where or f"git/{quote(address, safe='')}"
    return f"https://mybinder.org/v2/{where}/HEAD?{urlencode({'urlpath': f'lab/tree/notebooks/{lesson}.ipynb'})}"


def on_hub(address: str, lesson: str, hub: str) -> str:
    """Return the link that copies the repository to a JupyterHub with nbgitpuller, and opens a notebook."""
    opens = f"lab/tree/{address.rsplit('/', 1)[1]}/notebooks/{lesson}.ipynb"
    return f"{hub.rstrip('/')}/hub/user-redirect/git-pull?{urlencode({'repo': address, 'urlpath': opens})}"


def main(hub: str = "") -> str:
    """Return all links as text; exit with a message if `origin` has no public address."""
    address = remote()
    if not address:
        how = "set-url" if origin(ROOT) else "add"
        sys.exit(f"links: git knows no public address of this clone; name one: git remote {how} origin https://…")
    lines = ["On Binder:", *(on_binder(address, lesson) for lesson in LESSONS)]
    lines += ["", "Its badge, for a page in Markdown:"]
    lines += [f"[![Binder](https://mybinder.org/badge_logo.svg)]({on_binder(address, LESSONS[0])})"]
    if site := on_pages(address):
        lines += ["", "On the web site, once it is published (see docs/web-site.md):", site]
        lines += [f"{site}live/notebooks/index.html?path={lesson}.ipynb" for lesson in LESSONS]
    if hub:
        lines += ["", f"On {hub}:", *(on_hub(address, lesson, hub) for lesson in LESSONS)]
    return "\n".join(lines)


if __name__ == "__main__":
    print(main(*sys.argv[1:2]))

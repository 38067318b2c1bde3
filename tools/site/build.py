"""Write the whole course as a web site: a start page, the pages of handouts.py, and live notebooks.

python -m tools.site.build build/site

Any web server can serve the folder, under any address.
"""

import re
import shutil
import sys
import tempfile
from pathlib import Path
from typing import Any

import nbformat
from markupsafe import Markup

from crdtviz import Player
from crdtviz.pictures.player.pages import environment, read_sheet
from crdtviz.pictures.primitives.colours import REPLICAS

from ..shared import PAGE_STYLE
from ..shared.course import ROOT
from ..shared.lessons import lesson, read_notebook
from ..shared.links import LESSONS, remote
from ..shared.starters import stop_if_solved
from . import handouts
from .browser_python import TOOLS
from .edition import renew_dates
from .jupyterlite import add_notebooks

HERE = Path(__file__).parent
PAGES = environment(HERE)
SECOND_PART = "07"  # the first lesson of "design your own"


class Usual:
    """The shopping list that most people would write first."""

    def __init__(self, me: str, members: list[str]):
        self.items: set[str] = set()

    def add(self, item: str) -> None:
        self.items.add(item)

    def rem(self, item: str) -> None:
        self.items.discard(item)

    def merge(self, source: Usual) -> None:
        self.items |= source.items

    def view(self) -> list[str]:
        return sorted(self.items)


COMES_BACK = """
add phone milk
merge phone tablet
rem phone milk
merge tablet phone
merge phone tablet
"""


def phones(name: str) -> dict[str, Any]:
    """Return what the replicas of a lesson's first scene show before its last event, which a question is about."""
    sections = [*lesson(name).sections, lesson(name).further]
    scenes = [piece.text for section in sections for piece in section.pieces if piece.kind == "question"]
    if not scenes:
        return {"yours": ["?"], "right": ["?"]}
    trace = Player(ask=scenes[0]).traces[0]
    return {replica: trace.view(len(trace) - 1, replica) for replica in trace.replicas}


def duration(notebook: nbformat.NotebookNode) -> str:
    """Return the time that a lesson's subtitle states, such as "about 45 minutes", or "" if it states none."""
    for cell in notebook.cells:
        if stated := re.search(r"^\*(?:Lesson \d+, a|A)bout (\d+) minutes", cell.source, flags=re.MULTILINE):
            return f"about {stated[1]} minutes"
    return ""


def write_start_page(folder: Path) -> None:
    """Write index.html, with a player and a picture of each lesson."""
    rows = re.findall(r"\((\w+)\.ipynb\) \| (.*?) \|", handouts.list_of_lessons())
    problems = {"00_start_here": "keep working while devices cannot reach each other"}
    problems |= dict(rows)
    first: list[dict[str, Any]] = []
    second: list[dict[str, Any]] = []
    for name in LESSONS:
        notebook = read_notebook(ROOT / "notebooks" / f"{name}.ipynb")
        card = {
            "name": name,
            "title": handouts.title_of(notebook),
            "problem": problems.get(name, ""),
            "duration": duration(notebook),
            "phones": phones(name),
        }
        part = first if name < SECOND_PART else second
        part.append(card)
    player = Player(
        "or_set",
        COMES_BACK,
        ["phone", "tablet"],
        {"a usual program": Usual, "a correct one": "fixed"},
        explain="faults",
    )
    css = Markup(read_sheet(PAGE_STYLE))
    page = PAGES.get_template("start.html.j2").render(
        css=css, first=first, second=second, player=Markup(player.html()), link=link, colours=REPLICAS
    )
    (folder / "index.html").write_text(page, encoding="utf-8")


def link(path: str, text: str) -> Markup:
    """Return a link to a file of the project, or the file's name if this clone has no public address."""
    if not (address := remote()):
        return Markup("{} (<code>{}</code> in the project)").format(text, path)
    return Markup('<a href="{}/blob/HEAD/{}">{}</a>').format(address, path, text)


def main(folder: Path) -> None:
    """Write the site into `folder`, in place of what is there."""
    if not TOOLS.exists() or not shutil.which("npm"):
        sys.exit("site: this needs npm, which comes with Node.js, and the packages that `make site` installs")
    shutil.rmtree(folder, ignore_errors=True)
    handouts.main(folder, live=True)
    write_start_page(folder)
    with tempfile.TemporaryDirectory() as work:
        add_notebooks(folder.resolve() / "live", Path(work))
    renew_dates(folder)
    size = sum(path.stat().st_size for path in folder.rglob("*") if path.is_file())
    print(f"The site is in {folder}: {size / 1e6:.0f} MB")


if __name__ == "__main__":
    stop_if_solved("site")
    main(Path(sys.argv[1]))

"""Write each notebook as a page that needs no kernel, JavaScript or network, and an index of them.

python -m tools.site.handouts build/handouts
"""

import re
import sys
from base64 import b64decode, b64encode
from io import BytesIO
from pathlib import Path

import nbformat
from jinja2 import StrictUndefined
from nbconvert import HTMLExporter
from nbformat.v4 import new_markdown_cell, new_notebook
from PIL import Image

from crdtviz.pictures.player.pages import Unindent, read_sheet

from ..shared import PAGE_STYLE
from ..shared.course import ROOT, report_others
from ..shared.lessons import read_code, read_notebook
from ..shared.links import LESSONS, on_binder, remote
from ..shared.starters import stop_if_solved

INDEX = """# Why replicated data goes wrong

These pages work on a phone, without a network, and on paper. [Start here](00_start_here.ipynb).
"""
_WHERE_WORK_IS = (
    "Your work is stored only in this browser. Safari deletes it if you do not use this site for a week, "
    "so click *Download* at the top of each lesson that you want to keep. "
    "With *Open a file*, you can go on with that file in any browser."
)


def title_of(notebook: nbformat.NotebookNode) -> str:
    """Return the title of a lesson: the first line of the cell with its line "To do", or else of its first cell."""
    tops = [cell for cell in notebook.cells if "**To do:**" in cell.source]  # a banner may stand above it
    text: str = (tops or notebook.cells)[0].source
    return text.partition("\n")[0].removeprefix("# ")


def list_of_lessons() -> str:
    """Return the section "The lessons" of lesson 00 as Markdown, or "" if a teacher has removed it."""
    for cell in read_notebook(ROOT / "notebooks" / "00_start_here.ipynb").cells:
        _, heading, rest = cell.source.partition("## The lessons\n")
        if heading:
            return re.split(r"^## ", rest, flags=re.M)[0]
    return ""


def mark_questions(notebook: nbformat.NotebookNode) -> None:
    """Mark the pictures that answer a question in the text: a folded answer follows them. The mark is their heading."""
    heading = ""
    for cell in notebook.cells:
        cell.metadata.setdefault("answers", "")
    for cell, after in zip(notebook.cells, notebook.cells[1:]):
        if cell.cell_type == "markdown":
            heading = (re.findall(r"^#+ (.*)", cell.source, flags=re.M) or [heading])[-1]
        elif after.source.startswith("<details>"):
            cell.metadata["answers"] = heading


def press(found: re.Match[str]) -> str:
    return "Press" if found[1] == "C" else "press"


def for_touch(text: str) -> str:
    """Return the text of a lesson for the live notebooks: a ▶ at each cell, no Ctrl key, and no file to save."""
    text = text.replace("*Ctrl+Enter* or ▶", "**▶**")
    text = re.sub(r"([Cc])lick into (?:it|the cell) and press", press, text)
    return re.sub("To keep your work, save the notebook .*", _WHERE_WORK_IS, text)


def to_pages(text: str) -> str:
    """Return Markdown in which the links to lessons, or to their headings, lead to their pages."""
    return re.sub(r"(\]\(\w+)\.ipynb(?=[)#])", r"\1.html", text)


def _without_repeated_styles(page: str) -> str:
    """Return a page in which, of all pictures with the same style sheets, only the first one has them."""
    for style in set(re.findall(r"<style>\.cz.*?</style>", page)):
        before, _, after = page.partition(style)
        page = before + style + after.replace(style, "")
    return page


def _without_panel_scripts(page: str) -> str:
    """Return a page without the scripts of the widgets' panels, which do nothing outside Jupyter."""
    for script in set(re.findall(r"(?s)<script>.*?</script>", page)):
        if "crdtvizPanelListeners" in script:
            page = page.replace(script, "")
    return page


def _without_plain_spans(code: str) -> str:
    """Return highlighted code without the tags around names, punctuation, operators and spaces, which have no style."""
    return re.sub(r'<span class="[npow]">([^<]*)</span>', r"\1", code)


def _to_webp(png: str) -> str:
    """Return a figure with the same pixels in about a quarter fewer bytes. Both are in Base64."""
    file = BytesIO()
    with Image.open(BytesIO(b64decode(png))) as figure:
        figure.save(file, "WEBP", lossless=True)
    return b64encode(file.getvalue()).decode()


FILTERS = {
    "to_pages": to_pages,
    "read_code": read_code,
    "without_plain_spans": _without_plain_spans,
    "to_webp": _to_webp,
}


def main(folder: Path, live: bool = False) -> None:
    """Write all pages into `folder`. They link to the `live` notebooks next to them, or to Binder if this clone has a
    public address.
    """
    folder.mkdir(parents=True, exist_ok=True)
    exporter = HTMLExporter(template_file=str(Path(__file__).with_name("handout.html.j2")), filters=FILTERS)
    exporter.environment.add_extension(Unindent)
    exporter.environment.undefined = StrictUndefined
    pages = {name: read_notebook(ROOT / "notebooks" / f"{name}.ipynb") for name in LESSONS}
    lessons = list_of_lessons()
    for name in LESSONS[1:]:
        if f"({name}.ipynb)" not in lessons:  # lesson 00 need not list a new one
            lessons += f"\n\n[{name[:2]} {title_of(pages[name])}]({name}.ipynb)"
    pages["index"] = new_notebook(cells=[new_markdown_cell(INDEX + lessons)])
    address, css = remote(), read_sheet(PAGE_STYLE)
    for name, notebook in pages.items():
        about = {"name": name, "title": title_of(notebook), "css": css, "binder": address and on_binder(address, name)}
        about["live"] = f"live/notebooks/index.html?path={name}.ipynb" if live else ""
        mark_questions(notebook)
        for cell in notebook.cells:
            if live:  # here, a button opens the cell
                cell.source = for_touch(cell.source).replace("▶", "▶ Run this part live")
        page, _ = exporter.from_notebook_node(notebook, resources={"handout": about})
        page = re.sub('(<div class="[^"]*highlight[^"]*"><pre)>', r'\1 tabindex="0">', page)  # keys can scroll it
        page = _without_panel_scripts(page)
        (folder / f"{name}.html").write_text(_without_repeated_styles(page), encoding="utf-8")
    print(f"{len(LESSONS)} lessons, and index.html, are in {folder}")
    report_others()


if __name__ == "__main__":
    stop_if_solved("handouts")
    main(Path(sys.argv[1]))

"""Build the live notebooks of the web site with JupyterLite, which is JupyterLab in the browser."""

import gzip
import json
import os
import re
import shutil
import sys
from hashlib import sha256
from pathlib import Path

from crdtviz.pictures.player.pages import read_sheet
from crdtviz.widgets.shared.solved import EXERCISES, MARK

from ..shared.course import ROOT
from ..shared.lessons import read_notebook
from ..shared.links import LESSONS
from .browser_python import START, TOOLS, add_python, run
from .edition import mark_edition
from .handouts import for_touch, title_of

sys.path.append(str(TOOLS))
OURS = Path(__file__).with_name("live")
INLINE = ("failures.js", "first.js", "unpack.js")  # these become part of other files
_PYODIDE = "static/pyodide"  # where JupyterLite puts it, and interpreter.js looks for it
KERNEL = "@jupyterlite/pyodide-kernel-extension:kernel"  # the name of its settings
# What the kernel in the browser says of itself. With other metadata, a notebook would count as changed once it is
# open. It would then be saved, and the learner's copy would hide the published one.
KERNEL_METADATA = {
    "kernelspec": {"name": "python", "display_name": "Python (Pyodide)", "language": "python"},
    "language_info": {
        "codemirror_mode": {"name": "python", "version": 3},
        "file_extension": ".py",
        "mimetype": "text/x-python",
        "name": "python",
        "nbconvert_exporter": "python",
        "pygments_lexer": "ipython3",
        "version": "3.8",
    },
}
# Jupyter's libraries for diagrams, charts and terminals, and fonts for old browsers: no lesson uses them.
UNUSED, OLD = re.compile("chevrotain|cytoscape|dagre|vega|xterm"), (".eot", ".svg", ".ttf")
PACKED = (".css", ".ipynb", ".js", ".json", ".wasm")  # as TYPES in unpack.js
# JupyterLite reads its settings from every index.html on the way; this one only leads back.
INDEX = """\
<script id="jupyter-config-data" type="application/json" data-jupyter-lite-root=".">{}</script>
<meta http-equiv="refresh" content="0;url=../index.html">
"""
# failures.js fills it in and shows it.
NOTICE = """\
<div id="load-failed" role="alert" hidden><b></b> Check your connection, and reload the page.
<details><summary>If that does not help</summary>Send your teacher this line: <code></code></details></div>
"""


def add_lessons(folder: Path) -> dict[str, dict[str, str]]:
    """Write the notebooks as JupyterLite wants them. Return the title of each, and a code for its text, its edition."""
    folder.mkdir(parents=True)
    lessons = {}
    for name in LESSONS:
        # nbformat joins lines of text, which JupyterLite would show with commas between them
        notebook = read_notebook(ROOT / "notebooks" / f"{name}.ipynb")
        texts = []
        for cell in notebook.cells:
            cell.source = for_touch(cell.source)
            texts += [cell.source, *(str(one.get("data", one).get("text/plain")) for one in cell.get("outputs", []))]
            cell.metadata.deletable = False  # a key pressed in the wrong place would be enough
            cell.metadata.editable = cell.cell_type == "code"
            if cell.cell_type == "code":
                cell.metadata.trusted = True  # shows saved players before Python is there
        edition = sha256("\n".join(texts).encode()).hexdigest()[:12]
        lessons[f"{name}.ipynb"] = {"title": title_of(notebook), "edition": edition}
        notebook.metadata = KERNEL_METADATA | {"lesson": edition}
        (folder / f"{name}.ipynb").write_text(json.dumps(notebook, ensure_ascii=False), encoding="utf-8")
    return lessons


def _course_script(lessons: dict[str, dict[str, str]]) -> str:
    """Return course.js, which tells our other scripts about the lessons and the marks of their exercises."""
    marks = {}
    for name, heading in EXERCISES.items():
        marks[name] = {"heading": heading, "html": MARK.format(name=name, heading=heading)}
    return f"export const LESSONS = {json.dumps(lessons)};\nexport const MARKS = {json.dumps(marks)};\n"


def add_notebooks(folder: Path, work: Path) -> None:
    """Build JupyterLite with the lessons into `folder`."""
    add_python(work / _PYODIDE, work)
    lessons = add_lessons(work / "contents")
    settings = json.loads((ROOT / "binder/labconfig/default_setting_overrides.json").read_text())
    settings["@jupyterlab/apputils-extension:themes"] = {"adaptive-theme": True}
    settings["@jupyter-notebook/application-extension:top"] = {"visible": "no"}  # also after a phone was turned
    settings["@jupyterlab/notebook-extension:tracker"] |= {
        "windowingMode": "none",  # cells.js gives each cell a button as soon as the lesson is open
        "showEditorForReadOnlyMarkdown": False,
        "codeCellConfig": {"lineWrap": True},  # on a phone, nothing shows that a line goes on
    }
    (work / "overrides.json").write_text(json.dumps(settings))
    kernel = {KERNEL: {"loadPyodideOptions": {"packages": START}}}
    config: dict[str, object] = {"exposeAppInBrowser": "true", "litePluginSettings": kernel}
    config["disabledExtensions"] = ["@jupyter-notebook/application-extension:zen"]  # shows the menus after full screen
    (work / "jupyter-lite.json").write_text(json.dumps({"jupyter-config-data": config}))
    extensions = [Path(sys.prefix) / "share/jupyter/labextensions/@jupyter-widgets/jupyterlab-manager"]
    extensions += [TOOLS / "share/jupyter/labextensions/@jupyterlite/pyodide-kernel-extension"]
    options = ["--apps=notebooks", "--no-sourcemaps", "--no-unused-shared-packages", "--ignore-sys-prefix"]
    options += [f"--LiteBuildConfig.federated_extensions={path}" for path in extensions]
    options += ["--contents=contents", "--lite-dir=.", f"--output-dir={folder}"]
    environment = os.environ | {"PYTHONPATH": str(TOOLS), "SOURCE_DATE_EPOCH": "315532800"}
    run(sys.executable, "-m", "jupyterlite_core", "build", *options, cwd=work, env=environment)
    add_our_part(folder)
    (folder / "course.js").write_text(_course_script(lessons))
    use_our_loader(folder)
    mark_edition(folder.parent, ["course.js", *(path.name for path in OURS.iterdir() if path.name not in INLINE)])
    pack(folder)


def add_our_part(folder: Path) -> None:
    """Add the scripts in live/, and load them in JupyterLite's page."""
    for path in OURS.iterdir():
        if path.suffix == ".css":
            (folder / path.name).write_text(read_sheet(path), encoding="utf-8")
        elif path.name not in INLINE:
            shutil.copy(path, folder)
    worker = folder / "service-worker.js"
    worker.write_text((OURS / "unpack.js").read_text() + worker.read_text())
    (folder / "index.html").write_text(INDEX)
    (folder / "static" / "favicons").mkdir()
    for name in ("favicon-notebook.ico", "favicon-busy-1.ico"):  # JupyterLite asks for them, but does not have them
        shutil.copy(folder / "notebooks" / "favicon.ico", folder / "static" / "favicons" / name)
    head = '<link rel="icon" href="favicon.ico"><link rel="stylesheet" href="../live.css">'
    failures = f"<script>{(OURS / 'failures.js').read_text()}</script>"
    scripts = '<script defer src="../pages.js"></script><script type="module" src="../live.js"></script>'
    changes = {
        "</head>": f"{head}{scripts}</head>",
        '<div id="jupyterlite-loading-indicator"': f'{NOTICE}{failures}<div id="jupyterlite-loading-indicator"',
        "Loading JupyterLite...": "",
        'rel="preload"': 'rel="later"',
        "await import(": f"{(OURS / 'first.js').read_text()}await import(",
    }
    page = folder / "notebooks" / "index.html"
    text = page.read_text()
    for old, new in changes.items():
        assert text.count(old) == 1, f"JupyterLite's page has changed: {old}"
        text = text.replace(old, new)
    page.write_text(text)


def use_our_loader(folder: Path) -> None:
    """Let interpreter.js load Python. Its modules get the ending .js, because many servers have no type for .mjs."""
    for module in sorted((folder / _PYODIDE).glob("*.mjs")):
        module.rename(f"{module}.js")
    _mark_pyodide(folder)
    file = folder / "jupyter-lite.json"
    config = json.loads(file.read_text())
    config["jupyter-config-data"]["litePluginSettings"][KERNEL]["pyodideUrl"] = "./interpreter.js"
    file.write_text(json.dumps(config))


def _mark_pyodide(folder: Path) -> None:
    """Name Pyodide's folder after its content, so that a browser's cache cannot mix the files of two versions."""
    code = sha256()
    for path in sorted((folder / _PYODIDE).glob("*.*")):
        if path.name != "pyodide-lock.json":  # it changes with each edit of the package, and has an edition
            code.update(path.read_bytes())
    marked = f"{_PYODIDE}-{code.hexdigest()[:12]}"
    (folder / _PYODIDE).rename(folder / marked)
    loader = folder / "interpreter.js"
    loader.write_text(loader.read_text().replace(_PYODIDE, marked))


def pack(folder: Path) -> None:
    """Leave out what no lesson uses, and add a compressed copy of each text and program: see unpack.js."""
    for path in [path for path in folder.rglob("*") if path.is_file() and path.name != "service-worker.js"]:
        large = path.match("build/[0-9]*.js") and path.stat().st_size > 200_000
        if path.suffix in OLD or large and UNUSED.search(path.read_text()):
            path.unlink()
        elif path.suffix in PACKED:
            path.with_name(f"{path.name}.packed").write_bytes(gzip.compress(path.read_bytes(), mtime=0))

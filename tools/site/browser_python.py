"""Lay out Python for the browser (Pyodide), with the libraries that the lessons need.

All of it comes from this environment and from package indexes, in pinned versions: a page loads nothing from elsewhere.
"""

import json
import re
import shutil
import subprocess
import sys
import tarfile
from collections.abc import Iterable
from hashlib import sha256
from importlib.metadata import distribution, distributions
from pathlib import Path
from typing import Any
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

from ..shared.course import ROOT

HERE = Path(__file__).parent
TOOLS = Path(sys.prefix) / "site"  # what `make site` installs: the group `site` in pyproject.toml
START = ["micropip", "ipython", "jedi", "comm", "ipywidgets", "crdtviz"]  # loaded before the first cell runs
# What Pyodide does not know, with what it needs.
ADDED = {
    "comm": ["traitlets"],
    "ipywidgets": ["comm", "ipython", "traitlets"],
    "crdtviz": ["jinja2", "markupsafe", "ipywidgets", "networkx"],
}


def run(*words: str | Path, **more: Any) -> None:
    """Run a command; if it fails, exit with what it printed."""
    done = subprocess.run([*map(str, words)], capture_output=True, text=True, **more)
    if done.returncode:
        sys.exit(f"{done.stdout}{done.stderr}\nsite: this command failed: {' '.join(map(str, words))}")


def normal(name: str) -> str:
    """Return the name of a package as indexes write it."""
    return re.sub("[-_.]+", "-", name).lower()


def write_wheel(folder: Path, name: str, version: str, files: Iterable[tuple[str, bytes]]) -> None:
    """Write files of plain Python as a wheel. The same files give the same bytes."""
    about = f"Metadata-Version: 2.1\nName: {name}\nVersion: {version}\n".encode()
    with ZipFile(folder / f"{name}-{version}-py3-none-any.whl", "w", ZIP_DEFLATED) as packed:
        for file, content in [*sorted(files), (f"{name}-{version}.dist-info/METADATA", about)]:
            packed.writestr(ZipInfo(file), content, ZIP_DEFLATED)


def find_wheels(folder: Path, versions: dict[str, str]) -> dict[str, Path]:
    """Download or write a wheel of plain Python for each package."""
    package = [path for path in (ROOT / "crdtviz").rglob("*") if path.is_file() and "__pycache__" not in path.parts]
    ours = [(str(path.relative_to(ROOT)), path.read_bytes()) for path in package]
    write_wheel(folder, "crdtviz", versions["crdtviz"], ours)
    # its own wheels have compiled code, which is faster but not needed
    escaping = [path for path in distribution("markupsafe").files or [] if path.match("markupsafe/*.py")]
    code = [(str(path), Path(path.locate()).read_bytes()) for path in escaping]
    write_wheel(folder, "markupsafe", versions["markupsafe"], code)
    asked = [f"{name}=={version}" for name, version in versions.items() if name not in ("crdtviz", "markupsafe")]
    which = ["--no-deps", "--only-binary=:all:", "--platform=any", "--python-version=3.14"]
    run(sys.executable, "-m", "pip", "download", "--quiet", *which, "--dest", folder, *asked)
    return {normal(path.name.split("-")[0]): path for path in folder.glob("*.whl")}


def remove_tests(wheel: Path) -> None:
    """Write a wheel again without its folders of tests."""
    with ZipFile(wheel) as packed:
        kept = {name: packed.read(name) for name in packed.namelist() if "/tests/" not in name}
    with ZipFile(wheel, "w") as packed:
        for name, content in kept.items():
            packed.writestr(ZipInfo(name), content, ZIP_DEFLATED)


def add_python(folder: Path, work: Path) -> None:
    """Write the interpreter, the libraries, and the lock file that names them, into `folder`, which is in `work`."""
    from jupyterlite_pyodide_kernel.constants import PYODIDE_VERSION

    folder.mkdir(parents=True)
    run("npm", "pack", f"pyodide@{PYODIDE_VERSION}", "--silent", "--pack-destination", work)
    with tarfile.open(work / f"pyodide-{PYODIDE_VERSION}.tgz") as packed:
        for part in packed:
            if re.search(r"pyodide\.mjs$|asm\.|stdlib|lock\.json", part.name) and (file := packed.extractfile(part)):
                (folder / Path(part.name).name).write_bytes(file.read())
    lock = json.loads((folder / "pyodide-lock.json").read_text())
    known = lock["packages"]
    for entry in known.values():  # numpy and others: loaded from Pyodide's own address, by a cell that imports them
        entry["file_name"] = f"https://cdn.jsdelivr.net/pyodide/v{PYODIDE_VERSION}/full/{entry['file_name']}"
    known["matplotlib"]["imports"] += ["crdtviz.pictures.figures"]  # only a cell's imports count
    known["networkx"]["depends"] = []  # it needs other libraries only for some functions
    pinned = {normal(one.name): one.version for one in distributions(path=[str(TOOLS)])}
    for name, needs in ADDED.items():
        version = pinned.get(name) or distribution(name).version
        known[name] = {"name": name, "version": version, "depends": needs, "imports": [name]}
        known[name] |= {"install_dir": "site", "package_type": "package", "unvendored_tests": False}
    wanted = [*START]
    for name in wanted:  # which grows
        wanted += [part for part in map(normal, known[name]["depends"]) if part not in wanted]
    found = find_wheels(work, {name: known[name]["version"] for name in wanted})
    remove_tests(found["networkx"])
    run("node", HERE / "run_in_pyodide.mjs", folder / "pyodide.mjs", HERE / "bytecode.py", cwd=work)
    for name in wanted:
        code = sha256(found[name].read_bytes()).hexdigest()
        # a folder for each edition: a browser may still have another one under the same address
        (folder / code[:8]).mkdir()
        shutil.copy(found[name], folder / code[:8])
        known[name] |= {"file_name": f"{code[:8]}/{found[name].name}", "sha256": code}
    (folder / "pyodide-lock.json").write_text(json.dumps(lock))

"""Add bytecode to the site's libraries, so that a browser need not compile them each time that Python starts.

Bytecode only works in the version of Python that made it, so run_in_pyodide.mjs runs this file. The current folder
has the wheels, and a folder below it has the standard library.

Bytecode makes the download larger, so only the modules that a lesson imports get it. All sources stay, for listings and
tracebacks.
"""

import py_compile
import site
import sys
from collections.abc import Callable
from importlib import import_module, invalidate_caches
from importlib.util import cache_from_source
from pathlib import Path
from tempfile import TemporaryDirectory
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

# What the kernel and the pictures import.
LIBRARIES = [
    "IPython",
    "ipywidgets",
    "micropip",
    "networkx",
    "tarfile",
    "unittest.mock",
]


def import_as_a_lesson_does() -> None:
    """Import the libraries, and the modules behind the public names of crdtviz."""
    for name in LIBRARIES:
        import_module(name)
    import_module("IPython").InteractiveShell.instance()
    package = import_module("crdtviz")
    for name in package.__all__:
        getattr(package, name)
    import_module("crdtviz.pictures.player.figure")  # only a call imports it


def compiled(source: bytes, path: str) -> bytes:
    """Return the bytecode of a module. Python ignores it if the source changes, for example after `%pip install`."""
    with TemporaryDirectory() as folder:
        module, bytecode = Path(folder, "module.py"), Path(folder, "module.pyc")
        module.write_bytes(source)
        mode = py_compile.PycInvalidationMode.CHECKED_HASH
        py_compile.compile(str(module), str(bytecode), path, doraise=True, invalidation_mode=mode)
        return bytecode.read_bytes()


def add_bytecode(archive: Path, location: str, bytecode_name: Callable[[str], str]) -> None:
    """Add bytecode to an archive for those of its modules that have been imported from `location`."""
    imported = {getattr(module, "__file__", None) for module in sys.modules.values()}
    with ZipFile(archive, "a") as packed:
        for name in packed.namelist():
            path = f"{location}/{name}"
            if path in imported:
                bytecode = compiled(packed.read(name), path)
                packed.writestr(ZipInfo(bytecode_name(name)), bytecode, ZIP_DEFLATED)


def main() -> None:
    """Install the wheels, see which modules a lesson imports, and add their bytecode."""
    packages = site.getsitepackages()[0]
    wheels = sorted(Path().glob("*.whl"))
    for wheel in wheels:
        with ZipFile(wheel) as packed:
            packed.extractall(packages)
    invalidate_caches()
    import_as_a_lesson_does()
    for wheel in wheels:
        add_bytecode(wheel, packages, cache_from_source)
    # The standard library is not unpacked. In an archive, Python looks for the bytecode next to the source.
    (archive,) = Path().rglob("python_stdlib.zip")
    (location,) = [path for path in sys.path if path.endswith(".zip")]
    add_bytecode(archive, location, lambda name: f"{name}c")


if __name__ == "__main__":
    main()

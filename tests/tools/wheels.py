"""Write tiny wheels, which pip can install without a package index."""

from pathlib import Path
from zipfile import ZipFile


def write_wheel(folder: Path, name: str, version: int, *needs: str) -> None:
    """Write a wheel with one empty module of the same name."""
    metadata = ["Metadata-Version: 2.1", f"Name: {name}", f"Version: {version}"]
    metadata += [f"Requires-Dist: {need}" for need in needs]
    files = {"METADATA": "\n".join(metadata), "WHEEL": "Wheel-Version: 1.0\nRoot-Is-Purelib: true", "RECORD": ""}
    with ZipFile(folder / f"{name}-{version}-py3-none-any.whl", "w") as wheel:
        wheel.writestr(f"{name}.py", "")
        for file, text in files.items():
            wheel.writestr(f"{name}-{version}.dist-info/{file}", text)

"""Downloads as Canvas, Moodle and Gradescope hand them out. A download is {path: content}."""

import io
import json
import tarfile
import zipfile
from pathlib import Path

HERE = Path(__file__).parent / "submissions"
RIGHT, WRONG, STARTER = ((HERE / f"{name}.py").read_bytes() for name in ("right_tags", "two_phase", "outline"))
NEEDS_HELPER = b"from helper import tag\n" + RIGHT.replace(b"(element, self.me", b"(element, tag(self.me)")
HELPER = b"def tag(me):\n    return me\n"
PDF = b"%PDF-1.7"


def zipped(files, method=zipfile.ZIP_DEFLATED):
    """A zip archive. A key can also be a `ZipInfo`."""
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w", method) as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return data.getvalue()


def tarred(files):
    """A tar.gz archive. Text in place of bytes is the target of a link."""
    data = io.BytesIO()
    with tarfile.open(fileobj=data, mode="w:gz") as archive:
        for name, content in files.items():
            info = tarfile.TarInfo(name)
            if isinstance(content, str):
                info.type, info.linkname, content = tarfile.SYMTYPE, content, b""
            info.size = len(content)
            archive.addfile(info, io.BytesIO(content))
    return data.getvalue()


def with_password(archive):
    """A zip archive of one file, which now says that it is encrypted."""
    data = bytearray(archive)
    data[data.rindex(b"PK\x01\x02") + 8] |= 1
    return bytes(data)


def notebook(*cells):
    return json.dumps({"cells": [{"cell_type": "code", "source": cell.decode()} for cell in cells]}).encode()


def lay_out(folder, files):
    """Write files into a folder, and return it."""
    for name, content in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(content)
    return folder


CANVAS = {
    "smithana_101_9001_myset.py": RIGHT,
    "smithana_LATE_102_9003_myset-1.py": WRONG,
    "smithana_LATE_102_9002_myset.py": RIGHT,
    "leebo_103_9004_project.zip": zipped(
        {"src/myset.py": NEEDS_HELPER, "helper.py": HELPER, "__MACOSX/src/._myset.py": b"\0\5"}
    ),
    "müllerzoë_104_9005_myset.py.txt": RIGHT,
    "李明_105_9006_helper-2.py": HELPER,
    "李明_105_9007_myset.py": NEEDS_HELPER,
    "李明_105_9008_answers.pdf": PDF,
    "diazeva_106_text.html": b"<p>I was ill",
    "okoro_107_9009_answers.pdf": PDF,
    "novak_108_9010_project.zip": with_password(zipped({"myset.py": RIGHT})),
    "novak_108_9011_myset.py": STARTER,
}
MOODLE = {
    "Ana Smith_11_assignsubmission_file/myset.py": RIGHT,
    "Ana Smith_11_assignsubmission_onlinetext/onlinetext.html": b"<p>My answers",
    "Ana Smith_12_assignsubmission_file/myset.py": WRONG,
    "Zoë O'Brien_13_assignsubmission_file/work.zip": zipped({"inner.tar.gz": tarred({"./a/myset.py": RIGHT})}),
    "Bo Lee_14_assignsubmission_onlinetext/onlinetext.html": b"<p>I was ill",
    ". Wati_15_assignsubmission_file_/Untitled.ipynb": notebook(b"from google.colab import files", RIGHT),
    "Eva Diaz_16_assignsubmission_file_myset.py": NEEDS_HELPER,
    "Eva Diaz_16_assignsubmission_file_helper.py": HELPER,
    "Jan Novak_17_assignsubmission_file/work.zip": zipped({"myset.py": RIGHT})[:100],
}
METADATA = """\
---
submission_9:
  :submitters:
  - :name: Ana Smith
    :sid: 0123
    :email: ana@example.edu
  :created_at: 2026-03-01 10:00:00.000000000 Z
submission_10:
  :submitters:
  - :name: Ana Smith
    :sid: 0123
  :results:
    output: 'Two lines

'
...
submission_11:
  :submitters:
  - :name: Zoë Müller
    :sid: '124'
  - :name: "=<b>Bo</b>"
    :sid:
    :email: bo@example.edu
submission_12:
  :submitters:
  - :name: Ana Smith
    :sid: '125'
submission_13:
  :submitters:
  - :name: Eva Diaz
    :sid: '126'
"""
GRADESCOPE = {
    "assignment_123_export/submission_metadata.yml": METADATA.encode(),
    "assignment_123_export/submission_9/myset.py": WRONG,
    "assignment_123_export/submission_10/myset.py": RIGHT,
    "assignment_123_export/submission_11/myset.py": STARTER,
    "assignment_123_export/submission_11/solution.py": RIGHT.replace(b"MySet", b"Ours"),
    "assignment_123_export/submission_12/myset.py": WRONG,
}

"""The releases, and the files that record their names and lessons."""

import json
from pathlib import Path

HERE = Path(__file__).parent
# Since the second release, new arguments are keyword-only.
RELEASES = ["70c81d4", "c6a3b45", "09b4ad3", "5060066"]
RELEASES += ["0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0", "0.10.0", "0.11.0", "0.12.0"]
LESSONS = json.loads((HERE / "lessons.json").read_text(encoding="utf-8"))  # release and name -> the code of its cells


def lines(file):
    return [line for line in (HERE / file).read_text(encoding="utf-8").splitlines() if line and line[0] != "#"]

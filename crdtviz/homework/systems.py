"""How Canvas, Moodle and Gradescope say whose work a file is.

The sources: lib/content_zipper.rb of Canvas, mod/assign/classes/downloader.php of Moodle, and published programs that
read the exports of Gradescope.
"""

import re
from collections import Counter
from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple
from unicodedata import normalize

import yaml  # type: ignore[import-untyped]

from ..base.decoding import decoded
from ..base.errors import ScheduleError
from .files import may_hold_solution

# smithana_LATE_101_9001_playlist.py, smithana_101_text.html or, if marking is anonymous, anon_x7Kq2_9001_playlist.py
# The name of a group can be a number, as in 1_101_9001_playlist.py. Unlike a month, an id never begins with 0.
CANVAS = re.compile(
    r"(?:(?!anon_[a-zA-Z0-9]{5}_)(?P<student>\d+(?!_0)|(?!\d+_\d+_)[^A-Z\s.~]*?)_)?"
    r"(?:LATE_)?(?P<id>anon_[a-zA-Z0-9]{5}|\d+)_"
    r"(?:(?P<number>\d+)_(?P<file>.+)|(?:text|link)\.html)"
)
# Ana Smith_11_assignsubmission_file is a folder. Without folders, "_" and the name of the file follow.
MOODLE = re.compile(r"(?P<student>.*?)(?:_(?P<id>\d+))?_assignsubmission_(?P<kind>[a-z0-9]+)(?:_(?P<file>.*))?")
GRADESCOPE_FOLDER = re.compile(r"assignment_\d+_export")
GRADESCOPE_LIST = "submission_metadata.yml"


class Student(NamedTuple):
    """A student, with the id that the system uses, or "" if none is known."""

    name: str
    id: str = ""


def from_moodle(paths: Iterable[Path]) -> dict[Path, re.Match[str]]:
    """Return the paths that Moodle has named, with the parts of each name."""
    matches = {path: MOODLE.fullmatch(normalize("NFC", path.name)) for path in paths}  # macOS splits "ë" in two
    return {path: match for path, match in matches.items() if match and not path.name.startswith("._")}  # from macOS


def from_canvas(paths: Iterable[Path]) -> dict[Path, re.Match[str]]:
    """Return the paths that Canvas has named, with the parts of each name.

    People choose such names too, as in sheet_3_4711_ana.py, so the numbers have to behave like those of Canvas.
    """
    matches = {path: match for path in paths if (match := CANVAS.fullmatch(normalize("NFC", path.name)))}
    students = {(match["id"], match["student"]) for match in matches.values()}
    if len({name or user for user, name in students}) == 1:
        programs = [match["file"] or "" for path, match in matches.items() if may_hold_solution(path)]
        own_names = {name_before_canvas(program) for program in programs}
        is_one_file = len(own_names) == 1 and len(set(programs)) == len(programs)  # as with set.py and set-1.py
        if len(programs) > len(students) and not is_one_file:
            return {}  # more likely a whole class, and the one name is that of the homework
    uploads = {(match["number"], match["id"]) for match in matches.values() if match["number"]}
    names, owners = Counter(user for user, _ in students), Counter(number for number, _ in uploads)
    return {path: match for path, match in matches.items() if names[match["id"]] == 1 and owners[match["number"]] <= 1}


def name_before_canvas(file: str) -> str:
    """Return the name that a student gave a file. Canvas adds a number if it knows the name: helper-1.py."""
    return re.sub(r"(?<=.)-\d+(?=(\.\w+)+$)", "", file)


def gradescope_students(file: Path, place: str) -> dict[str, list[Student]]:
    """Return the students of each submission in Gradescope's list, by the name of its folder.

    place: what to call the list in a message.
    """
    text = decoded(file.read_bytes())
    text = re.sub(r"(?m)^(\.\.\.|---) *\r?$", "", text)  # some exports end a document between two submissions
    students = {}
    try:
        # this loader builds no objects, and leaves an id like 0123 as it is
        listed = yaml.load(text, getattr(yaml, "CBaseLoader", yaml.BaseLoader)) or {}
        for folder, submission in listed.items():
            students[folder] = [
                Student(str(person.get(":name", "")), str(person.get(":sid") or person.get(":email", "")))
                for person in submission[":submitters"]
            ]
    except yaml.YAMLError, AttributeError, KeyError, TypeError:
        remedy = "export the submissions again, or delete this file to mark them without names"
        raise ScheduleError(f"{place} is not a list of submissions as Gradescope writes it; {remedy}") from None
    return students

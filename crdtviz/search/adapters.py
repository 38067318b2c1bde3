"""Write a file in which users connect a class of their own, or of a package, to a data type."""

import re
import sys
import tomllib
from collections.abc import Iterator
from keyword import iskeyword
from pathlib import Path
from shlex import quote
from textwrap import fill

from ..base.errors import ScheduleError
from ..base.words import capitalized, printable, short
from ..runs.possible import first_schedule
from ..runs.trace import Trace
from ..types import Family, find, without_network
from ..types.operations import Logged
from ..types.playlist import task
from .regression import in_triple_quotes
from .user_classes import signatures

HEAD = """\
# A test of your own class, or of a package, as {family}. One {name} object is one replica.
#
{task}
#
# Replace each line that raises NotImplementedError, then run:
#
#     {hunt}
#     {hunt} --law agrees
#
# The second command checks only that replicas converge.


class {name}:
    def __init__(self, me, members):
        # `me` is the name of this replica, and `members` is a tuple of all names, such as 'a' and ('a', 'b').
        # Client ids must differ between replicas: use `me` or, for a number, members.index(me) + 1.
        {todo}  # self.data = Package(client_id=me)
"""
TAIL = """
    # Replicas are copied with pickle. If that fails, because of a lock, a connection or native code, define both:
    #
    # def __getstate__(self):
    #     return self.data.client_id, self.data.to_bytes()
    #
    # def __setstate__(self, state):
    #     client_id, saved = state
    #     self.data = Package(client_id=client_id)
    #     self.data.load(saved)
"""
PROJECT = '''\
"""A playlist for a party. The guests add and remove songs, each on their own phone.

{task}

What a phone stores may grow with the number of songs and guests, but not with each step: it cannot keep a list of all
that happened. Hand in this file, and half a page on these questions:

1. What does your program store for one song, and why is that enough?
2. What grows, and by what? When would that matter?
3. What happens if a message arrives late, twice or never, and if a phone loses its data?

These commands need the package crdtviz; your teacher knows its address. The first one finds the shortest steps that go
wrong. The second one marks your program, and explains its mistakes.

    {hunt}
    {marks}
"""


class {name}:
    def __init__(self, me, guests):
        """`me` is the owner of this phone, such as "ana". `guests` is a tuple of all names, the same on each phone."""

    def add(self, song):
        """My owner wants a song."""

    def rem(self, song):
        """My owner removes a song that is on the list."""

    def merge(self, source):
        """Receive all that `source` knows. It is another {name}, and must not change."""

    def view(self):
        """Return the songs that are on the list, each once, in any order."""
        return []
'''
ARGUMENTS = {  # what is not obvious about an argument
    "time": "`time` is the time of this event, an integer. Use it instead of the clock.\n"
    "If the package has a logical clock of its own, leave that alone, and use --law agrees.",
    "source": "Receive all that `source` has stored. It is another {name}, and must not change.",
    "change": "`change` is what a method of another replica returned. It must not change.",
    "outsider": "`outsider` is the name of a device that is not a member.",
    "leaver": "`leaver` is the name of a replica that leaves the group.",
    "position": "`position` counts the visible letters of this replica, from 0.",
    "operation": "`operation` is what an update of another replica returned.\n"
    "Each arrives once and in causal order, unless you add :repeated or :reordered to the data type.",
}


def adapter(
    family: str,
    file: str,
    *,
    operations: bool = False,
) -> tuple[str, str]:
    """Return the text of an adapter for a data type, and the command that tests it. The class is named after `file`.

    operations: whether the class is to be operation-based.
    """
    words = re.split(r"[\W_]+", Path(file).stem)
    name = "".join(map(capitalized, words))
    name = name if name.isidentifier() and not iskeyword(name) else "Theirs"
    hunt = f"python -m crdtviz hunt {family} {quoted(f'{file}:{name}')}"
    if find(family).bounded:
        if operations:
            raise ScheduleError("the starter file of a project is state-based; leave out --operations")
        return project(family, Path(file).name, name), hunt
    head = HEAD.format(
        family=family,
        name=name,
        task=_task(family),
        hunt=printable(hunt),
        todo=todo("__init__"),
    )
    operations = operations or bool(find(family).network)  # it affects no other class
    body = methods(find(family), name, operations=operations)
    return "\n".join([head, *body]) + TAIL, hunt


def _task(family: str) -> str:
    """Return a comment that says what a class for a data type has to do."""
    tasks = tomllib.loads(Path(__file__).with_name("tasks.toml").read_text(encoding="utf-8"))
    text = tasks.get(without_network(family), "Each replica must show what the fixed version of this data type shows.")
    return fill(f"The task: {text}", 120, initial_indent="# ", subsequent_indent="# ")


def project(family: str, file: str, name: str) -> str:
    """Return the starter file of a project. Students keep it in folders of their own, so `file` is only its name."""
    hunt = in_triple_quotes(f"python -m crdtviz hunt {family} {quoted(f'{file}:{name}')}")
    marks = in_triple_quotes(f"python -m crdtviz marks {family} {quoted(file)} --class {name} --no-sandbox")
    return PROJECT.format(name=name, task=fill(task(find(family).fixed), 120), hunt=hunt, marks=marks)


def quoted(word: str) -> str:
    """Return a word for this computer's command line. That of Windows does not know single quotes."""
    if sys.platform == "win32" and quote(word) != word:
        return f'"{word}"'
    return quote(word)


def todo(method: str) -> str:
    """Return the line that stands for what the user has to write."""
    return f'raise NotImplementedError("fill in {method}")'


def methods(family: Family, name: str, *, operations: bool) -> Iterator[str]:
    """Yield the methods for the events of a data type, and `view`. Each argument is explained once."""
    explained = {argument: text.format(name=name) for argument, text in ARGUMENTS.items()}
    returns = ["Return the change as an object of its own, which `delta` of another replica gets."]
    needed = signatures(family)
    if operations:
        returns = ["Change self, and return an operation, which `apply` of the other replicas gets."]
        needed = signatures(family.for_version(Logged))
        del needed["merge"]
        needed["apply"] = ["operation"]
        needed["view"] = needed.pop("view")  # it comes last
    for method, arguments in needed.items():
        notes = [explained.pop(argument) for argument in arguments if argument in explained]
        does = f"self.data.{method}({', '.join(arguments)})".replace("(source)", "(source.data)")
        if method == "view":
            notes = [f"Return {family.display.description} this replica shows{example(family)}."]
            does = f"return {family.display.example}"
        elif (operations or family.has_deltas) and method in family.updates:
            notes, does, returns = notes + returns, f"return {does}", []
        elif method == next(iter(family.events)):
            notes.append(f"Change self. If the package returns a new object, store it: self.data = {does}")
        lines = [
            f"def {method}({', '.join(['self', *arguments])}):",
            *(f"    # {line}" for note in notes for line in note.splitlines()),
        ]
        yield "".join(f"    {line}\n" for line in [*lines, f"    {todo(method)}  # {does}"])


def example(family: Family) -> str:
    """Return what the fixed version shows after the simplest event: `, such as ['x'] after add('x')`."""
    (kind, _, *arguments), *_ = schedule = first_schedule(family, ["a"])
    shown = Trace(family, "fixed", schedule, ["a"]).worlds[1]["a"].view()
    return f", such as {shown!r} after {kind}({', '.join(map(repr, arguments))})"


def write_adapter(family: str, file: str, *, operations: bool = False) -> str:
    """Write an adapter to a new file, and return what to do next. Raises ScheduleError if the file exists."""
    if not file.endswith(".py"):
        raise ScheduleError(f"{short(file)} is not the name of a Python file; use one that ends with .py")
    module = Path(file).stem
    if module in sys.stdlib_module_names or module == "crdtviz":
        remedy = f"choose another name, such as my_{module}.py"
        raise ScheduleError(f"{short(file)} would be imported in place of the module {module}; {remedy}")
    text, hunt = adapter(family, file, operations=operations)
    try:
        with open(file, "x", encoding="utf-8") as new:
            new.write(text)
    except FileExistsError:
        raise ScheduleError(f"{short(file)} exists, and is never overwritten; choose another name") from None
    return f"Fill in the methods in {file}, then run: {hunt}"

"""Say how a step differs from what the fixed version would have done with the same data."""

from ..base.words import series, shown
from ..models.common import fields_of
from .run import Run

_NOUNS = {"rem": "remove"}  # where the kind of an update is not a word


def deviation(run: Run, k: int) -> str:
    """Return a sentence on how step k differs from the same step of the fixed version, or "" if it does not.

    Fields that a subclass adds are not compared.
    """
    network = run.branch(k - 1, run.family.fixed)
    network.play(run.schedule[k - 1])
    actual, right = run.worlds[k], network.world
    source, at = run.parties(k)
    subject = _subject(run, k)
    if fields := _differing_fields(run, actual[at], right[at]):
        return f"{subject} does not store what the fixed version stores in {series(fields)}"
    for delta in right.keys() - run.worlds[k - 1].keys():  # there is at most one
        if _differing_fields(run, actual[delta], right[delta]):
            return f"{subject} does not return the delta that the fixed version returns"
    for name in run.replicas:
        if fields := _differing_fields(run, actual[name], right[name]):
            if name == source:
                return f"{subject} changes {source}"
            return f"{name} does not store what the fixed version stores in {series(fields)}"
    return ""


def _subject(run: Run, k: int) -> str:
    """Return who acts in step k, as "pia's merge", or as "pia" if something only happens to that replica."""
    event = run.schedule[k - 1]
    kind = event[0]
    _, at = run.parties(k)
    if run.is_merge(k) or kind == "delta":
        return f"{at}'s merge"
    if run.family.is_update(event):
        return f"{at}'s {_NOUNS.get(kind, kind)}"
    return at


def _differing_fields(run: Run, actual: object, right: object) -> list[str]:
    """Return the quoted names of the fields in which a replica or a delta is not as in the fixed version."""
    own = fields_of(actual)
    ours = fields_of(run.model[run.replicas[0]])  # without those that a subclass adds
    names = []
    for name, value in fields_of(right).items():
        if name in ours and not _is_same(own.get(name), value):
            names.append(f"“{name}”")
    return names


def _is_same(one: object, other: object) -> bool:
    """Compare two values. Objects without `__eq__` are compared as text."""
    return one == other or shown(one) == shown(other)

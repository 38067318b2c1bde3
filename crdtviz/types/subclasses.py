"""Decide how much of a class is ours, without running it, and what follows from that."""

from enum import Enum
from inspect import isfunction, unwrap
from typing import Any

from ..user_code.copies import Freezer


class Kind(Enum):
    """How a class relates to that of its data type, whichever of our classes it inherits from."""

    ONLY_RULE = "one of our versions, or a subclass that replaces at most the rule"
    RULE_AND_MORE = "a subclass with a rule of its own, which replaces other methods too"
    NO_RULE = "a subclass without the rule"
    OTHER_METHODS = "a subclass that keeps the rule of one of our versions, and replaces other methods"
    OWN_STORAGE = "any other class"

    @property
    def is_explained(self) -> bool:
        """Whether it gets hints, which look for the mistake in the rule.

        Any other class is judged by its views. Its merge graph depends on its data; see `runs/states.py`.
        """
        return self in (Kind.ONLY_RULE, Kind.RULE_AND_MORE)

    @property
    def has_invariant(self) -> bool:
        """Whether the invariant of the data type applies."""
        return self.is_explained or self is Kind.NO_RULE

    @property
    def has_our_storage(self) -> bool:
        """Whether our attributes can be read and written, as a reset, some published cases and `Trace.why` do."""
        return self is not Kind.OWN_STORAGE

    @property
    def needs_full_search(self) -> bool:
        """Whether the search and its advice also have to look for mistakes outside the rule."""
        return self is not Kind.ONLY_RULE


def kind_of(family: Any, version: type) -> Kind:
    """Return how a class relates to that of a `Family`."""
    if version in family.versions.values():
        return Kind.ONLY_RULE
    if not issubclass(version, family.base):
        return Kind.OWN_STORAGE
    replaced = own_methods(family, version)
    if _replaces_storage(version, replaced, family.updates):
        return Kind.OWN_STORAGE
    if not hasattr(version, family.rule):
        return Kind.NO_RULE
    if not replaced:
        return Kind.ONLY_RULE
    if _inherits_our_rule(family, version):
        return Kind.OTHER_METHODS
    return Kind.RULE_AND_MORE


def own_methods(family: Any, version: type) -> set[str]:
    """Return the methods of a `Family` that a subclass replaces, apart from the rule."""
    replaced = overridden(version, family.base)  # with other semantics, the fixed version replaces some too
    return {name for name in replaced if not _has_fixed_method(family, version, name)}


def replaced_methods(family: Any, version: type) -> set[str]:
    """Return the methods of a subclass that are not those of the fixed version, which may include the rule."""
    names = overridden(version, family.base) | overridden(family.fixed, family.base)
    names.add(family.rule)
    present = [name for name in names if hasattr(version, name)]
    return {name for name in present if not _has_fixed_method(family, version, name)}


def _has_fixed_method(family: Any, version: type, name: str) -> bool:
    """Return whether a class has the very same method as the fixed version."""
    return getattr(version, name, None) is getattr(family.fixed, name)


def has_our_form(family: Any, version: type) -> bool:
    """Return False if a rule of its own decides the form of what a class stores, as with tags.

    The data of the fixed version then cannot be compared with it, and would give the rule away.
    """
    return not family.telling or _has_fixed_method(family, version, family.rule)


def safe_to_ask(replica: Any) -> Any:
    """Return a replica whose rule can be called again. A user's rule may have side effects, so it gets a copy."""
    is_ours = type(replica).__module__.startswith("crdtviz.models.")
    return replica if is_ours else Freezer().copy(replica)


def overridden(version: type, base: type) -> set[str]:
    """Return the methods of `base` that a subclass replaces. A wrapper that limits their time does not count."""
    names = set()
    for name, ours in vars(base).items():
        theirs: Any = getattr(version, name, None)
        if isfunction(ours) and theirs is not ours and unwrap(theirs) is not ours:
            names.add(name)
    return names


def _replaces_storage(version: Any, replaced: set[str], updates: list[str]) -> bool:
    """Return whether a subclass that has `replaced` some methods keeps its data in other attributes."""
    if "view" in replaced and replaced & {"__init__", *updates}:
        return True
    if replaced > {"__init__"}:
        code = getattr(unwrap(version.__init__), "__code__", None)
        return code is None or "__init__" not in code.co_names  # it does not call ours
    return False


def _inherits_our_rule(family: Any, version: type) -> bool:
    """Return whether a subclass gets its rule from one of our versions."""
    owner = next(parent for parent in version.__mro__ if family.rule in vars(parent))
    ours = [*family.versions.values(), *family.promises.values()]
    return any(issubclass(our_version, owner) for our_version in ours)

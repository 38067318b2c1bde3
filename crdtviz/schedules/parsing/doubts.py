"""Find the steps of a text whose meaning is in doubt. They are refused, unless their reading is the natural one.

A sentence can match a form by accident, as `phone pushes later` does. The rest of the text shows that: nothing else
there treats "later" as a replica.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from itertools import combinations, repeat
from typing import Any, NamedTuple

from ...base.words import short
from ..events import (
    NAMES,
    PARTY_ROLES,
    REPLICA_ROLES,
    AmbiguousMerge,
    Grammar,
    Shortened,
    event_place,
    keyed,
    replica_arguments,
    with_delta_step,
)
from ..writing import WHOSE, in_advice, quoted, sentence
from .amounts import COUNTING
from .forms import STATE, Trust
from .labels import LABELLED
from .spelling import folded, same_name
from .tables import FAILURES, KNOWN_COLUMNS
from .tokens import plain_text

# Pronouns, negations and auxiliary verbs. Unlike nouns, they are few, so they can be listed.
VAGUE = WHOSE | {
    *"he she we they him it them itself this that these those here there other others another same".split(),
    *"all both each either neither none not never cannot again back twice too".split(),
    *"is are was were be been being has have had got gets".split(),
    *"everyone everybody everything everywhere someone somebody something somewhere".split(),
    *"anyone anybody anything anywhere noone nobody nothing nowhere".split(),  # codespell:ignore
}
PUNCTUATED = re.compile(r"""^[?!*~`_(\[{<"']|[?!*~`_)\]}>"'.:…]$|n't$""")
OUTCOMES = FAILURES | {*"ok done started succeeded completed finished".split()}  # as in `tablet write failed`
_ADVERBS = {*"first next last later once instead offline online locally concurrently".split()}
DESCRIPTION = re.compile("(?:space|blank|newline|tab|comma|letter|char|character|word|text)s?", re.IGNORECASE)
FIRST_STEPS = ("add", "set", "write")  # what a replica can do before it has received anything
CHANGES = (*FIRST_STEPS, "rem")  # their arguments begin with a replica and an item
LIST_THEM = "list all replicas yourself, as in --replicas a,b (in Python, replicas=)"
MAP_VALUE = "value of a key"  # in this role, anything can stand, also the name of a replica


class Step(NamedTuple):
    """An event, and what is known about how it was written."""

    event: list
    trust: Sequence[Trust] = ()  # of each argument; empty if they were read as they stand
    doubt: str = ""  # what the form of the line leaves open, and the remedy
    own: bool = False  # whether its line is in our own format
    unused: Mapping[str, Any] = {}  # the values of a record that may matter, but are not part of the event
    first_event: int = 0  # the number of the first single event that it stands for
    line: int = 0  # the number of its line, unless the text is JSON
    text: str = ""  # as it was written
    amount: Any = 1  # how often the event happens, as it was written
    remark: str = ""  # what is ignored, although that does not change the meaning
    label: str = ""  # the number that its writer gave it
    has_result: bool = False  # whether its line goes on to say what a replica shows

    @property
    def kind(self) -> Any:
        """The kind of its event."""
        return self.event[0]

    @property
    def where(self) -> str:
        """Its place, for messages."""
        return event_place(self.first_event, self.line)

    def written_as(self, text: str) -> Step:
        """Return the step with the text that it was read from, unless its text is already set."""
        return self._replace(text=self.text or text)

    def has_quoted(self, name: str) -> bool:
        """Return whether its text has quotes around a name. Those of JSON do not count, because they are required."""
        return any(f"{quote}{name}{quote}" in self.text for quote in "\"'`")

    def guessed(self) -> Step:
        """Return a copy of the step in which the word for the acting replica is unlikely to be a name."""
        lowered = [Trust.UNLIKELY if trust == Trust.ACTOR else trust for trust in self.trust]
        return self._replace(trust=lowered)


class Doubt(NamedTuple):
    """A message that says how a line can be read, and why that may be wrong."""

    place: str
    reason: str
    line: int
    replica: str = ""  # if the user lists this replica, there is no doubt
    clock: bool = False  # if true, there is no doubt once the user names a wrong clock
    natural: bool = False  # if true, the reading is the natural one, and gets only a warning

    @property
    def message(self) -> str:
        """The place and the reason."""
        return f"{self.place}: {self.reason}"


class Mention(NamedTuple):
    """One argument of a step."""

    name: str
    role: str
    trust: Trust
    step: Step


def doubts(
    steps: list[Step],
    skipped: list[Step],
    grammar: Grammar,
) -> list[Doubt]:
    """Return the doubts about the used and the skipped steps of a text. A name or a column is not reported again."""
    steps = _without_guesses(steps)
    mentions = [mention for step in steps for mention in mentions_of(step, grammar)]
    names = Names(mentions)
    found = [*_swapped(steps, names)] or [*_spelled_in_two_ways(names)]
    found += _confused(mentions)
    reported = {(doubt.replica, doubt.natural) for doubt in found}
    for step in steps:
        if step.doubt or step.remark:
            natural = not step.doubt or (step.has_result and _is_printed(step))
            found.append(doubt_about(step, step.doubt or step.remark, natural=natural))
            if not natural:
                continue  # its words may not be names at all
        for mention in mentions_of(step, grammar):
            why, natural = names.doubt(mention)
            if why and (mention.name, natural) not in reported:
                reported.add((mention.name, natural))
                remedy = names.remedy(mention)
                if step.kind == "merge" and mention.role == "source":  # as in `ben gets pills`
                    remedy = with_delta_step(remedy, grammar)
                replica = mention.name if mention.role in REPLICA_ROLES else ""
                found.append(doubt_about(step, f"{short(mention.name)} {why}; {remedy}", replica, natural))
    found += unused_columns(steps)
    found += _renumbered(steps, grammar)
    for step in skipped:
        replicas = [mention.name for mention in mentions_of(step, grammar) if mention.role in REPLICA_ROLES]
        if all(name in names.replicas for name in replicas):
            remedy = "if it is a step, write it like the others, and otherwise put # before it"
            what = f"{short(step.text)} may be a step, a heading or a remark"
            found.append(Doubt(f"line {step.line}", f"{what}; {remedy}", step.line))
    return [*dict.fromkeys(found)]


def names_after_reset(
    events: Any,
    grammar: Grammar,
    lines: Sequence[int] = (),
) -> list[Doubt]:
    """Return a doubt for each name such as "ben'" that comes after a reset of ben. The events may be malformed."""
    reset = set()
    found: dict[str, Doubt] = {}
    for index, name in replica_arguments(events, grammar):
        stem = name.rstrip("\u2032\u2019'")
        if stem != name and stem in reset:
            line = lines[index] if lines else 0
            place = event_place(index + 1, line)
            reason = f"{short(name)} would be a further replica; for the one that was reset, write {short(stem)}"
            reason += f", and otherwise {LIST_THEM}"
            found.setdefault(name, Doubt(place, reason, line, name))
        if events[index][0] == "reset":
            reset.add(name)
    return list(found.values())


def _in_our_words(step: Step) -> bool:
    """Return whether a step has the sentence that we write for its event, as `ana writes closed` does."""
    return plain_text(sentence(tuple(step.event))).lower() in step.text.lower()


def _is_printed(step: Step) -> bool:
    """Return whether a step has the number and the words with which `run` prints it."""
    return step.label == str(step.first_event) and _in_our_words(step)


def _without_guesses(steps: Sequence[Step]) -> list[Step]:
    """Return the steps, but trust every word of our own format and of the output of `run`, where any can be a name."""
    is_own = all(step.own for step in steps)
    is_output = any(step.has_result for step in steps)
    trusted = []
    for step in steps:
        if is_own or (is_output and _is_printed(step)):
            step = step._replace(trust=())
        trusted.append(step)
    return trusted


def _swapped(steps: Sequence[Step], names: Names) -> Iterator[Doubt]:
    """Yield a doubt if every change has its item before its replica, as `add milk ana` does."""
    changes = [step for step in steps if step.kind in CHANGES and len(step.event) > 2]
    for step in changes:
        _, replica, item, *_ = step.event
        if replica in names.merging or item not in names.merging or step.has_quoted(item):
            return
    if changes:
        step = changes[0]
        item = step.event[2]
        what = f"{short(item)} takes part in merges; if it is the replica, put it first, as in {_turned(step)}"
        yield Doubt(step.where, f"{what}; otherwise, {_how_to_insist(step, 'it')}", step.line, item)


def _turned(change: Step) -> str:
    """Return a change such as `add milk ana` with its two names the other way round."""
    kind, item, replica, *rest = change.event
    words = [kind]
    for part in (replica, item, *rest):
        words.append(in_advice(part) if isinstance(part, str) else str(part))
    return " ".join(words)


def _confused(mentions: Sequence[Mention]) -> Iterator[Doubt]:
    """Yield a doubt if two names become one without a word such as `my`, or without their `'s`."""
    first: dict[tuple[str, str], str] = {}  # the first spelling of each name, by its `_identity`
    for mention in mentions:
        first.setdefault(_identity(mention.role, mention.name), _as_written(mention.name))
    reported = set()
    for name, role, _, step in mentions:
        identity = _identity(role, name)
        earlier, written = first[identity], _as_written(name)
        if earlier.lower() != written.lower():
            what = f"{short(earlier)} and {short(written)} would both be read as {short(name)}"
            reason = f'{what}; use one spelling, or put "…" around each of them'
        elif isinstance(name, Shortened) and _identity(role, name.written) in first:
            reason = without_its_word(name)
        elif _identity(role, f"{name}'s") in first and _lacks_its_ending(name, step):
            reason = f'without quotes, "{name}\'s" would be read as {short(name)}; put "…" around it, or write an arrow'
        else:
            continue
        if identity not in reported:
            reported.add(identity)
            yield Doubt(step.where, reason, step.line)


def _identity(role: str, name: str) -> tuple[str, str]:
    """Return what two mentions have in common if they can be taken for the same replica or the same item."""
    if role in PARTY_ROLES:
        return "replica", name.lower()
    return role.split()[-1], name


def _as_written(name: str) -> str:
    """Return a name with the word in front of it, unless that is only `the`."""
    if isinstance(name, Shortened) and name.word.lower() != "the":
        return name.written
    return name


def _lacks_its_ending(name: str, step: Step) -> bool:
    """Return whether a step has dropped the `'s` of a name, as `sync mom's to server` does."""
    if f"{name}'s" in step.event:
        return False
    return bool(re.search(rf"\b{re.escape(name)}'s(?! (?:{STATE})\b)", step.text))


def without_its_word(name: Shortened) -> str:
    """Return the message for `my phone` if there is a name "my phone"."""
    return f'without quotes, {short(name.written)} would be read as {short(name)}; put "…" around it'


def _spelled_in_two_ways(names: Names) -> Iterator[Doubt]:
    """Yield a doubt for each two replicas that are probably one. In JSON, a similar name gets only a warning."""
    replicas = list(names.replicas.values())[:NAMES]
    for earlier, later in combinations(replicas, 2):
        name, _, _, step = later[0]
        other = earlier[0].name
        if _may_be_a_typo(earlier, name) or _may_be_a_typo(later, other):
            what = f"{short(other)} and {short(name)} may be the same replica"
            remedy = f"use one spelling, or else {_how_to_insist(step, 'both')}"
            natural = not step.text and folded(name) != folded(other)
            yield Doubt(step.where, f"{what}; {remedy}", step.line, name, natural=natural)


def _may_be_a_typo(uses: Sequence[Mention], other: str) -> bool:
    """Return whether the mentions of a replica may be meant for another one."""
    name, role, _, step = uses[0]
    if step.has_quoted(name):
        return False
    if folded(name) == folded(other):
        return len(name + other) > 2  # a and A are two letters
    return len(uses) == 1 and same_name(name, other, idle=role == "source")


def _how_to_insist(step: Step, which: str) -> str:
    """Say how to confirm the names in a step. In JSON, they have quotes already."""
    return f'put "…" around {which}, or {LIST_THEM}' if step.text else LIST_THEM


def mentions_of(step: Step, grammar: Grammar) -> Iterator[Mention]:
    """Yield the replicas, elements and values of a step."""
    _, *arguments = step.event
    roles = grammar[step.kind]
    trusts = step.trust or repeat(Trust.LITERAL)
    for name, role, trust in zip(arguments, roles, trusts):
        if role == "value" and keyed(roles):
            role = MAP_VALUE
        if isinstance(name, str):
            yield Mention(name, role, trust, step)


def doubt_about(step: Step, why: str, replica: str = "", natural: bool = False) -> Doubt:
    """Say how a step can be read, and why that may be wrong."""
    words = []
    for word in map(str, step.event):
        words.append(quoted(word) if " " in word else word)
    event = " -> ".join(words[1:]) if step.kind == "merge" else " ".join(words)
    written = short(step.text) if step.text else "this"
    verb = "was" if natural else "could be"
    reason = f"{written} {verb} read as {short(event)}, but {why}"
    if natural and step.text in ("", event):  # there is no other reading to show
        reason = f"in {short(event)}, {why}"
    return Doubt(step.where, reason, step.line, replica, natural=natural)


def _renumbered(steps: Sequence[Step], grammar: Grammar) -> Iterator[Doubt]:
    """Yield a doubt for each "from step 2" if its writer has given that number to something other than event 2."""
    last_events: dict[str, int] = {}  # by the number that the writer gave them
    label = ""
    for step in steps:
        last_events[label] = step.first_event - 1
        label = step.label or label
        if grammar[step.kind][-1:] != ("step sent",):
            continue
        sent = step.event[-1]
        last = last_events.get(str(sent), sent)
        if last != sent:
            what = f"step {sent} is unclear, because what is numbered {sent} ends with event {last}"
            remedy = f"remove the numbers of the lines, and name step {last} if you mean that"
            yield Doubt(step.where, f"{what}; {remedy}", step.line)


def unused_columns(steps: Sequence[Step]) -> Iterator[Doubt]:
    """Yield a doubt for each column that may matter. It names a step with its rarest value, which matters most."""
    columns: dict[str, list[Step]] = defaultdict(list)
    for step in steps:
        for name in step.unused:
            columns[name].append(step)
    for name, having in columns.items():
        values = [short(step.unused[name]) for step in having]
        value, _ = Counter(values).most_common()[-1]
        remedy = "leave out or correct any step that it changes, and then remove that column or key"
        step = having[values.index(value)]
        ignored = f"it also has {short(name)}: {value}, which would be ignored"
        yield doubt_about(step, f"{ignored}; {remedy}")


class Names:
    """How the names of a text are used."""

    def __init__(self, mentions: Sequence[Mention]):
        self.replicas: dict[str, list[Mention]] = defaultdict(list)
        self.first: dict[str, Mention] = {}  # the first mention of each name, except as the value of a key
        self.spelling: dict[str, str] = {}  # of each element, as it was written first
        self.added: set[str] = set()
        for mention in mentions:
            if mention.role in REPLICA_ROLES:
                self.replicas[mention.name].append(mention)
            elif mention.role.endswith("element"):
                self.spelling.setdefault(folded(mention.name), mention.name)
                if mention.step.kind != "rem":
                    self.added.add(mention.name)
            if mention.role != MAP_VALUE:
                self.first.setdefault(mention.name, mention)
        in_merges = [mention for mention in mentions if mention.step.kind == "merge"]
        self.merges = any(mention.role == "destination" for mention in mentions)
        self.merging = {use.name for use in in_merges if not self._is_got_item(use)}
        self.own_steps = {mention.step.where for mention in mentions if mention.step.own}
        self.confirmed = {name for name, uses in self.replicas.items() if confirm_each_other(uses)}
        self._incomplete = {name for name, uses in self.replicas.items() if _may_lack_its_label(uses)}

    def doubt(self, mention: Mention) -> tuple[str, bool]:
        """Return why a word may not be meant as a name, or ""; and whether that reading is still the natural one."""
        name = mention.name
        if mention.trust == Trust.LITERAL and not self._is_got_item(mention):
            return self._typo(mention), True
        if name.lower() in VAGUE:
            return "does not look like a name", False
        if PUNCTUATED.search(name) or name.partition("=")[0] in KNOWN_COLUMNS - {name}:
            is_one_letter = mention.role == "letter" and len(name) == 1
            return "contains marks that may not belong to the name", is_one_letter
        if mention.role in REPLICA_ROLES:
            return self.about_a_replica(mention)
        return ("", True) if mention.role == MAP_VALUE else self.about_an_item(mention)

    def remedy(self, mention: Mention) -> str:
        """Say how to remove the `doubt` about a name."""
        name, _, _, step = mention
        if not step.text:  # in JSON
            return "check its spelling"
        if step.has_quoted(name):
            return "if it is a replica, write an arrow; a line that only reads a value needs no step"
        if self._is_got_item(mention) and self.first[name].step.kind in CHANGES:
            swap = f"if it is a replica, put it first there, as in {_turned(self.first[name].step)}"
            return f'{swap}; to merge a state, write an arrow, as in "ana -> ben"'
        return 'correct the line, or put "…" around the word if you mean it like that'

    def _is_got_item(self, mention: Mention) -> bool:
        """Return whether the source of a merge is an item of an earlier step, as in `ben gets pills`."""
        is_object = mention.role == "source" and isinstance(mention.step.event, AmbiguousMerge)
        return is_object and self.first[mention.name].role not in REPLICA_ROLES

    def about_a_replica(self, mention: Mention) -> tuple[str, bool]:
        """Return the `doubt` about a word that was read as a replica."""
        name, _, trust, step = mention
        if self.first[name].role not in REPLICA_ROLES:
            roles = {use.role for use in self.replicas[name] if use.trust > Trust.GUESS}
            acts = bool(roles - {"source"})  # an item neither acts nor receives
            return f"is an element in {self.first[name].step.where}", acts
        if " " in name and name.split()[-1] in self.replicas:
            return f"may be the same replica as {short(name.split()[-1])}", False
        if labelled := LABELLED.fullmatch(name):
            noun = labelled["noun"]
            if noun in self.replicas:
                return f"may be the same replica as {short(noun)}", False
            if noun.lower() in VAGUE | _ADVERBS:  # later A adds milk
                return "does not look like a name", False
        if name in self._incomplete:
            return 'may be only a part of the name, because its amount has no "by"', False
        if name in self.confirmed:
            return "", True
        if _may_be_another_word(mention):
            return "occurs nowhere else as a replica", False
        if step.own and step.kind in FIRST_STEPS and len(self.own_steps) > 1:
            return "", True  # its writer knows our own format
        can_begin = step.kind in FIRST_STEPS or len(self.replicas) == 1
        if trust == Trust.ACTOR and not self.merges and can_begin:
            return "", True  # the start of a schedule
        return "occurs nowhere else as a replica", True

    def about_an_item(self, mention: Mention) -> tuple[str, bool]:
        """Return the `doubt` about a word that was read as an element or a value."""
        name, role, _, step = mention
        if self.first[name].role in REPLICA_ROLES:
            return "is also a replica", role == "letter" or _in_our_words(step)
        if role == "letter" and DESCRIPTION.fullmatch(name):
            return "may describe the letters instead of naming them", False
        if name.lower() in OUTCOMES and self.first[name].trust < Trust.CLEAR:
            return "may say how the step ended", _in_our_words(self.first[name].step)
        return self._typo(mention), True

    def _typo(self, mention: Mention) -> str:
        """Return why an element may be misspelled, or ""."""
        name, role, _, step = mention
        if not role.endswith("element") or step.has_quoted(name):
            return ""
        first = self.spelling[folded(name)]
        if first != name:
            return f"is not the same element as {short(first)}"
        if step.kind == "rem" and name not in self.added:
            return "is never added"
        return ""


def _may_lack_its_label(uses: Sequence[Mention]) -> bool:
    """Return whether a replica occurs only as in `increment PC 1`, or in `increment node 1` and `increment node 2`."""
    whole_names = set()
    for name, _, _, step in uses:
        whole = f"{name} {step.amount}"
        if step.kind not in COUNTING or not LABELLED.fullmatch(whole) or whole not in step.text:
            return False
        whole_names.add(whole)
    return len(whole_names) > 1 or not uses[0].name.islower()


def _may_be_another_word(mention: Mention) -> bool:
    """Return whether a replica is more likely an object, or says how or when, as in `sync phone failed`."""
    if mention.trust != Trust.GUESS:
        return mention.trust == Trust.UNLIKELY
    return mention.name.lower() in _ADVERBS | OUTCOMES


def confirm_each_other(uses: Sequence[Mention]) -> bool:
    """Return whether the mentions of a name show that it is a replica.

    One clear mention is enough, or two others. The same guess twice, as in `phone sync fails`, counts once.
    """
    if any(use.trust >= Trust.CLEAR for use in uses):
        return True
    guesses = {use.role for use in uses if use.trust <= Trust.GUESS}
    return len(guesses) + sum(use.trust == Trust.ACTOR for use in uses) > 1

"""The table of sentences that name an event, and the matching of tokens against it.

In a form, `{0}` is the first argument of the event, `…` the arguments that the form does not name, `a|b` a choice and
`[a]` optional. A word in capital letters stands for a group of words; VERB is any word for the kind of event, and
AMOUNT says how often it happens. Verbs are compared by their stems, so that tense cannot change the meaning. `{1}!`
marks a place where a word can only be a replica, and `{1}?` one where it is more often something else. A timestamp is
not part of a form.
"""

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from enum import IntEnum
from itertools import pairwise
from string import punctuation
from typing import NamedTuple

from ..events import COUNT_ROLES, PARTY_ROLES, Shortened, keyed
from ..writing import LINKS, SAYS, WHOSE, in_advice
from .amounts import COUNTING, NUMBER, is_delete
from .labels import LABEL
from .tokens import LEVELS, TICK, Token, joined

VERBS = {
    "SEND": "send push upload",
    "ONLY_SEND": "send",
    "TAKE": "merge read pull fetch get receive load download",
    "GET": "read fetch get receive load download",  # these can also have an item as their object
    "SYNC": "merge sync synchronize synchronise copy replicate rep transfer join",
    "UPDATE": "set update edit change",
}
SYNONYMS = {
    "rem": "remove delete del rm discard erase unset",
    "add": "insert append put create",
    "write": "set put assign update edit change save",
    "set": "write put assign update edit change save",
    "merge": f"{VERBS['SYNC']} {VERBS['SEND']}",
    "ack": "acknowledge confirm",
    "insert": "add type put",
    "delete": "remove del erase",
    "increment": "inc incr increase",
    "decrement": "dec decr decrease",
}
IRREGULAR = {"sent": "send", "got": "get", "wrote": "write", "written": "write", "copies": "copy", "copied": "copy"}
STATE = "copy|state|list|set|map|data|changes|updates|operations|edits|notes"  # all that a replica has
NO_NAMES = WHOSE | {*"this that these those it them again also then now all both everything to from with and".split()}
NO_NAMES |= {*"changes notes data files successfully completely automatically manually".split()}
PREPOSITIONS = {"on", "at", "in", "by"}

# Each table maps its forms to the reason for refusing them, if there is one. The first form that matches counts.
ONE_REPLICA = {
    "VERB {0} …": "",
    "{0} VERB …": "",
    "VERB {1} on|at|in|to|from {0} …": "",
    "{1} [is|was] VERB on|at|in|to|from|by {0} …": "",
}
ONE_VALUE = {"{0} UPDATE to|as {1}": "", "{0} VERB = {1}": "", "VERB {0} = {1}": "", **ONE_REPLICA}
NO_ITEM = {"VERB [on|at] {0}": "", "{0} [is|was] VERB": ""}
WHICH_ITEM = "it does not say which item; give each item a name, without an article"
WHICH_IS_THE_KEY = "it does not say which word is the key; write it as in: phone sets title to draft"
KEY_AND_VALUE = {
    "VERB {0} {1} [to|as|=|:] {2}": "",
    "{0} VERB {1} =|: {2}": "",
    "{0} UPDATE {1} to|as {2}": "",
    "{0} set|put {1} {2}": "",
    "{0} VERB {1} [to|as] {2}": WHICH_IS_THE_KEY,
    f"{{0}} VERB {{1}} [to|as|=] {'|'.join(sorted(WHOSE))} {{2}}": 'a word is left out; put "…" around the whole value',
    "UPDATE {1} to|as|= {2} on|at|in {0}": "",
    "VERB {1} on|at|in {0} [to|as|=] {2}": "",
    "{1} [is|was] VERB on|at|in {0} [to|as|=] {2}": "",
    "{1} [is|was] UPDATE to {2} on|at|in|by {0}": "",
}
TWO_REPLICAS = {
    "VERB {0} {1} …": "",
    "VERB [from] {0} to|-> {1}! …": "",
    "{0} VERB to {1} …": "",
    "{0} VERB {1}? …": "",
    "{0} VERB to {1}! what it has received": "",
}
WHO_SENDS = "it does not say who sends to whom; write an arrow, as in {0} -> {1}"
NO_DIRECTION = "it is not clear who sends to whom; write {0} -> {1}, or {0} <-> {1} for both directions"  # an error
AT_ONCE = 'it would arrive at once; write an arrow where it arrives, and add "from step 2" if it was sent after step 2'
MERGE = {
    "ONLY_SEND {0} {1}": AT_ONCE,
    "ONLY_SEND {0} to {1}!": AT_ONCE,
    "VERB {0} {1}": "",
    f"VERB [from] {{0}} ['s] [{STATE}] to|into|onto {{1}}!": "",
    "TAKE from {0} to|into|onto {1}!": "",
    "SYNC {1} from {0}": "",
    f"{{0}} [is|was] VERB [its] [{STATE}] to|into|onto {{1}}!": "",
    f"{{1}} TAKE|VERB [{STATE}] from {{0}}": "",
    f"{{1}}! SYNC|TAKE {{0}} 's [{STATE}]": "",
    "{1} SYNC|TAKE {0} 's ANY": "a merge takes all that a replica has, not one part; if that is meant, write an arrow",
    "{1} GET {0}?": "",
    "{1} TAKE {0}?": "",
    "{0} SEND {1}?": "",
    "{0} SYNC {1}": WHO_SENDS,
    "VERB {0} with|and {1}": NO_DIRECTION,
    "{0} VERB with {1}": NO_DIRECTION,
    "{0} and {1} VERB": NO_DIRECTION,
}
EDIT = {  # the position, then the letter of an insert
    "VERB {0} {1} …": "",
    "{0} VERB {1} …": "",
    "{0} VERB [the] [letter|character|char] … at [position|index] {1}": "",
    "VERB {0} … at [position|index] {1}": "",
}
UNITS = "character|characters|char|chars|letter|letters"
SEVERAL_DELETES = {
    f"{{0}} VERB AMOUNT {UNITS} at|from [position|index] {{1}}": "",
    f"VERB {{0}} AMOUNT {UNITS} at|from [position|index] {{1}}": "",
    "{0} VERB a character|char|letter at|from [position|index] {1}": "",
}
SEVERAL_COUNTS = {"VERB {0} … [by] AMOUNT [times]": "", "{0} VERB … [by] AMOUNT [times]": ""}
FURTHER = {  # the forms that only one kind of event has
    **dict.fromkeys(COUNTING, SEVERAL_COUNTS),
    "purge": {"{0} VERB [its|the] tombstones|tombstone": "", "VERB [the] tombstones on|at {0}": ""},
    "reset": {"{0} loses its data and starts again": ""},  # as earlier releases print it
    # These name their verbs, because the `a` in `add a milk` is a replica.
    "add": {"{0} adds|added|creates|created a|an {1}": WHICH_ITEM},
    "rem": {"{0} removes|removed|deletes|deleted a|an {1}": WHICH_ITEM},
}
LATE = {"deliver {0} {1} {2}": ""}  # in other words, it would be a guess who sends, and whether the number is a step
END = Token("\n", "mark", start=-2)  # follows the last token of a sentence, without touching it


class Trust(IntEnum):
    """How certain it is that a word was meant as a name."""

    UNLIKELY = -1  # it stands where an object, an adverb or the number of a line does: `phone pushes later`
    GUESS = 0  # any word could stand in its place: `add oat milk`
    ACTOR = 1  # it stands where the one who acts does
    CLEAR = 2  # only a name can stand there, as next to an arrow
    LITERAL = 3  # it is in quotes, or was read as it stands


class Name(NamedTuple):
    """An argument of an event, as it was written."""

    text: str
    trust: Trust

    @property
    def advice(self) -> str:
        """The name for a line that a message suggests."""
        return in_advice(self.text, is_plain=self.trust != Trust.LITERAL)


class Form(NamedTuple):
    """A form for one kind of event."""

    kind: str
    roles: Sequence[str]  # without the timestamp
    parts: Sequence[str]
    doubt: str = ""


def stems(word: str) -> list[str]:
    """Return the verbs that a word can be a form of."""
    word = word.lower().strip(":")
    return [IRREGULAR.get(word, word), *(word.removesuffix(end) for end in ("s", "es", "d", "ed"))]


def _is_past(verb: str) -> bool:
    return verb in IRREGULAR or verb.endswith("ed")


def _is_one_name(words: Sequence[Token]) -> bool:
    """Return whether some words can be a name, unlike the fields of a log: `t1 phone`, `app - phone`, `app | phone`."""
    if any(after.start - before.end > 1 for before, after in pairwise(words)):
        return False
    for word in words:
        is_punctuation = not word.text.strip(f"{punctuation}–—")
        if word.sort == "quoted" or word.text in LEVELS or is_punctuation:
            return False
    return not TICK.match(joined(words))


def forms_of(kind: str, roles: Sequence[str]) -> Iterator[Form]:
    """Yield the forms of one kind of event. The last is the sentence that we write for it ourselves."""
    roles = roles[:-1] if roles[-1:] == ("timestamp",) else roles
    if "step sent" in roles:
        table = LATE
    elif "text position" in roles:
        table = EDIT | SEVERAL_DELETES if is_delete(roles) else EDIT
    elif kind == "merge" and len(roles) == 2:
        table = MERGE
    elif "destination" in roles:
        table = TWO_REPLICAS
    elif keyed(roles) and len(roles) == 3:
        table = KEY_AND_VALUE
    elif kind == "write":
        table = ONE_VALUE
    else:
        table = NO_ITEM if len(roles) == 1 else ONE_REPLICA
    table = table | FURTHER.get(kind, {})
    if kind in SAYS:
        table[SAYS[kind].replace("'s", " 's").replace(",", "")] = ""
    places = [f"{{{place}}}" for place in range(len(roles))]
    is_numbered = roles[1:] == ("destination", "number")  # no remark matches `delta a b 1` by accident
    for form, doubt in table.items():
        whole = form.replace("…", " ".join(place for place in places if place not in form))
        if is_numbered:
            whole = re.sub(r"\{1\}[!?]?", "{1}!", whole)
        if sorted(re.findall(r"\{\d+\}", whole)) == sorted(places):  # a user's event may have other arguments
            yield Form(kind, roles, whole.replace("VERB ", "VERB [:] ").split(), doubt)


class Sentence:
    """Tokens that can be matched against forms.

    kinds: for each token, the kind of event that it can name, or None.
    nouns: the words that can have a label, as in `Phone A`, each with the trust in such a name.
    """

    def __init__(
        self,
        tokens: Sequence[Token],
        kinds: Sequence[str | None],
        nouns: Mapping[str, Trust],
    ):
        self.tokens, self.kinds = [*tokens, END], kinds
        self.nouns = nouns
        self.keywords = [token.keyword for token in self.tokens]
        self.amount = "1"  # in the form that has matched

    def match(self, form: Form, part: int = 0, at: int = 0) -> dict[int, Name] | None:
        """Return the arguments by their place, if the tokens from `at` on match the form from `part` on; or None."""
        if part == len(form.parts):
            return {} if self.tokens[at] is END else None
        wanted = form.parts[part]
        if wanted.startswith("{"):
            place = int(wanted.strip("{}!?"))
            for name, after in self.names(form, part, form.roles[place], at):
                if (rest := self.match(form, part + 1, after)) is not None:
                    return {place: name, **rest}
            return None
        choices = wanted.strip("[]").split("|")
        if any(self.fits(at, word, form.kind) for word in choices):
            if (rest := self.match(form, part + 1, at + 1)) is not None:
                if wanted == "AMOUNT":
                    self.amount = self.keywords[at]
                return rest
        return self.match(form, part + 1, at) if wanted.startswith("[") else None

    def fits(self, at: int, word: str, kind: str) -> bool:
        """Return whether a token is a word of a form."""
        if self.tokens[at] is END:
            return False
        if word == "VERB":
            return self.kinds[at] == kind
        if word == "AMOUNT":
            return bool(NUMBER.fullmatch(self.keywords[at]))
        if word in VERBS:
            return any(stem in VERBS[word].split() for stem in stems(self.keywords[at]))
        return word in ("ANY", self.keywords[at])

    def names(self, form: Form, part: int, role: str, at: int) -> Iterator[tuple[Name, int]]:
        """Yield each name that can begin at a token, with the place of the token after it."""
        if role in PARTY_ROLES:
            trust = Trust.CLEAR if form.parts[part].endswith("!") else Trust.GUESS if part else Trust.ACTOR
            if form.parts[part].endswith("?") or self._is_second_verb(at):
                trust = Trust.UNLIKELY
            yield from self.replicas(at, trust)
            if part == 0 and ":" in self.keywords[:8]:
                yield from self.before_colon(trust)
        elif is_delete(form.roles) and self.is_quoted_object(at):
            return  # `deletes "1"` names a letter, not a position
        elif role in COUNT_ROLES:
            yield from self.items(at)
        elif part == 0 and self.keywords[0] in ("is", "was"):
            return  # the number in `5 was added on phone` is its element, not its place in a list
        elif not keyed(form.roles):
            yield from self.items(at)
            if self.is_article(at):
                yield from self._shortened(at, self.items(at + 1))
        else:
            yield from self.items(at, LINKS if role == "value" else LINKS | WHOSE)
            if role != "value" and self.is_article(at):
                yield from self._shortened(at, self.items(at + 1, LINKS))

    def _shortened(
        self,
        at: int,
        names: Iterator[tuple[Name, int]],
    ) -> Iterator[tuple[Name, int]]:
        """Yield some names that follow a word such as `my`, and let them remember that word."""
        for name, after in names:
            text = Shortened(name.text)
            text.word = self.tokens[at].text
            yield name._replace(text=text), after

    def _is_second_verb(self, at: int) -> bool:
        """Return whether a token may be the verb, and the verb before it a name: `copy adds milk`, `copy: add milk`."""
        if at >= len(self.kinds) or not self.kinds[at]:  # next to an arrow, `kinds` is empty
            return False
        if at == 1:
            word = self.keywords[at]
            return _is_past(word) or word.endswith("s")
        return at == 2 and self.keywords[1] == ":"

    def is_quoted_object(self, at: int) -> bool:
        """Return whether a token is in quotes, and directly follows a verb."""
        return self.keywords[at] == "" and bool(self.kinds[at - 1])

    def is_article(self, at: int) -> bool:
        """Return whether a token is a word such as `the`. With a capital letter, it may be the start of a title."""
        return self.tokens[at].sort == "word" and self.tokens[at].text in WHOSE

    def replicas(self, at: int, trust: Trust) -> Iterator[tuple[Name, int]]:
        """Return the replicas that can begin at a token: `phone`, `my phone`, `"old phone"`, `Device A`, `ana's`."""
        if self.keywords[at] in WHOSE:
            return self._shortened(at, self._bare_replicas(at + 1, trust))
        return self._bare_replicas(at, trust)

    def _bare_replicas(self, at: int, trust: Trust) -> Iterator[tuple[Name, int]]:
        token = self.tokens[at]
        if token.sort == "mark" or token.keyword in NO_NAMES:
            return
        following = self.tokens[at + 1]
        if trust <= Trust.GUESS and token.keyword in PREPOSITIONS:
            return
        name = Name(token.text, Trust.LITERAL if token.sort == "quoted" else trust)
        yield name, at + 1
        if following.keyword == "'s":
            yield name._replace(text=f"{token.text}'s"), at + 2
            if trust == Trust.CLEAR and self.keywords[at + 2] in STATE.split("|"):  # to ana's list
                yield name, at + 3
        if token.keyword in self.nouns and following.sort == "word" and LABEL.fullmatch(following.text):
            labelled = joined([token, following])
            label_trust = self.nouns[token.keyword]
            if at == 0 and len(self.kinds) > 2:  # it is the subject of its sentence
                label_trust = max(label_trust, trust)
            yield Name(labelled, label_trust), at + 2

    def before_colon(self, trust: Trust) -> Iterator[tuple[Name, int]]:
        """Yield the replica that stands before a colon. It can have several words, as in `my old phone: add milk`."""
        colon = self.keywords.index(":")
        words = self.tokens[self.keywords[0] == "the" : colon]
        if len(words) == 1:
            yield from ((name, colon + 1) for name, after in self.replicas(0, trust) if after == colon)
        elif words and _is_one_name(words):
            yield Name(joined(words), trust), colon + 1

    def items(
        self,
        at: int,
        excluded: Collection[str] = (),
    ) -> Iterator[tuple[Name, int]]:
        """Yield the elements or values that can begin at a token. Without quotes, one can contain marks: `x=1`."""
        token = self.tokens[at]
        if token.sort == "mark" or token.keyword in excluded:
            return
        if token.sort == "quoted":
            yield Name(token.text, Trust.LITERAL), at + 1
            return
        trust = Trust.CLEAR if self._is_object(at) else Trust.GUESS
        end = at + 1
        while self.continues_a_name(end):
            end += 1
        if end > at + 1 and self.keywords[at + 1] == "=":  # the key in `title=draft`
            yield Name(token.text, trust), at + 1
        yield Name(joined(self.tokens[at:end]), trust), end

    def _is_object(self, at: int) -> bool:
        """Return whether its neighbours show that a word is an object, as in `mia wrote done` or `set done to true`.

        Otherwise, the verb may be a noun, and the word may say how the step ended: `tablet write done`.
        """
        before = self.keywords[at - 1]
        after = self.keywords[at + 1]
        if before in LINKS or before in WHOSE:
            return True
        if after in LINKS:
            return "fail" not in stems(self.keywords[at])  # as in `update failed to save`
        if at < 2 or not self.kinds[at - 1]:
            return False
        return _is_past(before) or (before.endswith("s") and after == "at")

    def continues_a_name(self, at: int) -> bool:
        """Return whether a token is part of the name before it."""
        token = self.tokens[at]
        return token.start == self.tokens[at - 1].end and token.sort != "quoted" and token.text not in (":", ";")

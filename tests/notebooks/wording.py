"""Split a text into sentences, and list the terms that it has to introduce."""

import re

LONGEST = 30  # words in a sentence
TERMS = [
    *("network partition", "consensus"),
    *("replica", "concurrent", "converge", "commutative", "associative", "idempotent"),
    *(r"join\b", "clock skew", "Lamport timestamp", "add-wins", "tag"),
    *("sibling", "version vector", "happens.before", "partial order", "semilattice", "inflation"),
    *("delta", r"dots?\b", "causal context", "causal delivery"),
    *("tombstone", "safety", "liveness", "causal(ly)? stab", "eventual consistency"),
    *("G-Counter", "PN-Counter", "RGA", "interleaving", "operational transformation"),
]


def sentences(text):
    """The sentences of a markdown text: no code blocks, tables, headings or tags; a list item ends its sentence."""
    text = re.sub(r"```.*?```", "", text, flags=re.S)
    text = re.sub(r"<[^>]+>", "\n\n", text)
    text = re.sub(r"\[([^\]]*)\]\([^)]*\)", r"\1", text)
    lines = [line for line in text.splitlines() if not line.lstrip().startswith(("|", "#"))]
    blocks = re.split(r"\n\s*\n|\n\s*(?:[-*>]|\d+\.)\s", "\n" + "\n".join(lines))
    return [part for block in blocks for part in re.split(r"(?<=[.?!:;])[\s*_”\"]+", block.replace("\n", " ")) if part]

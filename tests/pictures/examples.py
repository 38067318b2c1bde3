"""Two short runs, and names that are hard to draw."""

from crdtviz import Recording
from crdtviz.runs.trace import Trace

STORY = "add ana milk 1\nmerge ana ben\nrem ben milk 2\nmerge ben ana"
MILK = [Trace("lww_element_set", version, STORY, ["ana", "ben"]) for version in ("broken", "fixed")]
NAMES = {"a": "constantinople1", "b": "$\\frac$ 5% <b>", "c": "שלום", "d": "dora", "e": "e_1^2"}
NAMES |= {"w": "mmmmmmmmmmmmmmm", "x": "$y_2$ & 5%", "y": "תפוח ירוק", "z": "<script>"}
LETTERS = {"x": "$", "y": "ת", "z": "<"}


def renamed(event, names):
    """An event with other names. In a text, a letter stays one character."""
    if event[0] == "insert" and names:
        return event[0], names[event[1]], event[2], LETTERS.get(event[3], event[3])
    return tuple(names.get(part, part) for part in event)


def shared_milk(version):
    story = Recording("or_set", version, ["ana", "ben"])
    ana, ben = story.replicas
    ana.add("milk")
    ben.add("eggs")
    ana.rem("milk")
    ben.merge(ana)
    return story

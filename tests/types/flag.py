"""A data type that is not part of the package: an enable-wins flag."""

from crdtviz import Family
from crdtviz.schedules import grammar


class Flag:
    """An enable-wins flag: each enable gets a tag, and a disable cancels the tags that it sees."""

    def __init__(self, me, members):
        self.me, self.tags, self.cancelled = me, set(), set()

    def enable(self):
        self.tags.add(self.tag())

    def disable(self):
        self.cancelled |= self.tags

    def merge(self, source):
        self.tags |= source.tags
        self.cancelled |= source.cancelled

    def view(self):
        return bool(self.tags - self.cancelled)

    set = add = enable
    rem = clear = disable


class FlagBroken(Flag):
    def tag(self):
        return "on"


class FlagAttempt(Flag):
    def tag(self):
        return len(self.tags)


class FlagFixed(Flag):
    def tag(self):
        return self.me, len(self.tags)


def own_tag(event, before, after):
    if event[0] == "enable" and any(before[event[1]].tag() in replica.tags for replica in before.values()):
        yield None, f"{event[1]} uses a tag again"


def flag(on="enable", off="disable", **more):
    events = grammar(f"{on}: replica; {off}: replica; merge: source, destination")
    versions = {"broken": FlagBroken, "attempt": FlagAttempt, "fixed": FlagFixed}
    return Family("Enable-wins flag", events, "tag", versions, own_tag, **more)

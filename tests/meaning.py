"""What the answers *mean*, from the history of events alone: nothing here is shared with the data types.

Every local event gets a number, and a replica knows those that reached it. What it should show depends on them only.
(Burckhardt, Gotsman, Yang, Zawirski, POPL 2014, specify replicated data types in this way.)
"""

import pickle
from itertools import combinations, product

EVENTS = {  # what each part of an event is: replica, element, time, outsider, number of a delta
    "lww_element_set": {"add": "ret", "rem": "ret", "merge": "rr"},
    "or_set": {"add": "re", "rem": "re", "merge": "rr"},
    "mv_register": {"write": "re", "merge": "rr"},
    "causal_context": {"add": "re", "rem": "re", "delta": "rrk", "merge": "rr"},
    "tombstone_gc": {
        "add": "re", "rem": "re", "merge": "rr", "ack": "rr", "observe": "or", "depart": "r", "purge": "r",
    },
    "lww_map": {"set": "revt", "rem": "ret", "merge": "rr"},  # v: a value
    "counter": {"increment": "r", "decrement": "r", "merge": "rr"},
    "text": {"insert": "rpl", "delete": "rp", "merge": "rr"},  # p: a position, l: a letter
}  # fmt: skip

COLOURS = ["red", "blue", "green", "yellow", "white"]
ALPHABETS = ["xyzuvw", "PQRSTU", "klmnop", "123456"]  # of the first, second, … replica


class History:
    def __init__(self, family, names):
        self.family, self.names = family, list(names)
        self.events = []  # the local ones; for each of them, which others it killed, and which it saw
        self.killed, self.seen = [], []
        self.known = {name: frozenset() for name in names}
        self.own = {name: [] for name in names}
        self.left, self.added = set(), set()
        self.past = []  # what the replicas knew before each event
        self.identity = {name: name for name in names}  # a reset gives a replica a new one
        self.stamps, self.targets = [], []  # in a text, for each local event: its id, and the letter it refers to

    def copy(self):
        return pickle.loads(pickle.dumps(self))

    def alive(self, name, element):
        """The known adds of an element that no known remove has killed."""
        known = self.known[name]
        dead = set().union(*(self.killed[i] for i in known))
        return {i for i in known if self.events[i][0] == "add" and self.events[i][2] == element and i not in dead}

    def sees(self, name, element):
        return element in [item.split(": ")[0] for item in self.view(name)]

    def new_colours(self, elements):
        """For each element, the first colour that nobody sees as its value."""
        seen = {item for name in self.names for item in self.view(name)}
        return {one: next(colour for colour in COLOURS if f"{one}: {colour}" not in seen) for one in elements}

    def can(self, event):
        kind, *parts = event
        if kind in ("merge", "ack", "delta", "deliver") and parts[0] == parts[1]:
            return False
        if kind == "delta":
            return 1 <= parts[2] <= len(self.own[parts[0]])
        if kind == "deliver":
            return parts[2] <= len(self.past) and not self.left & {*parts[:2]}
        if kind in ("insert", "delete"):
            return parts[1] < len(self.undeleted(parts[0])) + (kind == "insert")
        if self.family != "tombstone_gc":
            return True
        people = {"observe": parts[1:], "merge": parts, "ack": parts}.get(kind, parts[:1])
        if self.left & set(people):
            return False
        if kind == "add":
            return parts[1] not in self.added
        if kind == "rem":
            return parts[1] in self.view(parts[0])
        return kind != "depart" or len(self.left) + 1 < len(self.names)

    def do(self, event):
        kind, *parts = event
        self.past.append(dict(self.known))
        if kind == "deliver":  # a message contains what its sender knew when it left
            self.known[parts[1]] |= self.past[parts[2]][parts[0]]
        elif kind == "merge":
            self.known[parts[1]] |= self.known[parts[0]]
        elif kind == "delta":
            self.known[parts[1]] |= {self.own[parts[0]][parts[2] - 1]}
        elif kind == "depart":
            self.left.add(parts[0])
        elif kind == "reset":
            self.known[parts[0]] = frozenset()
            self.identity[parts[0]] += "\u2032"
        elif kind not in ("ack", "observe", "purge"):  # what somebody does to their own copy
            name, number = parts[0], len(self.events)
            # a remove kills the adds that its replica saw alive: with deltas out of order, "knew" would be too much
            self.killed.append(self.alive(name, parts[1]) if kind == "rem" else set())
            if self.family == "text":
                self.refer(*event[:3])
            self.seen.append(self.known[name])
            self.events.append(event)
            self.own[name].append(number)
            self.known[name] |= {number}
            self.added |= {parts[1]} if kind == "add" else set()

    def refer(self, kind, name, position):
        """Note the id of an edit, and its letter: the left neighbour of an insert, or what a delete removes."""
        time = 1 + max((self.stamps[i][0] for i in self.known[name]), default=0)
        letters = self.letters(name)
        self.targets.append(letters[position] if kind == "delete" else [None, *letters][position])
        self.stamps.append((time, self.identity[name]))

    def undeleted(self, name):
        """The inserts that are visible, in no order."""
        inserts = {i for i in self.known[name] if self.events[i][0] == "insert"}
        return inserts - {self.targets[i] for i in self.known[name] - inserts}

    def letters(self, name):
        """The inserts that are visible. Each letter is followed by those typed directly after it, the newest first."""
        inserts = [i for i in self.known[name] if self.events[i][0] == "insert"]
        inserts.sort(key=self.stamps.__getitem__, reverse=True)
        visible = self.undeleted(name)

        def after(parent):
            for i in inserts:
                if self.targets[i] == parent:
                    yield i
                    yield from after(i)

        return [i for i in after(None) if i in visible]

    def new_letter(self, name):
        """The letter of a replica's alphabet that occurs least often in what the replicas know."""
        typed = [self.events[i][3] for known in self.known.values() for i in known if self.events[i][0] == "insert"]
        return min(ALPHABETS[self.names.index(name)], key=typed.count)

    def rank(self, i):
        """How many writes with its time an event follows, each of which saw the one before."""
        same = [
            j
            for j in self.seen[i]
            if (self.events[j][2], self.events[j][-1]) == (self.events[i][2], self.events[i][-1])
        ]
        return 1 + max(map(self.rank, same), default=0)

    def view(self, name):
        known = [self.events[i] for i in self.known[name]]
        elements = {event[2] for event in known if len(event) > 2}
        if self.family == "counter":
            return [sum(+1 if event[0] == "increment" else -1 for event in known)]
        if self.family == "text":
            text = "".join(self.events[i][3] for i in self.letters(name))
            return [text] if text else []
        if self.family == "lww_element_set":
            last = {(kind, e): max((x[3] for x in known if x[0] == kind and x[2] == e), default=-1)
                    for kind in ("add", "rem") for e in elements}  # fmt: skip
            return sorted(e for e in elements if last["add", e] >= max(last["rem", e], 0))
        if self.family == "lww_map":  # of equal times, one that saw the other wins, else the last name
            last = {
                e: max((x[-1], self.rank(i), x[1], i) for i in self.known[name] if (x := self.events[i])[2] == e)
                for e in elements
            }
            return sorted(f"{e}: {self.events[i][3]}" for e, (*_, i) in last.items() if self.events[i][0] == "set")
        if self.family in ("or_set", "causal_context"):
            return sorted(e for e in elements if self.alive(name, e))
        if self.family == "mv_register":
            replaced = set().union(*(self.seen[i] for i in self.known[name]))
            return sorted(self.events[i][2] for i in self.known[name] - replaced)
        return sorted({x[2] for x in known if x[0] == "add"} - {x[2] for x in known if x[0] == "rem"})


def possible(history, elements, times=(0, 1), people=False, values=()):
    """Every event that can come next; with `people`, nobody removes what they do not see.

    Without `values`, an element gets a colour that nobody sees there.
    """
    pools = {"r": history.names, "e": elements, "v": values or COLOURS, "t": times, "o": ["printer"]}
    pools["k"] = range(1, 1 + max(map(len, history.own.values())))
    if history.family == "text":
        longest = max(len(history.undeleted(name)) for name in history.names)
        pools["p"], pools["l"] = range(1 + longest), [None]
        letters = {name: history.new_letter(name) for name in history.names}
    if history.family == "lww_map" and not values:
        new = history.new_colours(elements)
    for kind, parts in EVENTS[history.family].items():
        for named in product(*(pools[part] for part in parts)):
            if kind == "insert":
                named = *named[:2], letters[named[0]]
            unseen = people and kind == "rem" and not history.sees(named[0], named[1])
            stale = kind == "set" and not values and named[2] != new[named[1]]
            if not unseen and not stale and history.can((kind, *named)):
                yield kind, *named


def first_wrong_text(schedule, texts):
    """The first step after which a text is wrong, whatever order it has chosen; or None. No letter is typed twice.

    texts: what each replica shows after 0, 1, … events.

    The conditions follow the weak list specification of Attiya and others (PODC 2016).
    """
    known = [dict.fromkeys(texts[0], frozenset())]  # after 0, 1, … events, as pairs (kind of edit, letter)
    orders = set()
    for step, (kind, name, *rest) in enumerate(schedule, 1):
        now = dict(known[-1])
        if kind in ("merge", "deliver"):
            now[rest[0]] |= known[rest[1] if kind == "deliver" else -1][name]
        else:
            asked = list(texts[step - 1][name])
            if kind == "insert":
                asked.insert(*rest)
                now[name] |= {("insert", rest[1])}
            elif rest[0] < len(asked):
                now[name] |= {("delete", asked.pop(rest[0]))}
            if list(texts[step][name]) != asked:
                return step
        known.append(now)
        for replica, text in texts[step].items():
            alive = [
                letter for edit, letter in now[replica] if edit == "insert" and ("delete", letter) not in now[replica]
            ]
            orders.update(combinations(text, 2))
            if sorted(text) != sorted(alive):
                return step
        if any((right, left) in orders for left, right in orders):
            return step
    return None

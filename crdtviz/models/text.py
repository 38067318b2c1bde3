"""Collaborative text. The fixed version is RGA, the Replicated Growable Array (Roh, Jeon, Kim and Lee, JPDC 2011).

Every letter has an id, and an insert names the letter to its left. A deleted letter stays in the list, because a
concurrent insert may name it:

>>> ana = TextFixed("ana")
>>> ben = TextFixed("ben")
>>> ana.insert(0, "a")
>>> ben.merge(ana)
>>> ana.insert(0, "h")
>>> ben.insert(1, "t")
>>> ana.merge(ben)
>>> ana.view()
'hat'

The three versions differ only in `place`, which returns the index in `letters` at which an insert is stored.
"""

from typing import NamedTuple

from .common import Printable


class Insert(NamedTuple):
    id: tuple  # (Lamport timestamp, replica)
    letter: str
    after: tuple | None  # the id of the letter to its left when it was typed; None at the start of the text
    sender_index: int  # its index in the sender's `letters`

    def __str__(self) -> str:
        return self.letter


class Delete(NamedTuple):
    id: tuple
    target: tuple  # the id of the letter


class Text(Printable):
    """A text in which each edit becomes an operation, which every replica applies once."""

    sends_operations = True  # for the words in the pictures

    def __init__(self, me, members=()):
        self.me = me
        self.clock = 0  # the highest Lamport timestamp that it has seen
        self.letters = []  # the inserts in the order of the text, also those of deleted letters
        self.deletes = set()

    def insert(self, position, letter):  # prepare
        """Type a letter at a position, counted from 0."""
        after = self.visible()[position - 1].id if position > 0 else None
        new_id = (self.clock + 1, self.me)
        self.apply(Insert(new_id, letter, after, self.right_of(after)))

    def delete(self, position):  # prepare
        """Delete the letter at a position."""
        target = self.visible()[position].id
        new_id = (self.clock + 1, self.me)
        self.apply(Delete(new_id, target))

    def apply(self, operation):  # effect
        """Apply an insert or a delete."""
        self.clock = max(self.clock, operation.id[0])
        if isinstance(operation, Insert):
            self.letters.insert(self.place(operation), operation)
        else:
            self.deletes.add(operation)

    def merge(self, source):  # stands for the network
        """Apply the operations that only the source has."""
        missing = {*source.letters, *source.deletes} - {*self.letters, *self.deletes}
        for operation in sorted(missing):  # by id, which is a causal order
            self.apply(operation)

    def right_of(self, id):
        """Return the index just after the letter with this id, or 0 for None."""
        ids = [None] + [letter.id for letter in self.letters]
        return ids.index(id)

    def visible(self):
        """Return the inserts whose letters are not deleted."""
        deleted = {delete.target for delete in self.deletes}
        return [letter for letter in self.letters if letter.id not in deleted]

    def view(self):
        """Return the text."""
        return "".join([letter.letter for letter in self.visible()])


# The index is that in the sender's list. A concurrent insert further left makes it point to another place.
class TextBroken(Text):
    def place(self, new):
        return new.sender_index


# A letter follows its neighbour, but concurrent inserts after one neighbour are ordered by their arrival.
class TextAttempt(Text):
    def place(self, new):
        return self.right_of(new.after)


# A letter also skips those with higher ids, so all replicas order concurrent inserts in the same way.
class TextFixed(Text):
    def place(self, new):
        index = self.right_of(new.after)
        for other in self.letters[index:]:
            if other.id < new.id:
                break
            index += 1
        return index

"""Undo and redo."""

from typing import Any

MOST = 500  # at most so many states are kept


class History(list):
    """A list of states for undo and redo. A change after an undo deletes nothing: further undos reach every state."""

    at = -1  # the place of the current state

    def add(self, state: Any) -> None:
        """Add a state, unless it equals the current one."""
        if self and self[self.at] == state:
            return
        if self.at < len(self) - 1:  # after an undo, the next undo comes back to the current state
            self.append(self[self.at])
        self.append(state)
        del self[:-MOST]
        self.at = len(self) - 1

    def go(self, by: int) -> Any:
        """Move `by` states forward, or back if it is negative, and return the state there. Stops at either end."""
        self.at = min(max(self.at + by, 0), len(self) - 1)
        return self[self.at]

"""Limit the memory of the process that marks a submission. Only Linux has a reliable limit."""

import os
import sys
from contextlib import suppress

MEMORY = 2 << 30  # bytes

if sys.platform == "linux":
    import resource


class MemoryLimit:
    """The limit for this process. Create it before the process enters the sandbox, which hides /proc."""

    def __init__(self) -> None:
        if sys.platform == "linux":
            self._sizes = os.open("/proc/self/statm", os.O_RDONLY)
        self.allow(MEMORY)

    def allow(self, more: int) -> None:
        """Let the process take so many more bytes than it has now, but no more than MEMORY in all."""
        if sys.platform == "linux":
            pages, *_ = os.pread(self._sizes, 100, 0).split()
            size = int(pages) * resource.getpagesize() + more
            with suppress(ValueError):  # the limit is lower already
                resource.setrlimit(resource.RLIMIT_AS, (min(size, MEMORY), MEMORY))

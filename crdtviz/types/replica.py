"""The contract of a replica."""

from __future__ import annotations

World = dict  # name of a replica, or (name, number) of a delta -> the object

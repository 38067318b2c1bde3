"""Keep notices about the machine out of the outputs of a lesson."""

from typing import Any


def warm_up(kernel_client: Any) -> None:
    """Load matplotlib before the first cell, which would otherwise print that fonts are scanned or cannot be cached."""
    kernel_client.execute("__import__('matplotlib.font_manager')", silent=True)

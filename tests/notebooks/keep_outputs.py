"""A plugin that puts the new outputs of each cell into nbval's report, so that other tests need not run it again."""

import json
from collections.abc import Generator
from typing import Any

import pytest


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call(item: Any) -> Generator[None]:
    try:
        return (yield)
    finally:
        item.user_properties.append(("outputs", json.dumps(getattr(item, "test_outputs", []))))

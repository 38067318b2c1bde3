"""The commands that search use the same clock and the same small search as the tests of the search."""

from tests.search.conftest import few_runs, short_hunts, small_search, steady_clock  # noqa: F401

"""The listings and exercises of the lessons, with their verdicts and hints.

`workshop` tests the rule or class of a learner, and `exercise` checks all other answers. Both make a `report`.
hints.toml has the hints of a workshop, and `exercise` has its own.
"""

"""Published test cases and public bug reports as package data, and the answers of a version to the cases.

A *record* holds the boundary cases (fixtures) of one family in five variants, each with the expected answer and the
answer of each published version. The records come from the Failure Map, and are licensed under CC0-1.0. They describe
small teaching models, not a production library.
"""

"""Former import paths and names, which keep working for programs and lessons written for earlier releases.

`table` lists them, and `importer` serves them. The other files have the few that need more than a new name, among them
base classes with the former members of `Family`, `Trace` and `Playground`. Nothing else in the package imports from a
former path, so you can skip this folder unless you move or rename something.
"""

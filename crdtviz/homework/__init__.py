"""Points and feedback for the classes that students hand in.

`score` scores one class, for `crdtviz check`. `marking` marks a whole download, for `crdtviz marks`: it finds the work
of each student, runs `submission` on it in a `sandbox` to test the `requirements`, and writes the tables and the pages.
"""

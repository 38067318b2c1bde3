"""Points and feedback for students' classes.

`score` scores one class, for `crdtviz check`. `marking` marks a whole class of students, for `crdtviz marks`:

1. `downloads` works out who handed in what, by the names that `systems` knows.
2. `files` copies the files of a student, `archives` unpacks them, and `programs` finds the one to mark.
3. `process` runs `submission` on it, with the tests of `exam` and the limits of `guard`. `cells` reads a notebook.
4. `feedback` writes the pages, and `results` the tables.
"""

"""Points and feedback for students' classes.

`score` scores one class, for `crdtviz check`. `marking` marks a whole class of students, for `crdtviz marks`:

1. `downloads` works out who handed in what, by the names that `systems` knows.
2. `files` copies the files of a student, `archives` unpacks them, and `programs` ranks those that may be the work.
3. `process` runs `submission` on a file, in the `sandbox`, with the tests of `exam` and the limits of `guard`. `cells`
   reads a notebook, and `classes` chooses the class in it.
4. `choices` compares the results of a student's files and classes, and `namesakes` the rows that may be one student's.
5. `feedback` writes the pages, and `results` the tables.
"""

"""Points and feedback for students' classes.

`score` scores one class, for `crdtviz check`. `marking` marks a whole folder, for `crdtviz marks`: it runs `submission`
in a process for each student, with the tests of `exam` and the limits of `guard`; `feedback` writes the pages.
"""

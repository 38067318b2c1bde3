"""Marks for solved exercises: a ✓ in the line "To do" at the top of a lesson.

The mark is part of the result of the exercise, so it stays as long as the notebook contains this result: also after it
was saved and opened again, and without a kernel.
"""

from markupsafe import Markup

EXERCISES = {  # -> how the heading of its part in a lesson begins
    "converge": "Try-it",
    "vectors": "Watch-the-vectors",
    "numbers": "What-did-the-writer-see?",
    "rule": "Your-turn",
    "game": "Break-it",
    "counter": "Build-a-counter",
    "operations": "Count-with-operations",
    "repeats": "Survive-repeats",
    "or_set": "Write-a-set",
    "mv_register": "Write-a-register",
}
# Lessons that were saved with 0.16 or earlier have links without `heading=`.
MARK = Markup(
    "<style>:is(.jp-Notebook,main):has(.crdtviz-solved-{name}) "
    "a:is([href*='#heading={heading}'],[href*='#{heading}']):not([class*=nchor])::after"
    "{{content:' ✓';color:#12a150;font-weight:700}}</style><i class=crdtviz-solved-{name} hidden></i>"
)
done: set[str] = set()  # in this kernel, which means in this lesson: who goes on trying keeps the mark


def solved(exercise: str, now: bool = True) -> Markup:
    """Return the mark for one of the EXERCISES if it is solved `now` or was before, or else ""."""
    if now and exercise in EXERCISES:  # an exercise on a user's own data type is not in any lesson
        done.add(exercise)
    if exercise not in done:
        return Markup("")
    return MARK.format(name=exercise, heading=EXERCISES[exercise])

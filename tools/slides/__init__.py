"""Slides and notes. classes.toml says what each slide shows, `parts` finds it in a lesson, and `build` writes it."""

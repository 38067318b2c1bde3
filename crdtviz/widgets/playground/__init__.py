"""The playground, in which users build or paste a schedule. `playground` is the widget, and `form` arranges it."""

"""Ways to publish the lessons: Binder, the web site, slides and worksheets."""

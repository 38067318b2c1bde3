"""Ways to publish the lessons: Binder, the web site, slides and worksheets. README.md lists the folders."""

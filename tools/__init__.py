"""What `make` runs to install packages, and to build the web site, slides and worksheets from the lessons."""

"""Worksheets and their answers: `build` writes them as pages, and `pdfs` prints these."""

"""What the site, the slides and the worksheets share: reading a lesson, links, and the style of pages."""

from pathlib import Path

PAGE_STYLE = Path(__file__).with_name("page.css")

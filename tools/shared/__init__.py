"""What the site, the slides and the worksheets share: finding and reading lessons, links, and the style of pages."""

from pathlib import Path

PAGE_STYLE = Path(__file__).with_name("page.css")

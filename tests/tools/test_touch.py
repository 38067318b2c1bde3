"""The web site rewords the sentences of the lessons that assume a keyboard, or a file to save."""

import pytest

from tests import says
from tests.notebooks.execute import CORE
from tests.notebooks.lessons import prose
from tools.site.handouts import for_touch


@pytest.mark.parametrize("path", CORE, ids=lambda path: path.stem)
def test_no_lesson_of_the_site_asks_for_what_a_phone_cannot_do_there(path):
    text = for_touch(prose(path)).lower()
    impossible = "ctrl", "click into", "save the notebook", "download the", "copy the cell"
    assert [words for words in impossible if words in text] == []


def test_the_site_says_where_work_is_kept_and_how_to_protect_it_from_safari():
    text = for_touch("To keep your work, save the notebook (*Ctrl+S*). On Binder, download it.")
    assert says(text, "browser … Safari … Download")
    assert "Ctrl" not in text and "Binder" not in text

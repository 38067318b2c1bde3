"""Git on Windows turns LF into CRLF unless it is told not to, and so do some editors."""

import pytest

from crdtviz.pictures.player.pages import environment
from tests import REPOSITORY
from tests.project.repository import committed, files, git


@pytest.mark.slow
@pytest.mark.everyday
def test_a_clone_on_windows_has_the_same_bytes(tmp_path):
    git(tmp_path, "clone", "--config", "core.autocrlf=true", committed(tmp_path / "origin"), "clone")
    changed = [name for name in files() if (tmp_path / "clone" / name).read_bytes() != (REPOSITORY / name).read_bytes()]
    assert changed == []


def test_a_template_with_crlf_gives_the_same_page():
    # Jinja2 3.1.2 passes the line endings of a file on, as from_string does.
    source = "<p>\\\n  <b>milk</b>\n</p>"
    with_lf, with_crlf = (environment().from_string(text).render() for text in (source, source.replace("\n", "\r\n")))
    assert with_crlf == with_lf

"""Git on Windows turns LF into CRLF unless it is told not to, and so do some editors."""

import pytest

from crdtviz.pictures.player.pages import environment
from tests import REPOSITORY
from tests.project.repository import committed, files, git


@pytest.mark.everyday
def test_a_clone_on_windows_has_the_same_bytes(tmp_path):
    git(tmp_path, "clone", "--config", "core.autocrlf=true", committed(tmp_path / "origin"), "clone")
    changed = [name for name in files() if (tmp_path / "clone" / name).read_bytes() != (REPOSITORY / name).read_bytes()]
    assert changed == []


def test_a_template_with_crlf_gives_the_same_page(tmp_path):
    source = "<p>\\\n  <b>milk</b>\n</p>"
    (tmp_path / "lf.html").write_text(source, newline="\n")
    (tmp_path / "crlf.html").write_text(source, newline="\r\n")
    templates = environment(tmp_path)
    assert templates.get_template("crlf.html").render() == templates.get_template("lf.html").render()

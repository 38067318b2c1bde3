"""The links that open the lessons follow from the address of a clone's remote."""

import shutil
import subprocess
import sys
from urllib.parse import parse_qs, urlsplit

import pytest

from tests import REPOSITORY
from tools.shared.links import on_pages, remote


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("origin", "address", "where"),
    [
        ("git@github.com:ann/crdtviz.git", "https://github.com/ann/crdtviz", "gh/ann/crdtviz"),
        ("https://token@github.com/ann/crdtviz", "https://github.com/ann/crdtviz", "gh/ann/crdtviz"),
        ("https://gitlab.com/uni/spring/viz.git", "https://gitlab.com/uni/spring/viz", "gl/uni%2Fspring%2Fviz"),
        ("ssh://git@uni.edu:2222/ann/viz.git", "https://uni.edu/ann/viz", "git/https%3A%2F%2Funi.edu%2Fann%2Fviz"),
        ("/home/ann/crdtviz", "", ""),
        ("../crdtviz.git", "", ""),
        ("file:///srv/crdtviz.git", "", ""),
    ],
)  # fmt: skip
def test_links_follow_the_remote(tmp_path, origin, address, where):
    (tmp_path / "notebooks").mkdir()
    (tmp_path / "notebooks" / "00_start_here.ipynb").touch()
    shutil.copytree(REPOSITORY / "tools", tmp_path / "tools")
    shutil.copytree(REPOSITORY / "crdtviz/cli", tmp_path / "crdtviz/cli")
    for command in (["init", "-q"], ["remote", "add", "origin", origin]):
        subprocess.run(["git", "-C", tmp_path, *command], check=True)
    links = [sys.executable, "-m", "tools.shared.links", "https://hub.uni.edu/"]
    done = subprocess.run(links, cwd=tmp_path, capture_output=True, text=True)
    if not address:
        assert "git remote set-url origin" in done.stderr and len(done.stderr.splitlines()) == 1 == done.returncode
        return
    opens = "HEAD?urlpath=lab%2Ftree%2Fnotebooks%2F00_start_here.ipynb"
    assert done.stdout.count(f"https://mybinder.org/v2/{where}/{opens}") == 2  # the link, and the badge's
    (pulls,) = [line for line in done.stdout.splitlines() if line.startswith("https://hub.uni.edu/hub/")]
    asked = parse_qs(urlsplit(pulls).query)
    assert asked["repo"] == [address]
    assert asked["urlpath"] == [f"lab/tree/{address.split('/')[-1]}/notebooks/00_start_here.ipynb"]


def test_a_copy_without_git_has_no_public_address(monkeypatch):
    monkeypatch.setenv("PATH", "")
    assert remote() == ""


@pytest.mark.parametrize(
    ("address", "site"),
    [
        ("https://github.com/Ann/crdtviz", "https://ann.github.io/crdtviz/"),
        ("https://github.com/ann/ann.github.io", "https://ann.github.io/"),
        ("https://gitlab.com/uni/spring/viz", "https://uni.gitlab.io/spring/viz/"),
        ("https://uni.edu/ann/viz", ""),
    ],
)
def test_links_lead_to_the_published_site(address, site):
    assert on_pages(address) == site

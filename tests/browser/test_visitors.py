"""`Visitor.tap` hits an element that has just moved, but not one that is covered."""

import pytest

from tests.browser.visitors import Visitor

pytestmark = [
    pytest.mark.slow,
    pytest.mark.parametrize("window", ["chromium", "firefox", "webkit"], indirect=True),
]

BUTTONS = """(() => {
  window.clicked = [];
  document.body.innerHTML = "<button>Reset</button><button>Run</button>";
  for (const button of document.querySelectorAll("button")) {
    button.style = "display: block; width: 100px; height: 40px";
    button.onclick = () => clicked.push(button.innerText);
  }
  return true;
})()"""


@pytest.fixture
def visitor(window):
    window.goto("about:blank")
    assert window.run(BUTTONS)
    return Visitor(window)


def test_a_tap_hits_its_button_although_the_page_moves_just_before(visitor, window, monkeypatch):
    tap_at = window.tap_at

    def move_and_tap(x, y):
        window.run("document.body.style.paddingTop = '40px'")
        tap_at(x, y)

    monkeypatch.setattr(window, "tap_at", move_and_tap)
    visitor.tap("Run")
    assert visitor.wait("clicked.join()") == "Run"


def test_taps_in_quick_succession_are_no_double_tap(visitor, window):
    window.run("void (document.body.lastChild.onclick = event => clicked.push(event.detail))")
    for _ in range(3):
        visitor.tap("Run")
    visitor.wait("clicked.length == 3", seconds=30)
    assert window.run("clicked") == [1, 1, 1]


def test_a_tap_does_not_reach_a_button_that_is_covered(visitor, window):
    window.run("document.querySelector('button').style.cssText += 'position: relative; top: 40px'")
    visitor.tap("Run")
    assert visitor.wait("clicked.join()") == "Reset"

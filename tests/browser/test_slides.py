"""The slides as a teacher uses them: a file, a projector, and a clicker."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser import screens
from tests.tools import run_tool
from tools.slides.build import plan

CLASSES = plan()
LEGIBLE = 1 / 29  # of the screen's height: the smallest text that is to be read

# Parts of the current slide that are cut off
CUT = """() => [...document.querySelectorAll(".now :is(header, .view, .play)")]
  .filter(part => part.scrollHeight > part.clientHeight || part.scrollWidth > part.clientWidth)
  .map(part => part.innerText)"""
# The smallest text of the current slide, in pixels of the screen
SMALLEST = """() => Math.min(...[...document.querySelectorAll(
    ".now :is(.text :is(p, li, td, pre), .question, .answers span, .why, .what, .told, .is)")]
  .filter(part => part.checkVisibility({visibilityProperty: true}) && part.innerText.trim())
  .map(part => parseFloat(getComputedStyle(part).fontSize) * part.currentCSSZoom)) * innerHeight / 720"""
# All that is checked after each press
STATE = f"""() => {{
  const all = selector => [...document.querySelectorAll(selector)];
  const seen = part => part.checkVisibility({{visibilityProperty: true}}) && part.getBoundingClientRect().height > 0;
  return {{
    visible: all("main > section").flatMap((slide, number) => seen(slide) ? [number] : []),
    current: all("section.now").length,
    cut: ({CUT})(),
    smallest: ({SMALLEST})(),
    height: document.documentElement.scrollHeight,
    headline: all("section.now h2").some(seen),
    stepping: all("section.now.plays").length > 0,
    question: all("section.now :is(.question, .watch)").some(seen),
    vote: all(".now .vote").length > 0,
    answer: all(".now .why").some(seen),
    outcome: all(".now :is(.told, .step:last-child .is)").some(seen),
  }};
}}"""
# The state before each press, up to the last slide. One call does it all: drawing each state would take much longer.
EACH_PRESS = f"""() => {{
  const state = {STATE}, found = [state()];
  while (!document.querySelector("main > section:last-of-type.now") && found.length < 2000) {{
    document.activeElement.dispatchEvent(new KeyboardEvent("keydown", {{key: "PageDown", bubbles: true}}));
    found.push(state());
  }}
  return found;
}}"""

# Types votes into every slide: the first answer gets a number, and each other answer gets another one.
VOTE = """([first, other]) => {
  for (const field of document.querySelectorAll(".answers input")) {
    field.value = field.parentNode.matches(":first-child") ? first : other;
    field.dispatchEvent(new Event("input", {bubbles: true}));
  }
}"""


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    made = tmp_path_factory.mktemp("slides")
    run_tool("tools.slides.build", made, "https://example.edu/~course/crdts/")
    return made


@pytest.fixture
def projector(chromium):
    with chromium.new_context(viewport={"width": 1366, "height": 768}, reduced_motion="reduce") as profile:
        yield profile.new_page()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "width", "height"),
    [*((name, 1366, 768) for name in CLASSES), ("class-1", 1920, 1080)],  # a larger screen only scales a slide
)
def test_a_clicker_leads_through_a_class(projector, folder, name, width, height):
    projector.set_viewport_size({"width": width, "height": height})
    asked = []
    projector.on("request", lambda request: asked.append(request.url))
    projector.goto((folder / f"{name}.html").as_uri())
    count, states = projector.locator("main > section").count(), iter(projector.evaluate(EACH_PRESS))
    now = next(states)
    votes = answers = 0
    for number in range(count):
        assert now["visible"] == [number]
        covered = now["vote"]
        votes += covered
        while now["visible"] == [number]:
            assert now["current"] == 1 and now["cut"] == [], number + 1
            assert now["smallest"] >= LEGIBLE * height and now["height"] <= height, number + 1
            assert now["headline"] and (now["question"] or not now["stepping"]), number + 1
            if covered and now["answer"]:
                answers, covered = answers + 1, False
            assert not (covered and now["outcome"]), number + 1
            if number == count - 1:
                break
            now = next(states)
        assert not covered, f"slide {number + 1} never shows its answer"
    assert votes == answers == sum("vote" in entry for entry in CLASSES[name]["slides"]) > 0
    assert {url.partition("#")[0] for url in asked} == {(folder / f"{name}.html").as_uri()}


@pytest.mark.slow
@pytest.mark.parametrize("name", CLASSES)
@pytest.mark.parametrize("votes", [("120", "0"), ("7", "7")], ids=["unanimous", "even"])
def test_votes_push_nothing_off_a_slide(projector, folder, name, votes):
    projector.goto((folder / f"{name}.html").as_uri())
    projector.wait_for_function("fitted.size == slides.length")
    projector.evaluate(VOTE, votes)
    assert all(projector.locator(".share").all_text_contents())
    assert [state["cut"] for state in projector.evaluate(EACH_PRESS) if state["cut"]] == []


@pytest.mark.everyday
def test_a_comparison_has_the_large_views_of_full_screen(projector, folder):
    projector.goto((folder / "class-2.html").as_uri())
    name = projector.locator("section.versions").first.get_attribute("data-name")
    projector.goto(f"{(folder / 'class-2.html').as_uri()}#{name}")
    expect(projector.locator(".versions.now")).to_be_visible()
    projector.keyboard.press("Space")
    for view in screens.VIEWS:
        screens.choose(projector, view)
        projector.keyboard.press("Space")
        assert projector.evaluate(CUT) == []
    expect(projector.locator(".now [name=step]").nth(4)).to_be_checked()
    assert min(screens.whole(projector)["graphs"]) >= screens.LEGIBLE


@pytest.mark.everyday
def test_one_press_is_one_step_wherever_somebody_clicked(projector, folder):
    page, address = projector, (folder / "class-1.html").as_uri()
    page.goto(f"{address}#who-sees-milk")
    now, fields = page.locator("section.now"), page.locator(".now .answers input")
    page.locator(".now .answers label").first.click()
    page.keyboard.type("1x2")
    fields.nth(1).fill("4")
    assert fields.first.input_value() == "12"
    assert page.locator(".now .share").all_inner_texts() == ["75%", "25%", "0%"]
    keys = ["PageDown", "ArrowRight", " ", "Enter"]
    for k, key in enumerate(keys, 1):
        assert not page.locator(".now .why").is_visible()
        page.keyboard.press(key)
        assert page.locator(".now [name=step]").nth(k).is_checked()
        assert page.evaluate(CUT) == [], "the numbers take room from the player"
        page.locator(".now .play").click(position={"x": 5, "y": 5})
    page.keyboard.press("ArrowDown")
    assert page.locator(".now .why").is_visible() and page.locator(".now [name=step]:checked").count() == 1
    page.keyboard.press("PageUp")
    assert page.locator(".now [name=step]").nth(3).is_checked()
    page.keyboard.press("ArrowDown")
    page.keyboard.press("ArrowDown")
    assert page.locator("section[data-name=who-sees-milk] + section").is_visible()
    page.keyboard.press("ArrowLeft")
    assert now.get_attribute("data-name") == "who-sees-milk"
    page.reload()
    assert now.get_attribute("data-name") == "who-sees-milk" and not page.locator(".now .why").is_visible()
    page.keyboard.press("End")
    last = page.locator("main > section").count()
    assert page.url.endswith(f"#{last}")
    page.goto(f"{address}#12")
    assert page.locator("main > section").nth(11).is_visible()


@pytest.mark.everyday
def test_typing_the_votes_does_not_move_on(projector, folder):
    projector.goto(f"{(folder / 'class-1.html').as_uri()}#who-sees-milk")
    now, keyboard = projector.locator("section.now"), projector.keyboard
    fields, before = now.locator(".answers input"), now.get_attribute("class")
    fields.first.click()
    for key in "ArrowUp 9 Enter 4 ArrowUp 2 ArrowLeft 1 ArrowRight Space ArrowDown ArrowDown ArrowDown 3 Enter".split():
        keyboard.press(key)
        assert projector.url.endswith("#who-sees-milk") and now.get_attribute("class") == before, key
    assert [field.input_value() for field in fields.all()] == ["12", "4", "3"]
    keyboard.press("ArrowDown")
    expect(now.locator("[name=step]").nth(1)).to_be_checked()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "picture", "choices"),
    [
        ("class-1", ".designs", ["replace", "keep the longer", "keep duplicates", "forget removes", "combine"]),
        ("class-2", ".deltas", ["A2", "A4", "A1", "A3"]),
    ],
)
def test_a_picture_can_be_clicked_and_the_clicker_still_leads_on(projector, folder, name, picture, choices):
    projector.goto((folder / f"{name}.html").as_uri())
    number = int(projector.locator(f"main > section:has({picture})").first.get_attribute("data-name"))
    projector.goto(f"{projector.url.partition('#')[0]}#{number}")
    expect(projector.locator("section.now")).to_have_attribute("data-name", str(number))
    projector.keyboard.press("PageDown")
    shown = projector.locator("section.now .play")
    for choice in choices:
        before = shown.inner_text()
        shown.locator("label", has_text=choice).filter(visible=True).last.click()
        assert shown.inner_text() != before and projector.evaluate(CUT) == []
    projector.keyboard.press("PageDown")
    assert projector.locator("main > section").nth(number).is_visible()


@pytest.mark.slow
@pytest.mark.parametrize("name", CLASSES)
def test_paper_has_one_slide_a_sheet_and_the_answers_after_the_questions(projector, folder, name):
    projector.goto((folder / f"{name}.html").as_uri())
    sheets = re.findall(rb"/Type /Page\b", projector.pdf(prefer_css_page_size=True))
    players = projector.locator("main .play").count()
    quick = projector.locator("main .vote").count() - projector.locator("main section:has(.vote) .play").count()
    votes = projector.locator("main section:has(.vote) .play").count()
    assert len(sheets) == projector.locator("main > section").count() + players + votes + quick


@pytest.mark.slow
@pytest.mark.parametrize("name", CLASSES)
def test_the_notes_can_be_read_on_a_phone_and_lead_to_the_slides(projector, folder, name):
    projector.set_viewport_size({"width": 390, "height": 800})
    projector.goto((folder / f"{name}-notes.html").as_uri())
    assert projector.evaluate("document.documentElement.scrollWidth") <= 390
    link = projector.locator("section:has(dl) h2 a").first  # of a vote
    target = link.get_attribute("href").partition("#")[2]
    with projector.expect_popup() as slides:  # the notes stay open
        link.click()
    expect(slides.value.locator("section.now")).to_have_attribute("data-name", target)

"""Measure a player that fills a screen. Sizes are in pixels of that screen."""

VIEWS = ("Phones", "Code", "Merge graph")
SCREENS = [(1366, 768), (911, 512), (1920, 1080)]  # the second is the first at a zoom of 150 %
LEGIBLE = 17.5  # on a screen of 1366 by 768 pixels

MEASURE = """() => {
  const area = document.fullscreenElement ?? document.documentElement;
  const seen = part => part.checkVisibility({visibilityProperty: true});
  const all = selector => [...area.querySelectorAll(selector)].filter(seen);
  const box = part => part.getBoundingClientRect();
  const fontSize = part => parseFloat(getComputedStyle(part).fontSize) * part.currentCSSZoom;
  const overflows = part => part.scrollWidth > part.clientWidth + 1 || part.scrollHeight > part.clientHeight + 1;
  const bottom = all(".crdtviz-controls").map(box)[0]?.top ?? innerHeight;
  return {
    graphs: all(".plot svg").map(svg => 12 * box(svg).width / svg.viewBox.baseVal.width),
    code: all(".listing, .calls").map(fontSize),
    text: all(".what, .caption, .told").map(fontSize),
    places: all(".name, .what, .version, .plot svg, .listing, .caption").flatMap(part => [box(part).x, box(part).y]),
    wrapped: all(".listing span").some(line => box(line).height > 2 * fontSize(line)),
    cut: [area, ...all(".plot, .listing")].some(overflows) || all(".run").some(run => box(run).bottom > bottom),
  };
}"""


def choose(page, view):
    page.get_by_role("radio", name=view, exact=True).locator("visible=true").check()


def whole(page):
    """Check that nothing is cut off and no line of code is broken, and return the measurements."""
    found = page.evaluate(MEASURE)
    assert not found["cut"] and not found["wrapped"]
    return found


def smallest(found):
    return min(found["graphs"] + found["code"] + found["text"])

"""Scripts that measure pictures and verdicts in a page."""

# For each graph, the number of the box that is nearest to each token.
PLACES = """all => all.map(svg => {
  const boxes = [...svg.querySelectorAll('.state')].map(box => box.getBoundingClientRect());
  return Object.fromEntries([...svg.querySelectorAll('.replica')].map(token => {
    const {left, right, top, bottom} = token.getBoundingClientRect();
    const gaps = boxes.map(box => Math.hypot(
      Math.max(box.left - right, left - box.right, 0), Math.max(box.top - bottom, top - box.bottom, 0)
    ));
    return [token.querySelector('text').textContent.split(' ')[0], gaps.indexOf(Math.min(...gaps))];
  }));
})"""
# The size on the screen of the smallest text that can be seen.
SMALLEST = """player => Math.min(...[...player.querySelectorAll('*')]
  .filter(part => [...part.childNodes].some(node => node.nodeType == Node.TEXT_NODE && node.data.trim()))
  .filter(part => part.checkVisibility({visibilityProperty: true}))
  .map(part => parseFloat(getComputedStyle(part).fontSize) * (part.getScreenCTM?.().d ?? 1))
)"""
MOST = 620  # pixels; JupyterLab leaves 647 of a screen of 768
HEIGHT = """output => {
  const hint = [...output.querySelectorAll("summary")].find(fold => fold.textContent.startsWith("Hint"));
  const last = hint ?? output.querySelector(".stage");
  return last.getBoundingClientRect().bottom - output.querySelector(".crdtviz-verdict").getBoundingClientRect().top;
}"""
# Whether a heading is at the top of its notebook's window. JupyterLab leaves a margin above it.
IS_AT_TOP = """heading => {
  const frame = heading.closest('.jp-WindowedPanel-outer');
  const above = heading.getBoundingClientRect().top - frame.getBoundingClientRect().top;
  return above >= 0 && above <= 45;
}"""
# Search for a word and scroll to it once, as a browser's search field does.
FIND = """(() => {
  const isFound = window.find('%s', true, false, true);
  if (isFound) getSelection().anchorNode.parentElement.scrollIntoView({block: 'center'});
  return isFound;
})()"""
# Whether the word that was found is in view
IS_FOUND_IN_VIEW = """(() => {
  const {x, y, width, height} = getSelection().getRangeAt(0).getBoundingClientRect();
  return getSelection().anchorNode.parentElement.contains(document.elementFromPoint(x + width / 2, y + height / 2));
})()"""
# Wait until an element has stayed in its place for ten frames.
WAIT_UNTIL_AT_REST = """async element => {
  for (let frames = 0; frames < 10; frames++) {
    const before = element.getBoundingClientRect().top;
    await new Promise(requestAnimationFrame);
    if (element.getBoundingClientRect().top != before) frames = 0;
  }
}"""
# Whether there are stored figures, and each has most of its usual width and can be scrolled to its right edge.
FIGURES_CAN_BE_READ = """(figures => figures.length > 0 && figures.every(figure => {
  figure.scrollIntoView({inline: 'end'});
  const {width, right} = figure.getBoundingClientRect();
  return width > 0.75 * figure.getAttribute('width') && right <= innerWidth + 1 && scrollX === 0;
}))([...document.querySelectorAll('img[width]')])"""

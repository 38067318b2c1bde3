// Fit a player with merge graphs to a screen or a window. This needs projector.css.
/* global setZoom, enlarge */
/* exported screenScale, chosenView, clickOnBar, pressOnSwitch, project, isLegible, stopProjecting */
const SCREEN = {width: 1160, height: 652}; // the screen for which projector.css is written; others are in proportion
const TEXT = {least: 0.45, most: 1.27}; // how far the text may shrink and grow on that screen
const LARGEST_GRAPH = 2.35; // times the size in which it was drawn

const screenScale = () => Math.min(innerWidth / SCREEN.width, innerHeight / SCREEN.height);

const drawnWidth = graph => graph.querySelector("svg").viewBox.baseVal.width;

const chosenView = player => player.querySelector("[name=view]:checked")?.getAttribute("value") ?? "phones";

// A button of the bar must not keep the focus after a click, because some clickers send Space or Enter.
const clickOnBar = event => {
  const byPointer = event.detail > 0;
  if (byPointer && event.target.matches(".views *")) event.target.blur();
};

// The arrow keys step, even on the switch, because some clickers send them. There, Space and Enter change the view.
const pressOnSwitch = event => {
  if (event.target.name != "view" || ![" ", "Enter"].includes(event.key)) return;
  event.preventDefault();
  const views = [...event.target.form.elements.view];
  const next = views[views.indexOf(event.target) + 1] ?? views[0];
  next.click();
  next.focus();
};

// Scroll the graph of each step to the replica that acts. Most steps go up, so there is more room below it.
const scrollToActors = player => {
  for (const plot of player.querySelectorAll(".plot")) {
    const {y, height} = plot.querySelector("svg").viewBox.baseVal;
    const token = plot.querySelector(".acts rect");
    const position = token ? (token.y.baseVal.value - y) / height : 1;
    plot.scrollTop = position * plot.scrollHeight - plot.clientHeight / 4;
  }
};

// Make the chosen view as large as a height allows. All steps lie on top of each other, so the tallest one counts.
// The height is measured only after the style has changed, because each further layout takes time.
// A graph that is taller than the screen, and would shrink to less than `leastGraph` times its size, scrolls instead.
const project = (player, measureHeight, {scale = screenScale(), mostText = TEXT.most, leastGraph = 0} = {}) => {
  const usual = 100 * scale;
  const view = chosenView(player);
  const rules = [...player.querySelectorAll(".step:last-child .rule")];
  const listings = [...player.querySelectorAll(".step:last-child .listing")];
  const graph = player.querySelector(".plot div");

  const onScreen = pixels => (pixels * parseFloat(player.style.zoom)) / 100;
  const excess = () => onScreen(player.offsetHeight + 1) - measureHeight();
  const linesAreWhole = () => listings.every(listing => listing.scrollWidth <= listing.clientWidth);
  const stacksColumns = () => rules.length > 1 && getComputedStyle(rules[0]).getPropertyValue("--stacked");
  const isStacked = () => view == "phones" && stacksColumns();
  const fits = () => excess() <= 0 && linesAreWhole() && !isStacked();
  const timelineHasWords = () => [...player.querySelectorAll(".does span")].every(words => words.offsetParent);

  // A new value restyles all that inherits it, so the whole player gets it only if its columns need it.
  const setGraphWidth = width => {
    const parts = [...player.querySelectorAll(".plot div")];
    if (player.classList.contains("beside")) parts.push(player);
    for (const part of parts) part.style.setProperty("--graph-width", width + "px");
  };
  const resetGraphs = () => setGraphWidth(drawnWidth(graph) * LARGEST_GRAPH * scale);
  const roomForGraphs = () => {
    const room = onScreen(graph.offsetHeight - 2) - excess();
    const least = 0.45 * measureHeight(); // below that, the timeline and the text shrink instead
    return Math.max(room, least);
  };
  const shrinkGraphs = () => {
    const ratio = graph.offsetWidth / graph.offsetHeight;
    setGraphWidth(ratio * roomForGraphs());
  };
  const fitGraphs = () => {
    shrinkGraphs();
    const isNarrow = graph.offsetWidth < 0.55 * rules[0].offsetWidth;
    if (!isNarrow) return;
    player.classList.add("beside");
    resetGraphs();
    if (excess() > 0) shrinkGraphs();
  };
  const areGraphsTooSmall = () => onScreen(graph.offsetWidth) < leastGraph * scale * drawnWidth(graph);
  const areGraphsTall = () => graph.querySelector("svg").viewBox.baseVal.height * scale > innerHeight;
  const letGraphsScroll = () => {
    player.classList.toggle("beside", rules.length == 1);
    setGraphWidth(drawnWidth(graph) * scale);
    setZoom(player, usual);
    player.style.setProperty("--graph-height", roomForGraphs() + "px");
    player.classList.add("scrolls");
    if (!fits()) enlarge(player, usual, TEXT.least * usual, fits);
    scrollToActors(player);
  };
  const enlargeText = () => {
    const room = (0.98 * measureHeight()) / onScreen(player.offsetHeight);
    const most = usual * Math.min(room, mostText);
    if (most < 1.03 * usual) return; // too small a gain for another layout
    if (timelineHasWords()) enlarge(player, most, usual, () => fits() && timelineHasWords());
  };

  player.dataset.projector = view;
  player.classList.toggle("beside", view == "graph" && rules.length == 1);
  player.classList.remove("scrolls");
  player.style.setProperty("--screen-scale", scale);
  if (graph) resetGraphs();

  setZoom(player, usual);
  if (fits()) return enlargeText();
  if (view == "graph" && excess() > 0) fitGraphs();
  if (!fits()) enlarge(player, usual, TEXT.least * usual, fits);
  if (view == "graph" && leastGraph && areGraphsTall() && areGraphsTooSmall()) letGraphsScroll();
};

// Return whether the text of a fitted player has at least this share of its usual size.
// Code always counts as legible, unless it has a user's methods, which can be long.
const isLegible = (player, share) => {
  if (chosenView(player) == "code" && !player.querySelector(".methods")) return true;
  const zoom = parseFloat(player.style.zoom) / 100;
  const graph = player.querySelector(".plot div");
  const graphZoom = chosenView(player) == "graph" ? graph.offsetWidth / drawnWidth(graph) : 1;
  return zoom * graphZoom >= share;
};

// Give a player the size that it has without scripts.
const stopProjecting = player => {
  delete player.dataset.projector;
  player.removeAttribute("style");
};

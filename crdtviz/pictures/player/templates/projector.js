// A player with merge graphs on a whole screen. It shows one view at a time, so that each can be large.
// This needs screen.js and projector.css.
const SCREEN = {width: 1160, height: 652}; // the screen for which projector.css is written; others are in proportion
const TEXT = {least: 0.45, most: 1.27}; // how far the text may shrink and grow on that screen
const LARGEST_GRAPH = 2.35; // times the size in which it was drawn
const LEGENDS = {
  phones: "Each phone shows what its user sees. On the timeline, ! marks the fault, and ✗ a wrong screen.",
  code: "Bold lines differ between the versions. Below each rule are its calls, by step number. ! marks the fault.",
};

const screenScale = () => Math.min(innerWidth / SCREEN.width, innerHeight / SCREEN.height);

const drawnWidth = graph => graph.querySelector("svg").viewBox.baseVal.width;

const chosenView = player => player.querySelector("[name=view]:checked")?.getAttribute("value") ?? "phones";

// Add a button to the row of a player's switch.
const addButton = (player, name, label, action) => {
  const button = document.createElement("button");
  button.type = "button";
  button.name = name;
  button.textContent = label;
  button.dataset.lmSuppressShortcuts = "";
  button.onclick = action;
  player.querySelector(`.views [name=${name}]`)?.remove(); // in a page that the browser saved, it no longer works
  player.querySelector(".views").append(button);
  return button;
};

// Add the view "Code" and the button "Legend". Only a projector shows them.
const addViews = player => {
  const views = player.querySelector(".views [role=radiogroup]");
  if (!views) return; // the graphs were too large to draw
  if (player.querySelector(".listing") && !views.querySelector("[value=code]")) {
    const label = "<label class=code-view><input type=radio name=view value=code>Code</label>";
    views.insertAdjacentHTML("beforeend", label);
    player.classList.add("with-code");
  }
  const button = addButton(player, "legend", "Legend", () => {
    const isOpen = player.classList.toggle("with-legend");
    button.setAttribute("aria-expanded", isOpen);
    button.dispatchEvent(new Event("change", {bubbles: true})); // so that the player is fitted again
  });
  button.setAttribute("aria-expanded", false);
  views.parentElement.onclick = event => {
    const byPointer = event.detail > 0;
    if (byPointer && player.dataset.projector) event.target.blur(); // some clickers send Space or Enter
  };
};

// The arrow keys step, even on the switch, because some clickers send them. There, Space and Enter change the view.
const pressOnSwitch = event => {
  if (event.target.name != "view" || ![" ", "Enter"].includes(event.key)) return;
  event.preventDefault();
  const views = [...event.target.form.elements.view].filter(view => view.offsetWidth);
  const next = views[views.indexOf(event.target) + 1] ?? views[0];
  next.click();
  next.focus();
};

// Make the chosen view as large as a height allows. All steps lie on top of each other, so the tallest one counts.
// The height is measured only after the style has changed, because each further layout takes time.
const project = (player, measureHeight, scale = screenScale()) => {
  const usual = 100 * scale;
  const view = chosenView(player);
  const rules = [...player.querySelectorAll(".step:last-child .rule")];
  const listings = [...player.querySelectorAll(".step:last-child .listing")];
  const graph = player.querySelector(".plot div");

  const onScreen = pixels => (pixels * parseFloat(player.style.zoom)) / 100;
  const excess = () => onScreen(player.offsetHeight + 1) - measureHeight();
  const linesAreWhole = () => listings.every(listing => listing.scrollWidth <= listing.clientWidth);
  const isStacked = () => view == "phones" && rules.some(rule => rule.offsetTop != rules[0].offsetTop);
  const fits = () => excess() <= 0 && linesAreWhole() && !isStacked();
  const timelineHasWords = () => player.querySelector(".does span")?.offsetParent !== null;

  const setGraphWidth = width => player.style.setProperty("--graph-width", width + "px");
  const resetGraphs = () => setGraphWidth(drawnWidth(graph) * LARGEST_GRAPH * scale);
  const shrinkGraphs = () => {
    const room = onScreen(graph.offsetHeight - 2) - excess();
    const ratio = graph.offsetWidth / graph.offsetHeight;
    const least = 0.45 * measureHeight(); // below that, the timeline and the text shrink instead
    setGraphWidth(ratio * Math.max(room, least));
  };
  const fitGraphs = () => {
    shrinkGraphs();
    const isNarrow = graph.offsetWidth < 0.55 * rules[0].offsetWidth;
    if (!isNarrow) return;
    player.classList.add("beside");
    resetGraphs();
    if (excess() > 0) shrinkGraphs();
  };
  const enlargeText = () => {
    const room = (0.98 * measureHeight()) / onScreen(player.offsetHeight);
    const most = usual * Math.min(room, TEXT.most);
    if (timelineHasWords()) enlarge(player, most, usual, () => fits() && timelineHasWords());
  };

  player.dataset.projector = view;
  player.classList.toggle("beside", view == "graph" && rules.length == 1);
  player.querySelector(".views").dataset.legend = LEGENDS[view] ?? "";
  player.style.setProperty("--screen-scale", scale);
  // In the view "Code", each version has the same share of the height in all steps: for its lines and two calls.
  const shares = listings.map(listing => `${listing.children.length + 2}fr`);
  player.style.setProperty("--code-rows", shares.join(" "));
  if (graph) resetGraphs();

  setZoom(player, usual);
  if (fits()) return enlargeText();
  if (view == "graph" && excess() > 0) fitGraphs();
  if (!fits()) enlarge(player, usual, TEXT.least * usual, fits);
};

// Return to the layout of a notebook, where the code is above the graphs.
const stopProjecting = player => {
  if (chosenView(player) == "code") player.querySelector("[value=graph]").click();
  delete player.dataset.projector;
  player.removeAttribute("style");
};

// The cells: a ▶ for each, and links that lead to the right place.
import { REPLACED } from "./address.js";
import { HERE, app, bar, cellOf, context, notebook, open, pause, session, until } from "./lesson.js";

const buttons = new Map(); // by cell

// Whether a cell needs its button even if its code is folded. A walkthrough has no "What if" after a stopped run, and
// a picture from a file is only text.
const hasToBeRun = ({ model }) => model.sharedModel.getSource().includes("Walkthrough(") || !model.trusted;

function addButtons() {
  for (const cell of notebook.widgets) {
    if (cell.model.type != "code" || buttons.has(cell)) continue;
    const button = Object.assign(document.createElement("button"), { className: "run-cell", textContent: "▶" });
    button.title = "Run this cell (Ctrl+Enter)";
    button.setAttribute("aria-label", "Run this cell");
    button.onclick = () => run(cell);
    (cell.inputHidden && hasToBeRun(cell) ? cell.node : cell.inputArea.node).prepend(button);
    buttons.set(cell, button);
    cell.disposed.connect(() => buttons.delete(cell));
  }
}
addButtons();
context.model.cells.changed.connect(() => setTimeout(addButtons));

const asked = new Set(); // cells that run once there is a Python: JupyterLab would forget them

async function run(cell) {
  if (asked.has(cell)) return;
  asked.add(cell);
  await until(() => session.isReady && session.session?.kernel);
  asked.delete(cell);
  notebook.activeCellIndex = notebook.widgets.indexOf(cell);
  await app.commands.execute("notebook:run-cell");
  cell.outputArea.node.animate({ opacity: [0.2, 1] }, 600); // the same result again is also a result
  await pause(100);
  scrollToResult(cell);
}

// A run can take many seconds. A learner who has moved on meanwhile is not taken back.
function scrollToResult(cell) {
  const box = cell.node.getBoundingClientRect();
  if (box.bottom <= bar.offsetHeight || box.top >= innerHeight) return;
  const { top } = cell.outputArea.node.getBoundingClientRect();
  const isUnderBar = top < bar.offsetHeight - 1; // a page scrolls by whole pixels
  if (isUnderBar || top > innerHeight * 0.7) notebook.outerNode.scrollBy(0, top - innerHeight / 2);
}

// A button in a result, such as "What if", has to wait for Python too.
notebook.node.addEventListener("click", event => {
  if (!event.target.matches("[data-commandlinker-command='notebook:run-cell']")) return;
  event.stopPropagation();
  run(cellOf(event.target));
});

// How many cells run or wait. Their buttons show it.
export function running() {
  let count = 0;
  for (const [cell, button] of buttons) {
    const runs = asked.has(cell) || cell.model.executionState == "running";
    const sign = runs ? "…" : "▶";
    if (button.textContent != sign) button.textContent = sign; // WebKit drops a click if its text is replaced meanwhile
    count += runs;
  }
  return count;
}

// A link within a lesson leaves the address as it is, so that a reload returns to where the reader has got to.
notebook.node.addEventListener("click", event => {
  const anchor = event.target.closest("a[href^='#heading=']");
  if (!anchor) return;
  event.preventDefault();
  notebook.setFragment(anchor.hash);
});

// Links between lessons stay in this tab.
notebook.node.addEventListener(
  "click",
  event => {
    const anchor = event.target.closest("a");
    const lesson = anchor?.href.match(/\/(\d\d_\w+\.ipynb)/)?.[1];
    if (!lesson) return;
    event.preventDefault();
    event.stopPropagation();
    open(lesson, anchor.hash);
  },
  true,
);

// A reader comes back to where they left.
const PLACE = `place ${HERE}`;
const named = id => notebook.widgets.findIndex(cell => cell.model.id == id);
const headed = text => notebook.widgets.findIndex(cell => cell.model.sharedModel.getSource().includes(`# ${text}\n`));

async function show(place) {
  let moved = false;
  for (const by of ["pointerdown", "wheel", "keydown"]) addEventListener(by, () => (moved = true), { once: true });
  for (let times = 0; times < 20 && !moved; times++, await pause(100)) {
    notebook.widgets[place].node.scrollIntoView(); // again, while the pictures above it grow
  }
}
addEventListener("visibilitychange", () => {
  const first = notebook.widgets.find(cell => cell.node.getBoundingClientRect().bottom > bar.offsetHeight + 20);
  localStorage.setItem(PLACE, first.model.id);
});

// `#cell-12` in the address, from a lesson's page, runs this cell, and shows it with the text above.
// `#Glossary` shows the cell with that heading, but not after a reload: the reader may have moved on.
const asksFor = named(location.hash.slice(1));
const heading = location.hash ? headed(location.hash.slice(1).replaceAll("-", " ")) : -1;
const reloaded = performance.getEntriesByType("navigation")[0]?.type == "reload";
if (asksFor > 0) {
  history.replaceState(null, "", location.search); // a reload does not run it again
  show(asksFor - 1);
  run(notebook.widgets[asksFor]);
} else if (heading > 0 && !reloaded) {
  show(heading);
} else if (!REPLACED && named(localStorage.getItem(PLACE)) > 0) {
  show(named(localStorage.getItem(PLACE)));
}

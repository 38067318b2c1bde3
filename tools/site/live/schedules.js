// The steps that the learner has built in a playground, a walkthrough or a game are saved in the metadata of its cell:
// their text as "schedule", and their code and data type as "origin". A widget keeps them only as long as Python runs,
// so it gets them again after a reload or a stop, or if another tab has changed them. It uses them only if its code is
// the same: see saved_steps.py.
import { cellOf, context, notebook } from "./lesson.js";
import { saves } from "./saving.js";

const FIELDS = ".crdtviz-saved";
const seen = new WeakMap(); // by the fields of a widget: what they showed at the last look
const given = new Map(); // by `nameOf` a widget: the saved steps that it has already

const nameOf = (cell, { kernel, origin }) => JSON.stringify([kernel, cell.id, origin.code, origin.start]);

function savedIn(cell) {
  const { schedule, origin, unconfirmed } = cell.metadata;
  return schedule && origin ? JSON.stringify({ steps: schedule, origin, unconfirmed }) : "";
}

function keep(cell, shown) {
  cell.setMetadata("schedule", shown.steps);
  cell.setMetadata("origin", shown.origin);
  cell.deleteMetadata("unconfirmed");
  given.set(nameOf(cell, shown), savedIn(cell));
}

function exchangeWith(fields) {
  const [output, input] = fields.querySelectorAll("input");
  if (!output?.value || !input) return; // they are still being drawn
  const cell = cellOf(fields).model;
  const shown = JSON.parse(output.value);
  if (shown.isEdit && output.value != seen.get(fields)) keep(cell, shown);
  seen.set(fields, output.value);
  const saved = savedIn(cell);
  if (!saved || saved == given.get(nameOf(cell, shown))) return;
  given.set(nameOf(cell, shown), saved);
  input.value = saved;
  input.dispatchEvent(new Event("change", { bubbles: true }));
}

// Release 0.16.0 and earlier ones saved no origin. Their steps belong to the code that was saved with them.
function addOrigin(cell) {
  if (cell.getMetadata("schedule") && !cell.getMetadata("origin")) {
    cell.setMetadata("origin", { code: cell.sharedModel.getSource() });
  }
}

// There is no event for a change that Python makes, as it does after a tap or a choice in a menu.
function lookAtWidgets() {
  for (const cell of context.model.cells) addOrigin(cell);
  notebook.node.querySelectorAll(FIELDS).forEach(exchangeWith);
}

// Python sees a text only when it is complete.
notebook.node.addEventListener("input", ({ target }) => {
  const fields = target.matches("textarea") && target.closest(".crdtviz-panel")?.querySelector(FIELDS);
  if (!fields) return;
  const { value } = fields.querySelector("input");
  seen.set(fields, value);
  keep(cellOf(fields).model, { ...JSON.parse(value), steps: target.value });
});
setInterval(lookAtWidgets, 300);
saves.addEventListener("leaving", lookAtWidgets);

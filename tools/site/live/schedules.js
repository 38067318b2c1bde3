// A schedule that the learner has built in a playground, a walkthrough or a game is saved with the lesson. A widget keeps
// it only as long as Python runs, so it is entered again when the field first appears on a page, or another tab has
// changed it. A widget that is only tapped has a hidden field.
//
// A widget asks before it accepts new names. That question is answered for a saved schedule, unless it is "unconfirmed".
import { notebook } from "./lesson.js";
import { saves } from "./saving.js";

const FIELD = ".jp-OutputArea .widget-textarea textarea";
const EXAMPLE = ".crdtviz-example *"; // looking at an example does not replace the learner's schedule: see panel.py
const cellOf = field => notebook.widgets.find(cell => cell.node.contains(field)).model;
const entered = new Map(); // by cell: the schedule that its field has got on this page
const seen = new WeakMap(); // by field: its text when it appeared, or when it was last saved or entered
const typedInto = new WeakSet(); // the fields whose text Python has not seen yet
const unconfirmed = new WeakSet(); // the cells that this page has marked as such
const ANSWER_TIME = 1000; // milliseconds

const newNamesButtonOf = field => field.closest(".crdtviz-panel")?.querySelector(".crdtviz-new-names");

// Only a change is saved. Otherwise, two tabs that differ would overwrite each other forever.
function markIfUnconfirmed(field) {
  const isUnconfirmed = typedInto.has(field) || newNamesButtonOf(field)?.style.display == "";
  const cell = cellOf(field);
  if (isUnconfirmed == unconfirmed.has(cell)) return;
  if (isUnconfirmed) unconfirmed.add(cell);
  else unconfirmed.delete(cell);
  cell.setMetadata("unconfirmed", isUnconfirmed || undefined);
}

function keep(field) {
  const cell = cellOf(field);
  seen.set(field, field.value);
  entered.set(cell, field.value);
  cell.setMetadata("schedule", field.value);
}

function enter(field) {
  const cell = cellOf(field);
  const schedule = cell.getMetadata("schedule");
  if (!schedule || schedule == entered.get(cell)) return;
  seen.set(field, schedule);
  entered.set(cell, schedule);
  field.value = schedule;
  field.dispatchEvent(new Event("change", { bubbles: true }));
  if (!cell.getMetadata("unconfirmed")) newNamesButtonOf(field)?.click();
}

// There is no event for a change that Python makes, as it does after a tap or a choice in a menu.
function lookAtFields() {
  for (const field of notebook.node.querySelectorAll(FIELD)) {
    if (!seen.has(field)) seen.set(field, field.value);
    if (field.value != seen.get(field) && !field.matches(EXAMPLE)) keep(field);
    else enter(field);
    if (!field.matches(EXAMPLE)) markIfUnconfirmed(field);
  }
}

notebook.node.addEventListener("input", ({ target }) => {
  if (!target.matches(FIELD)) return;
  typedInto.add(target);
  markIfUnconfirmed(target);
  keep(target);
});
notebook.node.addEventListener("focusout", ({ target }) => setTimeout(() => typedInto.delete(target), ANSWER_TIME));
setInterval(lookAtFields, 300);
saves.addEventListener("leaving", lookAtFields);

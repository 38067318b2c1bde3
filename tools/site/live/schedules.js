// A schedule that was typed into a playground or a walkthrough is saved with the lesson. A widget keeps it only as
// long as Python runs, so it is entered again when the field first appears on a page, or another tab has changed it.
import { notebook } from "./lesson.js";

const FIELD = ".jp-OutputArea .widget-textarea textarea";
const cellOf = field => notebook.widgets.find(cell => cell.node.contains(field)).model;
const entered = new Map(); // by cell: the schedule that its field has got on this page

notebook.node.addEventListener("input", ({ target }) => {
  if (!target.matches(FIELD)) return;
  const cell = cellOf(target);
  entered.set(cell, target.value);
  cell.setMetadata("schedule", target.value);
});

function enterSchedules() {
  for (const field of notebook.node.querySelectorAll(FIELD)) {
    const cell = cellOf(field);
    const schedule = cell.getMetadata("schedule");
    if (!schedule || schedule == entered.get(cell)) continue;
    entered.set(cell, schedule);
    field.value = schedule;
    field.dispatchEvent(new Event("change", { bubbles: true }));
  }
}
setInterval(enterSchedules, 300);

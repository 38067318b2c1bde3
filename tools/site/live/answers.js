// The answers to a lesson's questions are still there after a reload.
import { HERE, notebook, pause } from "./lesson.js";

// all but the steps and the bar of a player, and the widgets of a walkthrough
const ANSWERS = "input:not([name=step], .views *, .crdtviz-editor *)";
const KEY = `answers ${HERE}`;

// The inputs have no names of their own: each is known by its cell, and its place there.
const inputs = () =>
  notebook.widgets.flatMap(cell =>
    [...cell.node.querySelectorAll(ANSWERS)].map((input, place) => [`${cell.model.id} ${place}`, input]),
  );

const stored = () => new Set(JSON.parse(localStorage.getItem(KEY) ?? "[]"));

// Only the inputs that have changed are stored, because another tab may have answered other questions.
function store(hasChanged) {
  const chosen = stored();
  for (const [name, input] of inputs()) {
    if (!hasChanged(input)) continue;
    if (input.checked) chosen.add(name);
    else chosen.delete(name);
  }
  localStorage.setItem(KEY, JSON.stringify([...chosen]));
}

const areAlternatives = (one, other) => one.type == "radio" && one.name == other.name && one.form == other.form;

notebook.node.addEventListener("change", ({ target }) => {
  if (target.matches(ANSWERS)) store(input => input == target || areAlternatives(input, target));
});
notebook.node.addEventListener("reset", ({ target }) => {
  setTimeout(() => store(input => input.form == target)); // the inputs are reset after this event
});

const given = stored();
for (let times = 0; given.size && times < 20; times++, await pause(100)) {
  for (const [name, input] of inputs()) if (given.delete(name)) input.checked = true; // some results appear later
}

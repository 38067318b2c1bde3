// The answers to a lesson's questions are saved in the metadata of their cells, so its copies have them too.
import { HERE, cellOf, context, notebook, pause } from "./lesson.js";
import "./saving.js";

// all but the steps and the bar of a player, the widgets of a walkthrough, and the fields for schedules.js
const ANSWERS = "input:not([name=step], .views *, .crdtviz-editor *, .crdtviz-saved *)";

// The inputs have no names of their own: each is known by its place in its cell.
const inputsOf = cell => [...cell.node.querySelectorAll(ANSWERS)];
const chosenIn = cell => new Set([cell.model.getMetadata("answers") ?? []].flat());

function keep(cell, chosen) {
  cell.model.setMetadata("answers", chosen.size ? [...chosen].sort((a, b) => a - b) : undefined);
}

// Only the inputs that have changed are stored, because another tab may have answered other questions.
function store(node, hasChanged) {
  const cell = cellOf(node);
  if (!cell) return;
  const chosen = chosenIn(cell);
  for (const [place, input] of inputsOf(cell).entries()) {
    if (!hasChanged(input)) continue;
    if (input.checked) chosen.add(place);
    else chosen.delete(place);
  }
  keep(cell, chosen);
}

const areAlternatives = (one, other) => one.type == "radio" && one.name == other.name && one.form == other.form;

notebook.node.addEventListener("change", ({ target }) => {
  if (target.matches(ANSWERS)) store(target, input => input == target || areAlternatives(input, target));
});
notebook.node.addEventListener("reset", ({ target }) => {
  setTimeout(() => store(target, input => input.form == target)); // the inputs are reset after this event
});

// Release 0.16.0 and earlier ones kept the answers in localStorage, each as the id of its cell and its place.
async function takeFormerAnswers() {
  const key = `answers ${HERE}`;
  const former = JSON.parse(localStorage.getItem(key) ?? "[]");
  for (const name of former) {
    const [id, place] = name.split(" ");
    const cell = notebook.widgets.find(cell => cell.model.id == id);
    if (cell) keep(cell, chosenIn(cell).add(Number(place)));
  }
  await context.save(); // it also takes over the last answers of a page that was closed
  localStorage.removeItem(key);
}
await takeFormerAnswers().catch(() => {}); // saving.js reports a failure

const shown = new WeakSet();
for (let times = 0; times < 20; times++, await pause(100)) {
  for (const cell of notebook.widgets) {
    for (const place of chosenIn(cell)) {
      const input = inputsOf(cell)[place]; // some results appear later
      if (!input || shown.has(input)) continue;
      shown.add(input);
      input.checked = true;
    }
  }
}

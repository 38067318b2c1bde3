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

const given = new Set(JSON.parse(localStorage.getItem(KEY) ?? "[]"));
notebook.node.addEventListener("change", event => {
  if (!event.target.matches(ANSWERS)) return;
  const chosen = inputs().filter(([_, input]) => input.checked);
  localStorage.setItem(KEY, JSON.stringify(chosen.map(([name]) => name)));
});
for (let times = 0; given.size && times < 20; times++, await pause(100)) {
  for (const [name, input] of inputs()) if (given.delete(name)) input.checked = true; // some results appear later
}

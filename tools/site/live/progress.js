// Which exercises are solved: their ✓ at the top of the lesson, and the count for the start page.
//
// The mark of an exercise is in its outputs: see solved.py. These are removed while Python starts, and lose their
// styles when they come from a file. So the site also notes the marks in the metadata of their cell.
import { LESSON, ORIGINAL } from "./address.js";
import { MARKS } from "./course.js";
import { context, notebook } from "./lesson.js";
import { saves } from "./saving.js";
import { LIVE } from "./storage.js";

const MARK = /<i class=crdtviz-solved-(\w+)/g;
const TARGET = /\]\(#(?!Broken)(?:heading=)?([^)]+)/g; // in saved lessons, a link can lead to the comparison
const solved = new Set();

const findAll = (pattern, text) => [...text.matchAll(pattern)].map(found => found[1]);

function showMark(name) {
  if (solved.has(name) || !Object.hasOwn(MARKS, name)) return;
  solved.add(name);
  notebook.node.insertAdjacentHTML("beforeend", MARKS[name].html);
}

function noteMarks(cell) {
  const noted = [cell.getMetadata("solved") ?? []].flat();
  const found = findAll(MARK, JSON.stringify(cell.outputs.toJSON()));
  const names = [...new Set([...noted, ...found])];
  if (names.length > noted.length) cell.setMetadata("solved", names);
  names.forEach(showMark);
}

const codeCells = () => [...context.model.cells].filter(cell => cell.type == "code");

// The targets of the links in the line "To do", up to the optional ones.
function requiredParts() {
  const text = [...context.model.cells].map(cell => cell.sharedModel.getSource()).join("\n");
  const line = text.match(/\*\*To do:\*\*.*/)?.[0] ?? "";
  const [required] = line.split(/optional/i);
  return findAll(TARGET, required);
}

// The start page and the lessons' pages say where there is work: see pages.js.
export function remember(progress) {
  if (LESSON != ORIGINAL) return;
  const key = `lessons of ${new URL("..", LIVE).pathname}`;
  const lessons = JSON.parse(localStorage.getItem(key) ?? "{}");
  delete lessons[LESSON]; // so that the latest lesson becomes the last entry
  localStorage.setItem(key, JSON.stringify({ ...lessons, [LESSON]: progress }));
}

export function rememberProgress() {
  const parts = requiredParts();
  const headings = [...solved].map(name => MARKS[name].heading);
  const done = parts.filter(part => headings.some(heading => part.startsWith(heading)));
  remember({ solved: done.length, of: parts.length });
}

codeCells().forEach(noteMarks);
saves.addEventListener("saved", () => {
  const before = solved.size;
  codeCells().forEach(noteMarks);
  if (solved.size > before) saves.dispatchEvent(new Event("solved"));
  rememberProgress();
});

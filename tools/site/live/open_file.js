// Open a lesson that was downloaded, from a live lesson or from the start page.
import { showReplaced } from "./address.js";
import { LESSONS } from "./course.js";
import { LIVE, whyNotStored, withFiles } from "./storage.js";

const joined = text => [text].flat().join(""); // a file can have a text as a list of lines

function withJoinedLines(output) {
  if (output.text) output.text = joined(output.text);
  for (const type of Object.keys(output.data ?? {})) {
    if (!type.endsWith("json")) output.data[type] = joined(output.data[type]);
  }
  return output;
}

// Return the cells of a notebook's text, as JupyterLite wants them, and its edition. Throws an error for other texts.
function readNotebook(text) {
  const { cells, metadata } = JSON.parse(text);
  const ids = new Set();
  for (const [place, cell] of cells.entries()) {
    if (typeof cell.id != "string" || ids.has(cell.id)) cell.id = `opened-${place}`;
    ids.add(cell.id);
    cell.source = joined(cell.source);
    cell.metadata = { ...cell.metadata };
    delete cell.metadata.trusted; // so the scripts in its outputs do not run
    if (cell.cell_type == "code") cell.outputs = cell.outputs.map(withJoinedLines);
  }
  return { cells, edition: metadata.lesson };
}

// Files get renamed, so the title comes first. The name tells it for a lesson of this site whose title has changed.
function lessonOf({ cells, edition }, fileName) {
  const names = Object.keys(LESSONS);
  const headings = cells.filter(cell => cell.cell_type == "markdown").map(cell => cell.source.split("\n")[0]);
  const byTitle = names.find(name => headings.includes(`# ${LESSONS[name].title}`));
  if (byTitle || !edition) return byTitle;
  return names.find(name => fileName.includes(name.replace(".ipynb", "")));
}

const textOf = cell => cell.outputs.map(output => output.text ?? output.data?.["text/plain"]).join("");

// Without its styles, a picture is only text. Where the published lesson has the same one, take that.
function restorePictures(cells, published) {
  for (const cell of cells.filter(({ cell_type }) => cell_type == "code")) {
    const ours = published.cells.find(({ source, outputs }) => outputs?.length && source == cell.source);
    if (!ours) continue;
    if (!ours.metadata.jupyter?.source_hidden && textOf(ours) != textOf(cell)) continue;
    cell.outputs = ours.outputs;
    cell.metadata.trusted = true;
  }
}

// Protect the lesson's own cells as on the site, but let the learner edit and delete what they have written.
function protectLesson(cells, published) {
  for (const cell of cells) {
    const ours = published.cells.find(({ id }) => id == cell.id);
    cell.metadata.deletable = !ours;
    cell.metadata.editable = cell.cell_type == "code" || cell.source != ours?.source;
  }
}

// Return the name of the lesson in a file, and its notebook. Throws an error with a sentence for the learner.
async function readLesson(file) {
  const notebook = await file.text().then(readNotebook).catch(() => null);
  const lesson = notebook && lessonOf(notebook, file.name);
  if (!lesson) {
    const remedy = "choose an .ipynb file that you got with Download";
    throw new Error(`“${file.name}” is not a lesson of this course: ${remedy}.`);
  }
  const published = await fetch(new URL(`files/${lesson}`, LIVE), { cache: "no-cache" })
    .then(response => response.json())
    .catch(() => null);
  if (!published) throw new Error("The lesson could not be loaded: check your connection, and open the file again.");
  const { cells, edition } = notebook;
  restorePictures(cells, published);
  protectLesson(cells, published);
  // A file that was never on the site has no edition.
  const hasAllCells = published.cells.every(({ id }) => cells.some(cell => cell.id == id));
  const metadata = { ...published.metadata, lesson: edition ?? (hasAllCells ? published.metadata.lesson : "") };
  return { lesson, content: { ...published, cells, metadata } };
}

async function openLesson(file, replace) {
  const { lesson, content } = await readLesson(file);
  const copy = await replace(lesson, content).catch(error => {
    throw new Error(`“${file.name}” was not opened, because ${whyNotStored(error)}: try another browser.`);
  });
  showReplaced(lesson, "file", copy);
}

const chooser = Object.assign(document.createElement("input"), { type: "file", id: "lesson-file", hidden: true });
document.body.append(chooser);

// Let the learner choose a file. `replace` stores its lesson, and `report` shows why that failed.
export function chooseLesson(replace, report) {
  chooser.value = "";
  chooser.onchange = () => {
    const [file] = chooser.files;
    if (file) openLesson(file, replace).catch(error => report(error.message));
  };
  chooser.click();
}

const onStartPage = document.getElementById("open-file");
if (onStartPage) {
  const replace = (lesson, content) => withFiles(files => files.replace(lesson, content));
  const report = problem => (document.getElementById("open-problem").textContent = problem);
  onStartPage.onclick = () => chooseLesson(replace, report);
}

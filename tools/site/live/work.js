// What a learner wrote: it is saved at once, can be downloaded, and becomes a copy when the original lesson is opened.
//
// JupyterLite saves a changed notebook in the browser, and from then on shows it instead of the published one. The
// metadata of a notebook says which edition of the lesson it was made from. So the bar can tell when there is a newer one.
import { HERE, app, bar, context, element, LESSON, link, notebook, open } from "./lesson.js";

const COPY = / \(my copy (\d+)\)(?=\.ipynb$)/;
const ORIGINAL = LESSON.replace(COPY, "");
const SAVE_AFTER = 300; // milliseconds: a phone can close the page at any time
// The links of the line "To do", without the lines below it. In lessons that people saved, it can have the comparison.
const EXERCISES = "p a[href^='#']:not([href^='#Broken'], br ~ a)";
const { contents } = app.serviceManager;

// One save after the other: JupyterLab would take the end of the first for a change that somebody else made, and ask
// which one to keep. It would also count what was written during a save as saved.
const saveNow = context.save.bind(context);
let [timer, changed, saved] = [undefined, false, Promise.resolve()];
context.save = () => {
  const next = saved.then(async () => {
    changed = false;
    await saveNow();
    context.model.dirty = changed;
  });
  saved = next.catch(() => {});
  return next;
};

function save() {
  timer = clearTimeout(timer);
  if (!context.model.dirty) return;
  const marks = JSON.stringify(context.model.toJSON()).match(/<i class=crdtviz-solved-\w+/g); // see solved.py
  const solved = new Set(marks);
  const top = notebook.widgets.find(cell => cell.model.sharedModel.source.includes("**To do:**"));
  const exercises = top?.node.querySelectorAll(EXERCISES) ?? [];
  remember({ solved: solved.size, of: exercises.length });
  return context.save();
}
context.model.contentChanged.connect(() => {
  changed = true;
  timer ??= setTimeout(save, SAVE_AFTER);
});
addEventListener("visibilitychange", save);

// The start page and the lessons' pages say where there is work: see pages.js.
function remember(progress) {
  const key = `lessons of ${new URL("../..", location).pathname}`;
  const { [LESSON]: _, ...others } = JSON.parse(localStorage.getItem(key) ?? "{}");
  if (LESSON == ORIGINAL) localStorage.setItem(key, JSON.stringify({ ...others, [LESSON]: progress })); // the last one
}

const list = async () => (await contents.get("")).content;
const names = (await list()).map(file => file.name);
const copies = names.filter(name => COPY.test(name) && name.replace(COPY, "") == ORIGINAL).sort();
const newest = Math.max(0, ...copies.map(name => +name.match(COPY)[1]));

async function reset() {
  await context.save();
  remember({ copied: true });
  for (const key of Object.keys(localStorage)) if (key.endsWith(` ${HERE}`)) localStorage.removeItem(key);
  await contents.rename(LESSON, ORIGINAL.replace(".ipynb", ` (my copy ${newest + 1}).ipynb`));
  location.hash = "reset";
  location.reload();
}

async function remove() {
  if (!confirm("Delete this copy, with all that you wrote in it?")) return;
  await contents.delete(LESSON);
  open(ORIGINAL);
}

function paragraph(parts) {
  const shown = element("p", "");
  shown.append(...parts);
  return shown;
}

for (const name of copies) if (name != LESSON) bar.append(link(`My copy ${name.match(COPY)[1]}`, name));
bar.append(element("button", "Download", { onclick: () => app.commands.execute("docmanager:download") }));
if (LESSON != ORIGINAL) {
  bar.append(link("Back to the lesson", ORIGINAL), element("button", "Delete this copy", { onclick: remove }));
} else {
  bar.append(element("button", "Reset lesson", { onclick: reset }));
}

const { lessons } = JSON.parse(document.getElementById("jupyter-config-data").textContent);
const edition = JSON.parse(lessons)[ORIGINAL.replace(".ipynb", "")];
if (location.hash == "#reset") {
  history.replaceState(null, "", location.search);
  bar.append(paragraph([`This is the lesson as it is published now. What you wrote is in “My copy ${newest}”.`]));
} else if (LESSON == ORIGINAL && context.model.getMetadata("lesson") != edition) {
  const update = element("button", "Open the new one", { onclick: reset });
  bar.append(paragraph(["This lesson was updated since you started it. ", update, " What you wrote is kept as a copy."]));
}

// Files that a cell wrote, such as a page by save_html: there is no other way to them.
async function download(name) {
  const { content, format } = await contents.get(name, { content: true });
  const bytes = format == "base64" && Uint8Array.from(atob(content), letter => letter.charCodeAt(0));
  const file = new Blob([bytes || (format == "json" ? JSON.stringify(content) : content)]);
  element("a", "", { href: URL.createObjectURL(file), download: name }).click();
}

async function showFiles() {
  for (const { name, type } of await list()) {
    const id = `file ${name}`;
    if (type == "directory" || name.endsWith(".ipynb") || document.getElementById(id)) continue;
    bar.firstChild.after(element("button", `↓ ${name}`, { id, onclick: () => download(name) }));
  }
}
showFiles();
contents.fileChanged.connect((_, { newValue }) => newValue?.path?.endsWith(".ipynb") || showFiles());

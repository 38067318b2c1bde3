// What a learner writes is saved at once, and no tab replaces what another one has saved.
//
// Each save first takes over what other tabs have changed. Where two tabs have changed the same text, the other version
// becomes a copy. Jupyter's own saving is not used, because its dialogs take the focus while somebody types.
import { addressOf, LESSON, ORIGINAL, REPLACED } from "./address.js";
import { applyEdit, canFollow, clashes, editsBetween, isTyped } from "./edits.js";
import { context, notebook, say } from "./lesson.js";
import { whyNotStored, withFiles } from "./storage.js";

const SAVE_AFTER = 300; // milliseconds: a phone can close the page at any time
const UNSAVED = `unsaved in ${addressOf(LESSON)}`;
const { model } = context;
const otherTabs = new BroadcastChannel(addressOf(LESSON).href);

export const saves = new EventTarget(); // its events are "saved", "copied", "leaving" and, from progress.js, "solved"

let known = { content: model.toJSON(), time: context.contentsModel.last_modified }; // as this tab last read or wrote it
let hasChanged = model.dirty; // since the last save began
let isLeaving = false; // from then on, this page saves nothing
let timer;
let queue = Promise.resolve();

// The lesson as it is saved. Running a cell removes its outputs, so the former ones stay until it has finished.
export function currentContent() {
  const content = model.toJSON();
  for (const cell of content.cells) {
    const former = known.content.cells.find(({ id }) => id == cell.id);
    if (!former?.outputs?.length || cell.execution_count !== null) continue;
    cell.outputs = former.outputs;
    cell.metadata = { ...cell.metadata, trusted: former.metadata.trusted };
  }
  return content;
}

// A page that is closed cannot wait for the database. It leaves its last edits in localStorage, for the next page.
function leaveUnsaved() {
  saves.dispatchEvent(new Event("leaving"));
  if (!model.dirty || isLeaving) return;
  const edits = editsBetween(known.content, model.toJSON()).filter(edit => edit.part != "outputs");
  if (!edits.length) return;
  const earlier = JSON.parse(localStorage.getItem(UNSAVED) ?? "[]");
  localStorage.setItem(UNSAVED, JSON.stringify([...earlier, ...edits]));
  isLeaving = true;
}

// Take over those edits. If they replace other text, return the notebook as it was.
function takeUnsaved() {
  const edits = JSON.parse(localStorage.getItem(UNSAVED) ?? "[]");
  localStorage.removeItem(UNSAVED);
  const replaced = [];
  for (const edit of edits) {
    if (isTyped(edit) && clashes(edit)) replaced.push(currentContent());
    applyEdit(edit);
  }
  return replaced;
}

// Take over what another tab has stored, except where this one has changed it too. Return whether no text is missing.
function follow(stored) {
  if (!canFollow(known.content, stored)) return false;
  const edits = editsBetween(known.content, stored);
  const left = edits.filter(clashes);
  const hadChanged = hasChanged;
  for (const edit of edits) if (!left.includes(edit)) applyEdit(edit);
  hasChanged = hadChanged || left.length > 0;
  return !left.some(isTyped);
}

async function exchangeWith(files) {
  const stored = await files.get(LESSON);
  const leftOver = [];
  if (stored && stored.last_modified != known.time) {
    if (follow(stored.content)) known = { content: stored.content, time: stored.last_modified };
    else if (hasChanged) leftOver.push(stored.content);
    else return { mustReload: true };
  }
  leftOver.push(...takeUnsaved());
  if (!hasChanged) return {};
  let copy;
  for (const content of leftOver) copy = await files.addCopy(ORIGINAL, content);
  const content = currentContent();
  hasChanged = false;
  return { copy, written: { content, time: files.put(LESSON, content, stored) } };
}

async function synchronize() {
  if (isLeaving) return;
  timer = clearTimeout(timer);
  const { written, copy, mustReload } = await withFiles(exchangeWith);
  model.dirty = hasChanged;
  if (mustReload) location.reload();
  if (!written) return;
  known = written;
  say("unsaved");
  otherTabs.postMessage("saved");
  saves.dispatchEvent(new Event("saved"));
  if (copy) saves.dispatchEvent(new CustomEvent("copied", { detail: copy }));
}

function sayUnsaved(error) {
  hasChanged = model.dirty;
  if (hasChanged) say("unsaved", `Your work is not saved, because ${whyNotStored(error)}. To keep it, click Download.`);
}

// One save after the other. The result is rejected if this one fails.
function save() {
  const next = queue.then(synchronize);
  queue = next.catch(sayUnsaved);
  return next;
}
context.save = save; // for Ctrl+S, and Jupyter's own timer

// Change the files just before this page is left. It stops saving, because that would undo the change.
export async function beforeLeaving(action) {
  isLeaving = notebook.node.inert = true;
  try {
    await queue;
    return await withFiles(action);
  } catch (error) {
    isLeaving = notebook.node.inert = false;
    throw error;
  }
}

model.contentChanged.connect(() => {
  hasChanged = true;
  timer ??= setTimeout(save, SAVE_AFTER);
});
otherTabs.onmessage = () => {
  if (!document.hidden) save();
};
addEventListener("visibilitychange", () => {
  if (hasChanged || !document.hidden) save();
});
addEventListener("pagehide", leaveUnsaved);
addEventListener("beforeunload", event => isLeaving && event.stopImmediatePropagation(), true); // Jupyter would ask
addEventListener("pageshow", ({ persisted }) => {
  if (!persisted || !isLeaving) return;
  // "Back" has led to a page that is out of date. What is typed into it would not be saved.
  notebook.node.inert = true;
  location.reload();
});
save();
if (REPLACED) otherTabs.postMessage("saved");

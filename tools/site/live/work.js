// The buttons of the bar: download a lesson, open a downloaded one, reset it, and go to its copies.
import { FORMER_COPY, LESSON, ORIGINAL, REPLACED, showReplaced } from "./address.js";
import { LESSONS } from "./course.js";
import { download } from "./files.js";
import { bar, context, element, HERE, link, say } from "./lesson.js";
import { chooseLesson } from "./open_file.js";
import { remember, rememberProgress } from "./progress.js";
import { beforeLeaving, currentContent, saves } from "./saving.js";
import { copyName, copyNumber, whyNotStored, withFiles } from "./storage.js";

const NEWS = {
  reset: "The lesson starts again.",
  file: "This is the lesson from your file.",
  copy: "Your copy is now the lesson.",
  deleted: "The copy was deleted. This is the lesson.",
  missing: "This browser does not have that copy. This is the lesson.",
};

// The second click of a double click was meant for something else, such as "Exit" in full screen.
function button(label, action) {
  const onclick = async ({ detail }) => {
    if (detail > 1) return;
    try {
      await action();
    } catch (error) {
      say("problem", `Nothing was changed, because ${whyNotStored(error)}. To keep your work, click Download.`);
    }
  };
  return element("button", label, { onclick });
}

// What is on the screen, even if it could not be saved. Only the site protects cells from being changed by mistake.
function downloadLesson() {
  const content = structuredClone(currentContent());
  for (const { metadata } of content.cells) {
    delete metadata.editable;
    delete metadata.deletable;
  }
  download(LESSON, JSON.stringify(content), "application/x-ipynb+json");
  say("news", `Downloading “${LESSON}”. To go on in another browser, take this file there and click “Open a file”.`);
}

async function replaceLesson(lesson, content) {
  await context.save();
  return beforeLeaving(files => files.replace(lesson, content));
}

async function reset() {
  const copy = await replaceLesson(LESSON);
  showReplaced(LESSON, "reset", copy);
  for (const key of Object.keys(localStorage)) if (key.endsWith(` ${HERE}`)) localStorage.removeItem(key);
  if (copy) remember({ copied: true });
}

async function askToReset() {
  if (confirm("Start this lesson again? What you wrote is kept as a copy.")) await reset();
}

async function useCopy() {
  await context.save();
  const content = currentContent();
  const copy = await beforeLeaving(async files => {
    const number = await files.replace(ORIGINAL, content);
    files.remove(LESSON);
    return number;
  });
  showReplaced(ORIGINAL, "copy", copy);
}

async function deleteCopy() {
  if (!confirm("Delete this copy, with all that you wrote in it?")) return;
  await beforeLeaving(async files => files.remove(LESSON));
  showReplaced(ORIGINAL, "deleted");
}

const linkToCopy = number => link(`My copy ${number}`, copyName(ORIGINAL, number));
const copies = element("span", "", { id: "lesson-copies" });

async function showCopies() {
  const numbers = await withFiles(files => files.copiesOf(ORIGINAL));
  const others = numbers.filter(number => copyName(ORIGINAL, number) != LESSON);
  copies.replaceChildren(...others.map(linkToCopy));
}

await showCopies().catch(() => {}); // Download also works without a database
bar.append(button("Download", downloadLesson));
if (LESSON == ORIGINAL) {
  const openFile = () => chooseLesson(replaceLesson, problem => say("problem", problem));
  bar.append(button("Open a file", openFile), button("Reset lesson", askToReset));
} else {
  bar.append(link("Back to the lesson", ORIGINAL), button("Use as the lesson", useCopy));
  bar.append(button("Delete this copy", deleteCopy));
  say("copy", `This is “My copy ${copyNumber(LESSON)}”. To bring this work back, click “Use as the lesson”.`);
}
bar.append(copies);

if (Object.hasOwn(NEWS, REPLACED)) {
  const former = FORMER_COPY ? [" What you had written before is in ", linkToCopy(FORMER_COPY), "."] : [];
  say("news", NEWS[REPLACED], ...former);
}
if (REPLACED == "file" || REPLACED == "copy") rememberProgress();
if (LESSON in LESSONS && context.model.getMetadata("lesson") != LESSONS[LESSON].edition) {
  const update = button("Open the new one", reset);
  say("update", "This lesson was updated since you started it. ", update, " What you wrote is kept as a copy.");
}

saves.addEventListener("copied", ({ detail }) => {
  say("news", "Another version of this lesson was saved in the meantime. It is kept in ", linkToCopy(detail), ".");
  showCopies();
});
addEventListener("visibilitychange", () => {
  if (!document.hidden) showCopies();
});

// Safari deletes what a site has stored after a week without a visit.
saves.addEventListener("solved", () => {
  const now = button("Download it", downloadLesson);
  say("news", "Your work is only in this browser. ", now, " to keep it, or to go on elsewhere.");
});

// The address of a copy that no longer exists leads to its lesson. JupyterLite would offer a page that the site lacks.
import { addressOf, LESSON } from "./address.js";
import { LESSONS } from "./course.js";
import { originalOf, withFiles } from "./storage.js";

async function leaveIfMissing() {
  if (LESSON in LESSONS || (await withFiles(files => files.get(LESSON)))) return;
  const original = originalOf(LESSON);
  location.replace(original in LESSONS ? `${addressOf(original)}#replaced=missing` : "../../index.html");
}
leaveIfMissing();

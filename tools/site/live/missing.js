// The address of a copy that no longer exists leads to its lesson. JupyterLite would offer a page that the site lacks.
import { addressAfter, LESSON, ORIGINAL } from "./address.js";
import { LESSONS } from "./course.js";
import { withFiles } from "./storage.js";

async function leaveIfMissing() {
  if (LESSON in LESSONS || (await withFiles(files => files.get(LESSON)))) return;
  location.replace(ORIGINAL in LESSONS ? addressAfter(ORIGINAL, "missing") : "../../index.html");
}
leaveIfMissing();

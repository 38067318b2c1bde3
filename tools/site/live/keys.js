// The keys of a lesson. This file waits for nothing: a key can be pressed as soon as the first cell appears.

// Outside of an editor, Jupyter takes letters as commands: x deletes a cell. Only Ctrl+S and Ctrl+Z stay.
const WRITES = "[contenteditable=true], textarea, input:not([type=radio], [type=checkbox])";

function ignoreLetter(event) {
  const { ctrlKey, metaKey, key, target } = event;
  const stays = (ctrlKey || metaKey) && /^[sz]$/.test(key);
  if (!target.closest?.(WRITES) && /^[a-z0-9]$/i.test(key) && !stays) event.stopImmediatePropagation();
}

// Until there is a kernel, Jupyter would forget that a cell should run. The keys for that then press its ▶, which waits.
async function runLater(event) {
  const { altKey, ctrlKey, metaKey, shiftKey, key, target } = event;
  const node = target.closest?.(".jp-CodeCell");
  if (!node || key != "Enter" || !(altKey || ctrlKey || metaKey || shiftKey)) return;
  if (shiftKey && target.closest("[data-answers]")) return; // a question keeps its answer, and does not run
  const session = window.jupyterapp?.shell.currentWidget?.sessionContext;
  if (session?.isReady && session.session?.kernel) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  await import("./cells.js");
  node.querySelector(".run-cell").click();
}

addEventListener("keydown", ignoreLetter, true);
addEventListener("keydown", runLater, true);

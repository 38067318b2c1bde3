// All that the widgets' scripts assume about the page of JupyterLab and Jupyter Notebook. Little of it is documented.
// Each comment says what happens if its assumption fails. In every case the picture still steps, because that needs no
// script, and if a button cannot run its cell, a sentence says how to do that by hand.
/* exported jupyter */
const LOADED = performance.now();
const OPENING_TIME = 30000; // milliseconds in which a notebook that was just opened is expected to ask for its kernel

// In a narrow window, parts of the toolbar move into a menu outside the notebook. Nothing says whose menu it is.
const toolbarParts = (area, selector) => {
  const own = area.closest(".jp-NotebookPanel")?.querySelector(selector);
  return own ? [own] : [...document.querySelectorAll(`.jp-Toolbar-responsive-popup ${selector}`)];
};

const jupyter = {
  // One element, the "area", holds all outputs of a cell, and stays when the cell runs again.
  // Otherwise, the scripts serve the whole page, and full screen shows a picture without its controls.
  areaOf(element) {
    return element?.closest(".jp-OutputArea");
  },

  // So a new script has to stop the listeners of the one before. This returns the signal that will stop its own.
  takeOver(area, name) {
    area[name]?.abort();
    area[name] = new AbortController();
    return area[name].signal;
  },

  // Each output is such a child of the area. Otherwise, the old output stays in view below the new ones.
  outputsIn(area) {
    return [...area.querySelectorAll(".jp-OutputArea-child")];
  },

  // JupyterLab trusts this element, even after it was moved. Otherwise, it asks before a second click runs the cell.
  trustedBoxOf(stored) {
    return stored.parentElement;
  },

  // An output of a notebook that is HTML, and not a widget. Otherwise, lessons open more slowly.
  htmlOutputOf(element) {
    return element.closest(".jp-NotebookPanel .jp-RenderedHTML");
  },

  // CodeMirror writes this sheet again for the editor of each cell. Otherwise, lessons open more slowly.
  editorsSheet() {
    const sheets = [...document.head.querySelectorAll("style")];
    return sheets.find(sheet => sheet.textContent.startsWith(".\u037c")); // its classes begin with this letter
  },

  // This element scrolls. Otherwise, a picture keeps its usual size instead of fitting the window.
  windowOf(area) {
    return area.closest(".jp-WindowedPanel-outer");
  },

  // The last heading in the cell above. Otherwise, a link leads to that heading, and the reader scrolls on.
  headingAbove(area) {
    const above = area.closest(".jp-Cell")?.previousElementSibling;
    return [...above?.querySelectorAll("h2, h3") ?? []].at(-1);
  },

  // This gives a cell that is out of view its real height. Otherwise, a link may show only a part of the picture.
  layOutCellOf(element) {
    element.closest(".jp-Cell").style.contentVisibility = "visible";
  },

  // In a notebook, an output can have a link to a command. Otherwise, the sentence in walkthrough.html shows.
  canRunCell(area) {
    return Boolean(area.closest(".jp-NotebookPanel"));
  },

  // The command runs the active cell of the current notebook. If it does nothing, run_cell.js shows its sentence.
  runActiveCell(stored) {
    const link = document.createElement("span");
    link.dataset.commandlinkerCommand = "notebook:run-cell";
    stored.append(link);
    link.click();
    link.remove();
  },

  // Whether that would be the cell of this area. If this is never true, run_cell.js shows its sentence.
  isActive(area) {
    const focusedNotebook = document.activeElement?.closest(".jp-NotebookPanel");
    if (focusedNotebook && !focusedNotebook.contains(area)) return false;
    if (area.checkVisibility?.() === false) return false; // its tab is closed, or in the background
    return Boolean(area.closest(".jp-Cell.jp-mod-active"));
  },

  // After a run, this cell is selected or, with Shift+Enter, the next one. Otherwise, the reader has to scroll.
  wasJustRun(area) {
    const next = area.closest(".jp-Cell")?.nextElementSibling;
    return jupyter.isActive(area) || Boolean(next?.matches(".jp-mod-active"));
  },

  // If this is never true, the reader has to scroll to a new result.
  isCellInView(area) {
    const frame = jupyter.windowOf(area)?.getBoundingClientRect();
    const cell = area.closest(".jp-Cell")?.getBoundingClientRect();
    return Boolean(frame && cell) && cell.top < frame.bottom && cell.bottom > frame.top;
  },

  // While a notebook waits for its kernel, running a cell only removes its outputs. If this is missed, the picture
  // stays in view but is not saved, until another click runs the cell.
  isKernelComing(area) {
    const indicators = toolbarParts(area, ".jp-Notebook-ExecutionIndicator");
    const statuses = indicators.map(indicator => indicator.dataset.status);
    if (statuses.includes("initializing")) return true;
    if (performance.now() - LOADED > OPENING_TIME) return false;
    // Before the notebook asks for a kernel, the indicator is missing or says "idle".
    if (statuses.length == 0) return true;
    const names = toolbarParts(area, ".jp-Toolbar-kernelName").map(name => name.textContent);
    return statuses.includes("idle") && names.includes("No Kernel");
  },

  // ipywidgets marks widgets whose kernel was restarted. Otherwise, a change gets the message of controls.js.
  isConnected(widget) {
    return !widget.closest(".jupyter-widgets-disconnected");
  },

  // The titles of an accordion's parts. Otherwise, a part opens only with the mouse.
  foldsIn(area) {
    return [...area.querySelectorAll(".crdtviz-panel .jupyter-widget-Collapse-header")];
  },

  // Otherwise, a screen reader calls an open part closed.
  isUnfolded(fold) {
    return fold.parentElement.matches(".jupyter-widget-Collapse-open");
  },

  // JupyterLab reads its shortcuts from events that bubble up. Otherwise, the reader has to save with the menu.
  passOnKey(area, event) {
    const isUnused = area.dispatchEvent(new KeyboardEvent("keydown", event));
    if (!isUnused) event.preventDefault();
  },
};

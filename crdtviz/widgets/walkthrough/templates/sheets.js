// Keep the style sheets of open lessons from slowing down JupyterLab. Without this script, everything looks the same.
/* global jupyter */
/* exported shareSheets, skipRewrites */
const COMMON_SHEET = /^\.(cz|crdtviz)/; // unlike the rules for the widths of one picture, which begin with @container

// Only the sheets at the start of an output can move in front of it without changing the order of its rules.
const leadingSheets = output => {
  const sheets = [];
  for (const sheet of output.querySelectorAll("style")) {
    if (sheet.disabled || !COMMON_SHEET.test(sheet.textContent)) break;
    sheets.push(sheet);
  }
  return sheets;
};

// The copies are outside all cells, so clearing an output takes nothing away from the others.
const keepOneCopy = rules => {
  const copies = [...document.querySelectorAll("body > .crdtviz-sheet")];
  if (copies.some(copy => copy.textContent == rules)) return;
  const copy = document.createElement("style");
  copy.className = "crdtviz-sheet";
  copy.textContent = rules;
  if (copies.length > 0) copies.at(-1).after(copy);
  else document.body.prepend(copy);
};

const replaceSheetsByCopies = () => {
  for (const picture of document.querySelectorAll(".crdtviz[data-trusted]")) {
    const output = jupyter.htmlOutputOf(picture);
    const sheets = output ? leadingSheets(output) : [];
    if (sheets.length == 0) continue;
    keepOneCopy(sheets.map(sheet => sheet.textContent).join(""));
    for (const sheet of sheets) sheet.disabled = true;
  }
};

const hasPicture = node => node instanceof Element && (node.matches(".crdtviz") || node.querySelector(".crdtviz"));

// Each output has its own sheets, so that it works alone, and a browser applies all of them to all pictures.
// From now on, the page uses one copy of each.
const shareSheets = () => {
  const observer = new MutationObserver(changes => {
    const added = changes.flatMap(change => [...change.addedNodes]);
    if (added.some(hasPicture)) replaceSheetsByCopies();
  });
  observer.observe(document.body, {childList: true, subtree: true});
  const signal = jupyter.takeOver(document, "crdtvizSheets");
  signal.addEventListener("abort", () => observer.disconnect());
  replaceSheetsByCopies();
};

// Writing a sheet makes the browser check the whole page, even if the text is the same. This skips only such writes.
const skipRewrites = sheet => {
  if (!sheet) return;
  const usual = Object.getOwnPropertyDescriptor(Node.prototype, "textContent");
  const set = text => {
    if (text !== sheet.textContent) usual.set.call(sheet, text);
  };
  Object.defineProperty(sheet, "textContent", {...usual, set});
};

// The script of a panel that is not a walkthrough: its button "run the cell", the keys of its controls, scrolling, and
// the mark of a game that was won.
/* global jupyter, keepAsTyped, handleKeysInTextFields, CellRunner, onRedraw, logCursors */
const stored = document.currentScript?.previousElementSibling;
const area = jupyter.areaOf(stored);
const CLASS_CHANGES = {attributeFilter: ["class"]};

// ipywidgets opens a part of an accordion only with the mouse.
const handleKeysOnFolds = signal => {
  onRedraw(area, signal, () => {
    for (const fold of jupyter.foldsIn(area)) {
      fold.tabIndex = 0;
      fold.setAttribute("role", "button");
      fold.setAttribute("aria-expanded", jupyter.isUnfolded(fold));
    }
  }, CLASS_CHANGES);
  const press = event => {
    const hasModifier = event.shiftKey || event.ctrlKey || event.metaKey;
    if (hasModifier || ![" ", "Enter"].includes(event.key)) return;
    if (!jupyter.foldsIn(area).includes(event.target)) return;
    event.preventDefault();
    event.stopPropagation();
    event.target.click();
  };
  area.addEventListener("keydown", press, {signal});
};

// Below a long class, nobody would see the verdict of a playground and its schedule.
const scrollToVerdict = signal => {
  let hasAppeared = false;
  onRedraw(area, signal, () => {
    const parts = [".full textarea", ".full .phone", ".full .result p"].map(part => area.querySelector(part));
    if (hasAppeared || parts.includes(null)) return;
    hasAppeared = true;
    if (!jupyter.wasJustRun(area) || !jupyter.isCellInView(area)) return;
    const [schedule, , verdict] = parts;
    schedule.scrollIntoView({block: "nearest"});
    verdict.scrollIntoView({block: "nearest"});
  }, CLASS_CHANGES);
};

// The area stays when its cell runs again, so it can tell a new kernel that the game was won: see break_it.py.
const keepWin = signal => {
  let hasTold = false;
  onRedraw(area, signal, () => {
    const mark = area.querySelector("[class^=crdtviz-solved-]");
    if (mark) area.crdtvizMark = mark.className;
    if (mark || hasTold || !area.crdtvizMark) return;
    const button = area.querySelector(`.before-${area.crdtvizMark}`);
    if (!button) return;
    hasTold = true;
    button.click();
  }, CLASS_CHANGES);
};

if (area) {
  const signal = jupyter.takeOver(area, "crdtvizPanelListeners");
  handleKeysOnFolds(signal);
  scrollToVerdict(signal);
  keepWin(signal);
  logCursors(area, signal);
  onRedraw(area, signal, () => area.querySelectorAll("textarea, [type=text]").forEach(keepAsTyped));
  if (jupyter.canRunCell(area)) {
    const runner = new CellRunner(area, stored);
    stored.querySelector("button").onclick = () => runner.run();
    handleKeysInTextFields(area, signal);
  }
}

// The script of a panel that is not a walkthrough: its button "run the cell", the keys of its controls, scrolling, and
// the mark of a game that was won.
/* global jupyter, keepAsTyped, handleKeysInTextFields, CellRunner, onRedraw, logCursors, endOverdueAnimations */
const stored = document.currentScript?.previousElementSibling;
const area = jupyter.areaOf(stored);
const CLASS_CHANGES = {attributeFilter: ["class"]};
const UPDATE_TIME = 200; // milliseconds in which an output that the kernel has updated replaces this one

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

// The steps of a win are both in the game's widgets and in its saved output.
const winsIn = place => [...area.querySelectorAll(`.crdtviz-win${place}`)].map(win => win.textContent);
const savedWins = () => winsIn(":not(.crdtviz-panel *)");
const liveWins = () => winsIn(":is(.crdtviz-panel *)");

// The area stays when its cell runs again, so it can tell a new kernel that the game was won: see break_it.py.
const keepWin = signal => {
  let hasTold = false;
  onRedraw(area, signal, () => {
    const mark = area.querySelector("[class^=crdtviz-solved-]");
    if (mark) area.crdtvizWin = {mark: mark.className, steps: liveWins()[0] ?? savedWins()[0] ?? ""};
    if (mark || hasTold || !area.crdtvizWin) return;
    const field = area.querySelector(`.before-${area.crdtvizWin.mark} input`);
    if (!field) return;
    hasTold = true;
    field.value = area.crdtvizWin.steps;
    field.dispatchEvent(new Event("change", {bubbles: true}));
  }, CLASS_CHANGES);
};

// After a reload, a win reaches only the widgets, and not the output that is saved. Running the cell renews that output.
// That happens by itself only on the page where the game is being played.
const saveWin = (signal, runner) => {
  let isPlayedHere = false;
  let timer;
  const renewOutput = () => {
    if (signal.aborted || liveWins().every(win => savedWins().includes(win))) return;
    stored.firstChild.data = "To save your win with the notebook, ";
    stored.style.display = "block";
    if (isPlayedHere && document.hasFocus()) runner.run();
    isPlayedHere = false;
  };
  area.addEventListener("click", ({isTrusted}) => (isPlayedHere ||= isTrusted), {signal});
  onRedraw(area, signal, () => {
    clearTimeout(timer);
    timer = setTimeout(renewOutput, UPDATE_TIME);
  });
};

if (area) {
  const signal = jupyter.takeOver(area, "crdtvizPanelListeners");
  handleKeysOnFolds(signal);
  scrollToVerdict(signal);
  keepWin(signal);
  logCursors(area, signal);
  endOverdueAnimations();
  onRedraw(area, signal, () => area.querySelectorAll("textarea, [type=text]").forEach(keepAsTyped));
  if (jupyter.canRunCell(area)) {
    const runner = new CellRunner(area, stored);
    stored.querySelector("button").onclick = () => runner.run();
    saveWin(signal, runner);
    handleKeysInTextFields(area, signal);
  }
}

// The controls of a walkthrough: whether they are shown, and what their widgets cannot do themselves.
/* global MOVES, jupyter, keepAsTyped, sendText, fullScreenIn, onRedraw */
/* exported stepsField, mustRunCell, isOpen, setOpen, showControls, controlsHeight, needsAttention, prepareField,
   setUpControls */
const ERRORS = ".crdtviz-problem, .crdtviz-refused";
const STEPS = ".crdtviz-controls textarea";
const RECEIPT = "[data-answer]";
const PATIENCE = 1500; // in milliseconds

const stepsField = area => area.querySelector(STEPS);

const workingControls = area => [...area.querySelectorAll(".crdtviz-controls")].find(jupyter.isConnected);

const mustRunCell = area => jupyter.canRunCell(area) && !workingControls(area);

// Where no button can run the cell, a sentence takes the place of the controls. Both can be closed only in full screen.
const isOpen = area => {
  if (area.classList.contains("crdtviz-closed") || mustRunCell(area)) return false;
  return Boolean(workingControls(area) || fullScreenIn(area));
};

const setOpen = (area, open) => area.classList.toggle("crdtviz-closed", !open);

const showControls = area => {
  setOpen(area, true);
  area.tabIndex = -1;
  area.focus({preventScroll: true}); // from here, Tab leads to the first control
  const controls = workingControls(area) ?? area.querySelector(".crdtviz-hint p");
  controls.scrollIntoView({block: "nearest"});
  controls.animate({opacity: [0.2, 1]}, 400);
};

// The height of the controls, or of the sentence that says how to get them
const controlsHeight = area => {
  const parts = [...area.querySelectorAll(".crdtviz-controls, .crdtviz-hint p")];
  return Math.max(0, ...parts.map(part => part.getBoundingClientRect().height));
};

// Whether the controls show an error, or a text that is not drawn yet
const needsAttention = area => {
  const isUnanswered = stepsField(area)?.value != area.querySelector(RECEIPT)?.dataset.steps;
  return isUnanswered || Boolean(area.querySelector(ERRORS));
};

// Prepare the field of new controls, and enter the steps that the former one had, if any.
// If those were drawn, their names need no click again.
const prepareField = (area, {steps, wasDrawn} = {}) => {
  const field = stepsField(area);
  keepAsTyped(field);
  field.enterKeyHint = "go"; // a phone's keyboard would offer a new line
  if (!steps || field.value == steps) return;
  field.value = steps;
  field.dispatchEvent(new Event("change", {bubbles: true}));
  if (wasDrawn) area.querySelector(".crdtviz-new-names")?.click();
};

// With a line for each step, the field would leave no room for the picture.
const pasteLines = event => {
  const text = event.clipboardData.getData("text").trim();
  const isJson = /^(\{|\[\s*["[{])/.test(text);
  const lines = text.split(/[\r\n]+/).map(line => line.trim().replace(/;$/, "")).filter(Boolean);
  if (!event.target.matches(STEPS) || lines.length < 2) return;
  event.preventDefault();
  document.execCommand("insertText", false, lines.join(isJson ? " " : "; ")); // unlike a new value, this can be undone
};

const pressInControls = event => {
  const {key, target} = event;
  if (event.ctrlKey || event.metaKey) return;
  // "What if" gives the focus to the area. If the reader starts typing there, the letters must not act as commands.
  if (target == jupyter.areaOf(target) && key.length == 1) event.stopPropagation();
  if (target.matches(STEPS) && key == "Enter" && !event.isComposing) {
    event.preventDefault();
    sendText(target);
  }
  // In a closed menu, these keys would choose an entry that nobody has seen, or move to another cell.
  const chooses = key in MOVES || /^(\S|End)$/.test(key);
  if (!chooses || !target.matches(".crdtviz-controls select")) return;
  event.stopPropagation();
  if (!target.showPicker) return; // as in Safari, which then handles the key itself
  event.preventDefault();
  target.showPicker();
};

// Widgets do not show that their kernel is busy, or was shut down. If it answers in time, it has replaced this receipt.
const awaitAnswer = ({target}) => {
  const receipt = target.closest(".crdtviz-controls")?.querySelector(RECEIPT);
  if (!receipt) return;
  if (target.matches(STEPS) && target.value == receipt.dataset.steps) return; // then nothing is sent
  setTimeout(() => {
    receipt.className = "crdtviz-refused";
    const button = "<button class=crdtviz-run>run the cell again</button>";
    receipt.innerHTML = `Waiting for the kernel to draw this change. If it has stopped, ${button} (▶).`;
  }, PATIENCE);
};

// Each error opens the controls only once, so that "What if" can close them.
const openOnErrors = (area, signal) => {
  let lastError = null;
  onRedraw(area, signal, () => {
    const error = area.querySelector(ERRORS);
    if (error && error != lastError) setOpen(area, true);
    lastError = error;
  });
};

const setUpControls = (area, signal, runCell) => {
  const clickOnReceipt = ({target}) => {
    if (target.matches(".crdtviz-receipt button") && jupyter.canRunCell(area)) runCell();
  };
  area.addEventListener("click", clickOnReceipt, {signal});
  area.addEventListener("change", awaitAnswer, {capture: true, signal});
  area.addEventListener("paste", pasteLines, {signal});
  area.addEventListener("keydown", pressInControls, {capture: true, signal});
  setOpen(area, true);
  openOnErrors(area, signal);
};

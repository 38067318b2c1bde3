// Give each picture of a walkthrough its buttons, and connect the other scripts.
// A widget runs no scripts, so the script of the stored picture also serves the live pictures that replace it.
/* global jupyter, handleKeysInTextFields, CellRunner, PICTURES, fullScreenIn, shownPlayer, onRedraw, Choices,
   stepsField, mustRunCell, isOpen, setOpen, showControls, needsAttention, prepareField, setUpControls, Fitter,
   scrollToTop, leadLinksToPicture, canFillScreen, present, fillScreen, shareSheets, skipRewrites,
   endOverdueAnimations */
const stored = document.currentScript?.parentElement;
const area = jupyter.areaOf(stored) ?? document.body;

// When a cell runs, its old script hands over to the new one through these two properties. The old script can be that
// of a lesson saved with an earlier release, so keep their names and contents.
const signal = jupyter.takeOver(area, "crdtvizListeners");
const resume = area.crdtvizResume; // {chosen, steps, wasDrawn}, if a button has run the cell
delete area.crdtvizResume;

const choices = new Choices(resume?.chosen);
const fitter = new Fitter(area);
const runner = new CellRunner(area, stored);

const update = () => {
  shownPlayer(area)?.querySelector("[name=what-if]")?.setAttribute("aria-expanded", isOpen(area));
  fitter.fit();
};

const runCell = () => {
  choices.remember(shownPlayer(area), {keepsStep: true});
  choices.restore(stored);
  const steps = stepsField(area)?.value ?? area.crdtvizResume?.steps; // at a second click, the field may be gone
  const wasDrawn = stepsField(area) ? !needsAttention(area) : area.crdtvizResume?.wasDrawn;
  area.crdtvizResume = {chosen: choices.chosen, steps, wasDrawn};
  runner.run();
};

// Earlier lessons tell the reader to click this button in any case, so it closes the controls only in full screen.
const whatIf = () => {
  if (mustRunCell(area)) return runCell();
  if (fullScreenIn(area) && isOpen(area)) setOpen(area, false);
  else showControls(area);
  update();
  scrollToTop(area);
};

const enterFullScreen = async player => {
  await fillScreen(area, player);
  present(area, signal, update);
};

const newButton = (name, label, action) => {
  const properties = {type: "button", name, tabIndex: 0, textContent: label, onclick: action};
  return Object.assign(document.createElement("button"), properties);
};

const addButtons = player => {
  const bar = player.querySelector(".views");
  // A page that the browser saved has buttons already, but they no longer work.
  for (const button of bar.querySelectorAll("button")) button.remove();
  const opener = newButton("what-if", "What if", whatIf);
  opener.dataset.runLabel = opener.textContent;
  bar.firstElementChild.after(opener);
  if (!canFillScreen()) return;
  const enter = newButton("full-screen", "Full screen", () => enterFullScreen(player));
  const exit = newButton("exit", "Exit (Esc)", () => document.exitFullscreen());
  for (const button of [enter, exit]) bar.insertBefore(button, bar.querySelector(".legend"));
};

const prepared = new WeakSet();
const prepareNewPictures = () => {
  for (const player of area.querySelectorAll(PICTURES)) {
    if (prepared.has(player)) continue;
    prepared.add(player);
    addButtons(player);
    choices.restore(player);
  }
  update();
};

const afterChoiceInPicture = ({target}) => {
  const player = target.closest(PICTURES);
  if (!player) return;
  if (target.name == "view") fitter.acceptView(player);
  choices.remember(player);
  if (area.crdtvizResume) area.crdtvizResume.chosen = choices.chosen; // the reader steps while the cell is starting
  update();
};

// Other versions stay at the same step. For other steps, the kernel says where to begin.
const afterChoiceInControls = ({target}) => {
  if (target.closest(".crdtviz-controls")) choices.remember(shownPlayer(area), {keepsStep: target.type == "checkbox"});
};

// The widgets appear some time after this script has run.
const whenControlsAppear = action => {
  let hasAppeared = false;
  onRedraw(area, signal, () => {
    if (hasAppeared || !stepsField(area)) return;
    hasAppeared = true;
    action();
  });
};

if (jupyter.htmlOutputOf(stored ?? area)) {
  shareSheets();
  endOverdueAnimations();
  skipRewrites(jupyter.editorsSheet());
}
handleKeysInTextFields(area, signal);
setUpControls(area, signal, runCell);
area.addEventListener("change", afterChoiceInPicture, {signal});
onRedraw(area, signal, prepareNewPictures);
const moveLinkTarget = leadLinksToPicture(area, signal);
fitter.followWindow(signal, moveLinkTarget);
if (fullScreenIn(area)) present(area, signal, update);
whenControlsAppear(() => {
  prepareField(area, resume);
  // Listen only from here on, because restoring the text is not an edit, and should keep the chosen step.
  area.addEventListener("change", afterChoiceInControls, {signal});
  if (resume && jupyter.isActive(area)) showControls(area);
  if (jupyter.wasJustRun(area)) scrollToTop(area);
});

// The controls of a walkthrough: how "What if" brings them, and what their widgets cannot do themselves.
const CONTROLS = ".crdtviz-editor:not(.jupyter-widgets-disconnected) .crdtviz-controls";
const ERRORS = ".crdtviz-problem, .crdtviz-refused";
const STEPS = ".crdtviz-controls [type=text]";
const WHAT_IF = "What if"; // the label of the button
const STARTING = "Starting …"; // its label while it waits for the kernel or the cell
const PATIENCE = 1500; // in milliseconds

// In JupyterLab and Jupyter Notebook, an output can have a link to the command that runs its cell.
const hasCommandLinks = area => Boolean(area.closest(".jp-NotebookPanel"));

const mustRunCell = area => hasCommandLinks(area) && !area.querySelector(CONTROLS);

// Without controls and links, a sentence says how to run the cell. Only in full screen can that be closed.
const isOpen = area => {
  if (area.classList.contains("crdtviz-closed") || mustRunCell(area)) return false;
  return Boolean(area.querySelector(CONTROLS) || fullScreenIn(area));
};

const setOpen = (area, open) => area.classList.toggle("crdtviz-closed", !open);

const showControls = area => {
  area.tabIndex = -1;
  area.focus({preventScroll: true}); // from here, Tab leads to the first control
  const controls = area.querySelector(CONTROLS) ?? area.querySelector(".crdtviz-hint p");
  controls.scrollIntoView({block: "nearest"});
  controls.animate({opacity: [0.2, 1]}, 400);
};

// The height of the controls, or of the sentence that says how to get them
const controlsHeight = area => {
  const parts = [...area.querySelectorAll(".crdtviz-controls, .crdtviz-hint p")];
  return Math.max(0, ...parts.map(part => part.getBoundingClientRect().height));
};

// Running a cell removes its outputs. Until there are new ones, the stored picture stands in for them.
const keepWhileRunning = (area, picture) => {
  const outputs = new MutationObserver(() => {
    if (area.querySelector(".jp-OutputArea-child")) {
      if (picture.parentElement != area) return; // the cell has not started yet
      picture.remove();
      outputs.disconnect();
    } else if (picture.parentElement != area) {
      picture.querySelector("[name=what-if]").textContent = STARTING;
      area.append(picture);
    }
  });
  outputs.observe(area, {childList: true});
};

// Before a notebook has its kernel, running a cell would only remove its outputs.
const untilKernelExists = async area => {
  const panel = area.closest(".jp-NotebookPanel");
  const indicator = ".jp-Notebook-ExecutionIndicator[data-status=initializing]";
  const isWaiting = () => panel?.querySelector(indicator)?.offsetWidth > 0;
  while (isWaiting()) {
    await new Promise(resolve => setTimeout(resolve, 100));
  }
};

// Run the cell, and leave the reader's choices and steps for its new script. JupyterLab does not trust a link in a
// widget, so all buttons use that of the stored picture.
const runCell = async area => {
  const picture = area.querySelector(".crdtviz-walkthrough");
  const buttons = area.querySelectorAll("[name=what-if]");
  const setLabel = text => {
    for (const button of buttons) button.textContent = text;
  };
  if (buttons[0].textContent == STARTING) return;
  setLabel(STARTING);
  await untilKernelExists(area);
  setLabel(WHAT_IF); // keepWhileRunning changes it again when the cell starts
  if (!isActive(area)) return; // the command would run the cell that the reader has moved on to
  const chosen = choicesIn(shownPlayer(area));
  area.crdtvizResume = {chosen, steps: area.querySelector(STEPS)?.value};
  restore(picture, chosen, true);
  keepWhileRunning(area, picture);
  picture.querySelector("[data-commandlinker-command]").click();
};

const enterSteps = (area, steps) => {
  const field = area.querySelector(STEPS);
  if (!steps || field.value == steps) return;
  field.value = steps;
  field.dispatchEvent(new Event("change", {bubbles: true}));
};

// A text field would turn the line breaks between steps into spaces.
const pasteLines = event => {
  const text = event.clipboardData.getData("text").trim();
  const isJson = /^(\{|\[\s*["[{])/.test(text);
  const lines = text.split(/[\r\n]+/).map(line => line.trim().replace(/;$/, "")).filter(Boolean);
  if (!event.target.matches(STEPS) || lines.length < 2 || isJson) return;
  event.preventDefault();
  document.execCommand("insertText", false, lines.join("; ")); // unlike a new value, this can be undone
};

const pressInControls = event => {
  const {key, target} = event;
  const isShortcut = event.ctrlKey || event.metaKey;
  if (target.matches(STEPS) && key == "Enter" && isShortcut) {
    event.preventDefault();
    event.stopPropagation();
    target.blur(); // this sends the text
    target.focus();
  }
  // In a closed menu, these keys would choose an entry that nobody has seen, or move to another cell.
  const chooses = key in MOVES || /^(\S|End)$/.test(key);
  if (target.matches(".crdtviz-controls select") && chooses && !isShortcut && target.showPicker) {
    event.preventDefault();
    target.showPicker();
  }
};

// Widgets do not show that their kernel is busy, or was shut down.
const awaitAnswer = ({target}) => {
  const receipt = target.closest(".crdtviz-controls")?.querySelector("[data-answer]");
  if (!receipt) return;
  if (target.matches(STEPS) && target.value == receipt.dataset.steps) return; // then nothing is sent
  setTimeout(() => {
    receipt.className = "crdtviz-refused";
    const button = "<button class=crdtviz-run data-lm-suppress-shortcuts>run the cell again</button>";
    receipt.innerHTML = `Waiting for the kernel to draw this change. If it has stopped, ${button} (▶).`;
  }, PATIENCE);
};

// What the widgets of a walkthrough cannot do themselves. A widget runs no scripts, so the stored picture has this one.
const STEPS = ".crdtviz-controls [type=text]";
const PATIENCE = 1500; // in milliseconds
const VIEWS = [".views [value=graph]", ".views [value=code]", ".views input:not([value])", ".more input"];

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
    receipt.textContent = "Waiting for the kernel to draw this change. If it has stopped, run the cell again (▶).";
  }, PATIENCE);
};

// Serve the controls in an area, and give each new picture its buttons and the view that was chosen.
const serve = area => {
  area.crdtvizListeners?.abort(); // the area stays when its cell runs again
  area.crdtvizListeners = new AbortController();
  const {signal} = area.crdtvizListeners;
  const chosen = new Map();

  const rememberView = ({target}) => {
    const player = target.closest(PICTURES);
    if (!player?.offsetHeight || !target.matches(VIEWS.join())) return;
    for (const view of VIEWS) chosen.set(view, player.querySelector(view)?.checked);
  };
  const preparePictures = () => {
    for (const player of area.querySelectorAll(PICTURES)) {
      if (player.crdtvizPrepared) continue;
      player.crdtvizPrepared = true;
      addButtons(player);
      for (const [view, checked] of chosen) {
        const input = player.querySelector(view);
        if (input && checked !== undefined) input.checked = checked;
      }
      if (!document.fullscreenElement) stopProjecting(player); // only full screen has the view "Code"
    }
  };

  const changes = new MutationObserver(preparePictures);
  changes.observe(area, {childList: true, subtree: true});
  signal.onabort = () => changes.disconnect();
  area.addEventListener("change", rememberView, {signal});
  area.addEventListener("change", awaitAnswer, {capture: true, signal});
  area.addEventListener("paste", pasteLines, {signal});
  area.addEventListener("keydown", pressInControls, {capture: true, signal});
  preparePictures();
};

serve(document.currentScript?.closest(".jp-OutputArea") ?? document.body);

// Give each picture of a walkthrough its buttons, its size, and what the reader chose in the one before.
// A widget runs no scripts, so the script of the stored picture also serves the pictures that replace it.
const PICTURES = ":is(.crdtviz-walkthrough, .crdtviz-live) .crdtviz";
const OPTIONS = [".views [value=graph]", ".views [value=code]", ".views [name=view]", "[name=legend]", ".more input"];
const NARROW = 600; // below this width, the versions are below each other
const SPARE = 10; // pixels of the notebook's window that a walkthrough leaves free
const SMALLEST = 0.7; // if text had to shrink further to fit that window, the page scrolls instead

// A changed picture comes before the stored one, and hides it.
const shownPlayer = area => (fullScreenIn(area) ?? area).querySelector(PICTURES);

const stepsOf = player => [...player.querySelectorAll("[name=step]")];

const choicesIn = player => ({
  step: stepsOf(player).findIndex(step => step.checked),
  options: OPTIONS.map(option => player.querySelector(option)?.checked),
});

const restore = (player, {step, options}, withStep) => {
  OPTIONS.forEach((option, place) => {
    const input = player.querySelector(option);
    if (input && options[place] !== undefined) input.checked = options[place];
  });
  const chosenStep = stepsOf(player)[step];
  if (withStep && chosenStep) chosenStep.checked = true;
};

// The part of JupyterLab that scrolls. Other clients do not say how much of the page can be seen.
const windowOf = area => area.closest(".jp-WindowedPanel-outer");

const isActive = area => Boolean(area.closest(".jp-Cell.jp-mod-active"));

const fitToWindow = (area, player, {width, height}) => {
  if (width < NARROW || !height || !CSS.supports("zoom: 1")) return stopProjecting(player);
  project(player, () => height - controlsHeight(area) - SPARE, 1, 1);
  if (!isLegible(player, SMALLEST)) stopProjecting(player);
};

// Scroll a walkthrough into the window, unless the reader has moved on. If it is too tall, only scroll down to a part.
const bringIntoView = (area, part = area) => {
  if (fullScreenIn(area) || !windowOf(area)) return;
  const frame = windowOf(area).getBoundingClientRect();
  const {top, bottom, height} = area.getBoundingClientRect();
  if (top >= frame.bottom || bottom <= frame.top) return;
  if (height <= frame.height) area.scrollIntoView({block: "nearest"});
  else if (part.getBoundingClientRect().top > frame.top) part.scrollIntoView({block: "nearest"});
};

const newButton = (player, name, label, action) => {
  player.querySelector(`.views [name=${name}]`)?.remove(); // in a page that the browser saved, it no longer works
  const button = Object.assign(document.createElement("button"), {type: "button", name, textContent: label});
  button.dataset.lmSuppressShortcuts = "";
  button.onclick = action;
  return button;
};

const serve = area => {
  area.crdtvizListeners?.abort(); // the area stays when its cell runs again
  area.crdtvizListeners = new AbortController();
  const {signal} = area.crdtvizListeners;
  let resume = area.crdtvizResume; // only if a button has run the cell, and until the controls are there
  let chosen = resume?.chosen;
  let keepsStep = Boolean(resume);
  let room = {width: 0, height: 0};
  let fitted = {}; // an edit changes several widgets, but the picture should be fitted only once
  let lastError = null; // each error opens the controls only once, so that "What if" can close them
  delete area.crdtvizResume;

  // Fit the picture, if anything has changed that its size depends on.
  const update = () => {
    const player = shownPlayer(area);
    if (!player) return;
    player.querySelector("[name=what-if]").setAttribute("aria-expanded", isOpen(area));
    const size = fullScreenIn(area) ? ["screen", innerWidth, innerHeight] : [room.width, room.height];
    const layout = [...size, ...choicesIn(player).options].join();
    if (player == fitted.player && layout == fitted.layout && controlsHeight(area) == fitted.controls) return;
    if (fullScreenIn(area)) fitToScreen(area, player);
    else fitToWindow(area, player, room);
    fitted = {player, layout, controls: controlsHeight(area)};
    if (isActive(area)) bringIntoView(area);
  };
  const measureRoom = () => {
    const width = shownPlayer(area)?.parentElement.clientWidth;
    if (width && !fullScreenIn(area)) room = {width, height: windowOf(area)?.clientHeight};
    update();
  };

  const whatIf = () => {
    if (mustRunCell(area)) return runCell(area);
    const opens = !isOpen(area);
    setOpen(area, opens);
    if (opens) showControls(area);
    update();
  };
  const fillScreen = async player => {
    // The outputs of the cell include the controls, and stay when the picture is replaced.
    await (player.closest(".jp-OutputArea") ?? player.parentElement).requestFullscreen();
    setOpen(area, false);
    present(area, update, signal);
    update();
  };

  const prepare = player => {
    player.crdtvizPrepared = true;
    const bar = player.querySelector(".views");
    bar.firstElementChild.after(newButton(player, "what-if", WHAT_IF, whatIf));
    if (canFillScreen()) {
      const enter = newButton(player, "full-screen", "Full screen", () => fillScreen(player));
      const exit = newButton(player, "exit", "Exit (Esc)", () => document.exitFullscreen());
      for (const button of [enter, exit]) bar.insertBefore(button, bar.querySelector(".legend"));
    }
    if (chosen) restore(player, chosen, keepsStep);
  };
  const afterRedrawing = () => {
    for (const player of area.querySelectorAll(PICTURES)) if (!player.crdtvizPrepared) prepare(player);
    const error = area.querySelector(ERRORS);
    if (error && error != lastError) setOpen(area, true);
    lastError = error;
    if (resume && area.querySelector(STEPS)) {
      enterSteps(area, resume.steps);
      resume = null;
      if (isActive(area)) showControls(area);
    }
    update();
  };
  const afterChoice = ({target}) => {
    // Other versions stay at the same step. For other steps, the kernel says where to begin.
    if (target.closest(".crdtviz-controls") && !resume) {
      keepsStep = target.type == "checkbox";
      chosen = choicesIn(shownPlayer(area));
    }
    const player = target.closest(PICTURES);
    if (!player) return;
    chosen = choicesIn(player);
    if (area.crdtvizResume) area.crdtvizResume.chosen = chosen; // the reader steps while the cell is running
    update();
    bringIntoView(area, player);
  };

  const changes = new MutationObserver(afterRedrawing);
  const sizes = new ResizeObserver(() => requestAnimationFrame(() => signal.aborted || measureRoom()));
  changes.observe(area, {childList: true, subtree: true});
  for (const part of [area, windowOf(area)]) if (part) sizes.observe(part);
  signal.addEventListener("abort", () => [changes, sizes].forEach(observer => observer.disconnect()));
  area.addEventListener("change", afterChoice, {signal});
  area.addEventListener("change", awaitAnswer, {capture: true, signal});
  area.addEventListener("click", ({target}) => target.matches(".crdtviz-receipt button") && runCell(area), {signal});
  area.addEventListener("paste", pasteLines, {signal});
  area.addEventListener("keydown", pressInControls, {capture: true, signal});
  setOpen(area, true);
  if (fullScreenIn(area)) present(area, update, signal);
  afterRedrawing();
  measureRoom();
};

serve(document.currentScript?.closest(".jp-OutputArea") ?? document.body);

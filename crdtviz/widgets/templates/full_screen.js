// A walkthrough in full screen, where the keys of a clicker step it.
const canFillScreen = () => document.fullscreenEnabled && CSS.supports("zoom: 1");

// The part of an area that fills the screen, or null
const fullScreenIn = area => (area.contains(document.fullscreenElement) ? document.fullscreenElement : null);

const fitToScreen = (area, player) => {
  const screen = fullScreenIn(area);
  const freeHeight = () => {
    const above = player.parentElement.getBoundingClientRect().top + screen.scrollTop;
    return innerHeight - above - controlsHeight(screen);
  };
  screen.style.setProperty("--screen-scale", screenScale());
  if (innerWidth >= NARROW) project(player, freeHeight);
  else stopProjecting(player);
};

// The controls make way for the picture, unless they show an error or a text that is not drawn yet.
const closeAfterStep = area => {
  const field = area.querySelector(STEPS);
  const isUnanswered = field?.value != area.querySelector("[data-answer]")?.dataset.steps;
  if (!isOpen(area) || isUnanswered || area.querySelector(ERRORS)) return;
  setOpen(area, false);
  fullScreenIn(area).focus();
};

const pressInFullScreen = (area, event) => {
  event.stopPropagation(); // JupyterLab would take a key as a command for cells that nobody can see
  if (event.key == "Escape") return document.exitFullscreen();
  if (event.target.type == "text" && !event.key.startsWith("Page")) {
    if (event.key == "Enter") fullScreenIn(area).focus(); // this sends the text, and lets the arrow keys step again
    return;
  }
  pressOnSwitch(event);
  if (!MOVES[event.key]) return;
  event.preventDefault();
  const player = shownPlayer(area);
  stepsOf(player)[choicesIn(player).step + MOVES[event.key]]?.click();
  closeAfterStep(area); // also at the last step, which an edit shows
};

// Handle keys and clicks while an area fills the screen, or until `stop` says so. `update` fits its picture.
const present = (area, update, stop) => {
  const screen = fullScreenIn(area);
  const listeners = new AbortController();
  const listen = (type, listener) => addEventListener(type, listener, {capture: true, signal: listeners.signal});
  stop.addEventListener("abort", () => listeners.abort());
  listen("resize", update);
  listen("click", clickOnBar);
  listen("keydown", event => {
    pressInFullScreen(area, event);
    update();
  });
  listen("change", ({target}) => {
    if (target.name == "step") closeAfterStep(area);
    if (target.matches("select")) screen.focus(); // a key of a clicker must not choose another entry
  });
  listen("fullscreenchange", () => {
    if (document.fullscreenElement == screen) return;
    listeners.abort();
    screen.classList.remove("crdtviz-full");
    screen.focus({preventScroll: true});
    setOpen(area, true);
    update();
    screen.scrollIntoView({block: "nearest"});
  });
  screen.classList.add("crdtviz-full");
  screen.tabIndex = -1;
  screen.focus();
};

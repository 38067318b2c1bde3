// Full screen for a walkthrough: its buttons, its keys, and the controls behind "What if".
const PICTURES = ":is(.crdtviz-walkthrough, .crdtviz-live) .crdtviz";
const ERRORS = ".crdtviz-problem, .crdtviz-refused";

// Fill the screen with an area, and keep it fitted until the reader returns.
const present = async area => {
  await area.requestFullscreen();
  const player = () => area.querySelector(PICTURES); // a changed picture comes before the stored one, and hides it
  const controls = () => area.querySelector(".crdtviz-controls, .crdtviz-again");
  const controlsHeight = () => controls()?.getBoundingClientRect().height ?? 0;
  const isOpen = () => area.classList.contains("crdtviz-what-if");
  let fitted = {}; // an edit changes several widgets, but the picture should be fitted only once
  let lastError = null; // each error opens the controls only once, so that "What if" can close them

  const freeHeight = () => {
    const above = player().parentElement.getBoundingClientRect().top + area.scrollTop;
    return innerHeight - above - controlsHeight();
  };
  const fit = () => {
    if (!player()) return;
    area.style.setProperty("--screen-scale", screenScale());
    player().querySelector("[name=what-if]").setAttribute("aria-expanded", isOpen());
    if (innerWidth >= 600) project(player(), freeHeight);
    else stopProjecting(player()); // on an upright phone, the versions stay below each other
    fitted = {player: player(), below: controlsHeight()};
  };
  const update = () => {
    const error = area.querySelector(ERRORS);
    if (error && error != lastError) area.classList.add("crdtviz-what-if");
    lastError = error;
    if (player() != fitted.player || controlsHeight() != fitted.below) fit();
  };
  const toggleControls = () => {
    area.classList.toggle("crdtviz-what-if");
    area.focus(); // from here, Tab leads to the first control
    fit();
  };
  const closeAfterStep = () => {
    const field = area.querySelector(STEPS);
    const isUnanswered = field?.value != area.querySelector("[data-answer]")?.dataset.steps;
    if (isOpen() && !isUnanswered && !area.querySelector(ERRORS)) toggleControls();
  };

  const press = event => {
    event.stopPropagation(); // JupyterLab would take a key as a command for cells that nobody can see
    if (event.key == "Escape") return document.exitFullscreen();
    if (event.target.type == "text" && !event.key.startsWith("Page")) {
      if (event.key == "Enter") area.focus(); // this sends the text, and lets the arrow keys step again
      return;
    }
    pressOnSwitch(event);
    if (!MOVES[event.key]) return;
    event.preventDefault();
    const steps = [...player().querySelectorAll("[name=step]")];
    const current = steps.findIndex(step => step.checked);
    steps[current + MOVES[event.key]]?.click();
    closeAfterStep(); // also at the last step, which an edit shows
  };

  const changes = new MutationObserver(update);
  const listeners = new AbortController();
  const listen = (type, listener) => addEventListener(type, listener, {capture: true, signal: listeners.signal});
  changes.observe(area, {childList: true, subtree: true});
  listen("resize", fit);
  listen("keydown", press);
  listen("click", ({target}) => {
    if (target.name == "what-if") toggleControls();
  });
  listen("change", ({target}) => {
    if (target.name == "step") closeAfterStep();
    if (target.matches(".views *, .more input")) fit();
    if (target.matches("select")) area.focus(); // a key of a clicker must not choose another entry
  });
  listen("fullscreenchange", () => {
    if (document.fullscreenElement == area) return;
    changes.disconnect();
    listeners.abort();
    area.querySelectorAll(PICTURES).forEach(stopProjecting);
    area.classList.remove("crdtviz-full", "crdtviz-what-if");
    area.focus({preventScroll: true});
    area.scrollIntoView({block: "nearest"});
  });
  area.classList.add("crdtviz-full");
  area.tabIndex = -1;
  area.focus();
  update();
};

// Add the buttons for full screen to a picture.
const addButtons = player => {
  if (!document.fullscreenEnabled || !CSS.supports("zoom: 1")) return;
  // The outputs of the cell include the controls, and stay when the picture is replaced.
  const area = () => player.closest(".jp-OutputArea") ?? player.parentElement;
  addButton(player, "full-screen", "Full screen", () => present(area()));
  addButton(player, "what-if", "What if"); // `present` handles its clicks
  addViews(player);
  addButton(player, "exit", "Exit (Esc)", () => document.exitFullscreen());
};

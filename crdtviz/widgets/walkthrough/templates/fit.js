// Fit a walkthrough to the notebook's window or to the screen, and scroll to it.
/* global screenScale, chosenView, project, isLegible, stopProjecting, jupyter, fullScreenIn, shownPlayer, NO_ROOM,
   noRoomNote, choicesIn, controlsHeight */
/* exported Fitter, scrollToTop, leadLinksToPicture */
const NARROW = 600; // below this width, the versions are below each other
const SPARE = 10; // pixels of the notebook's window that a walkthrough leaves free
const SMALLEST = 0.7; // if text had to shrink further to fit that window, the page scrolls instead
const SMALLEST_GRAPH = 0.8; // if a tall graph had to shrink further to fit the screen, it scrolls instead

const canFitInto = ({width, height}) => width >= NARROW && height > 0 && CSS.supports("zoom: 1");

const fitToWindow = (area, player, room) => {
  if (!canFitInto(room)) return stopProjecting(player);
  project(player, () => room.height - controlsHeight(area) - SPARE, {scale: 1, mostText: 1});
  if (!isLegible(player, SMALLEST)) stopProjecting(player);
};

const fitToScreen = (screen, player) => {
  const freeHeight = () => {
    const above = player.parentElement.getBoundingClientRect().top + screen.scrollTop;
    return innerHeight - above - controlsHeight(screen);
  };
  screen.style.setProperty("--screen-scale", screenScale());
  if (innerWidth >= NARROW) project(player, freeHeight, {leastGraph: SMALLEST_GRAPH});
  else stopProjecting(player);
};

const addNoRoomNote = player => {
  const note = document.createElement("p");
  note.className = NO_ROOM;
  note.textContent = "The graphs do not fit this window.";
  if (player.querySelector("[name=full-screen]")) note.textContent += " Try “Full screen”.";
  player.querySelector(".views").firstElementChild.after(note);
};

const returnToGraphs = player => {
  if (!noRoomNote(player)) return;
  noRoomNote(player).remove();
  player.querySelector("[value=graph]").checked = true;
};

class Fitter {
  #area;
  #keepsGraphs = false; // whether the reader has chosen graphs that do not fit
  #room = {width: 0, height: 0}; // kept, because measuring it would lay out a new picture once more
  #fitted = {}; // an edit changes several widgets, but the picture should be fitted only once

  constructor(area) {
    this.#area = area;
  }

  // Fit the picture, if anything has changed that its size depends on.
  fit() {
    const area = this.#area;
    const player = shownPlayer(area);
    if (!player) return;
    const screen = fullScreenIn(area);
    const size = screen ? ["screen", innerWidth, innerHeight] : [this.#room.width, this.#room.height];
    const layout = [...size, ...choicesIn(player).options].join();
    const isSame = player == this.#fitted.player && layout == this.#fitted.layout;
    if (isSame && controlsHeight(area) == this.#fitted.controls) return;
    returnToGraphs(player);
    if (screen) fitToScreen(screen, player);
    else fitToWindow(area, player, this.#room);
    if (this.#areGraphsTooLarge(player)) addNoRoomNote(player);
    if (noRoomNote(player) && !this.#keepsGraphs) {
      player.querySelector("[name=view]").checked = true; // the phones
      fitToWindow(area, player, this.#room);
    }
    this.#fitted = {player, layout, controls: controlsHeight(area)};
  }

  // Show the view that the reader has just chosen, even if it does not fit.
  acceptView(player) {
    noRoomNote(player)?.remove();
    this.#fitted = {};
    this.#keepsGraphs = true;
    this.fit();
    this.#keepsGraphs = Boolean(noRoomNote(player));
  }

  #areGraphsTooLarge(player) {
    if (fullScreenIn(this.#area) || !canFitInto(this.#room)) return false;
    return chosenView(player) == "graph" && !player.dataset.projector;
  }

  // Fit it now, and whenever the window changes its size.
  followWindow(signal, afterFitting) {
    const area = this.#area;
    const frame = jupyter.windowOf(area);
    const measure = () => {
      const player = shownPlayer(area);
      if (signal.aborted || !player?.offsetHeight) return; // it is hidden, or its style does not apply yet
      if (!fullScreenIn(area)) this.#room = {width: player.parentElement.clientWidth, height: frame?.clientHeight};
      this.fit();
      afterFitting();
    };
    const sizes = new ResizeObserver(() => requestAnimationFrame(measure));
    sizes.observe(area);
    if (frame) sizes.observe(frame);
    signal.addEventListener("abort", () => sizes.disconnect());
    measure();
  }
}

// At the top of the window, a walkthrough has room for any later picture, so that no step or edit has to scroll the
// page and move a button away from the pointer. The page stays where it is if the reader has moved on.
const scrollToTop = area => {
  if (jupyter.isCellInView(area)) area.scrollIntoView({block: "start"});
};

// A link to the heading above a walkthrough shows the whole picture, and as much of the text as there is room for.
// The table of contents shows the heading itself. This returns a function to call when the picture has a new size.
const leadLinksToPicture = (area, signal) => {
  const frame = jupyter.windowOf(area);
  let followsLink = true; // a link can be clicked before this script runs
  const moveTarget = () => {
    const heading = jupyter.headingAbove(area);
    if (!heading || !frame) return;
    heading.style.scrollMargin = "";
    if (!followsLink) return;
    jupyter.layOutCellOf(heading);
    const {bottom, height} = area.getBoundingClientRect();
    const spaceBelow = Math.min(SPARE, frame.clientHeight - height) / 2;
    const shift = bottom + spaceBelow - heading.getBoundingClientRect().top - frame.clientHeight;
    const usualMargin = parseFloat(getComputedStyle(heading).scrollMarginTop);
    if (height > frame.clientHeight || shift <= -usualMargin) return;
    // Both edges move, because WebKit ignores margins that give the target a negative height.
    heading.style.scrollMargin = `${-shift}px 0 ${shift}px`;
  };
  const afterClick = ({target}) => {
    followsLink = frame?.contains(target.closest("a"));
    moveTarget();
  };
  document.addEventListener("click", afterClick, {capture: true, signal});
  return moveTarget;
};

// For pages on a projector: the keys that step them, and how large a part of a page can be.
/* exported MOVES, setZoom, enlarge */
const MOVES = {ArrowRight: 1, ArrowDown: 1, PageDown: 1, ArrowLeft: -1, ArrowUp: -1, PageUp: -1};

// Zoom a part to a percentage. With --zoomed, a style can keep something in it at the same size.
const setZoom = (part, zoom) => {
  part.style.zoom = zoom + "%";
  part.style.setProperty("--zoomed", zoom / 100);
  // Firefox evaluates container queries again only if the player is laid out anew.
  if (!CSS.supports("-moz-appearance: none")) return;
  part.style.containerType = "normal";
  part.getBoundingClientRect();
  part.style.containerType = "";
};

// Zoom a part to the largest percentage at which it fits. At the least one, it may not fit.
const enlarge = (part, most, least, fits) => {
  const fitsAt = zoom => { setZoom(part, zoom); return fits() };
  if (most > least && fitsAt(most)) return;
  while (most - least > 3) {
    const middle = (most + least) / 2;
    if (fitsAt(middle)) least = middle;
    else most = middle;
  }
  setZoom(part, least);
};

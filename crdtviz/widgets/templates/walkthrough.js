// Fill the screen with an area, and keep it fitted until the reader returns.
const present = async area => {
  await area.requestFullscreen();
  const player = () => area.querySelector(".crdtviz"); // a changed picture comes before the stored one, and hides it
  const all = selector => [...(player()?.querySelectorAll(selector) ?? [])];

  const isSideBySide = () => new Set(all(".step:last-child .rule").map(column => column.offsetTop)).size < 2;
  const fits = () => isSideBySide() && area.scrollHeight <= area.clientHeight && area.scrollWidth <= area.clientWidth;
  // The page is laid out as if it had 660 to 2,600 pixels, whatever the browser's own zoom is.
  const most = () => innerWidth / 6.6;
  const least = () => innerWidth / 26;
  const fit = () => enlarge(area, most(), least(), fits);
  // Each zoom that is tried takes time, so after a change, begin with the one that the new height suggests.
  const fitAgain = () => {
    if (!player()) return;
    if (!isSideBySide()) return fit();
    const zoom = parseFloat(area.style.zoom);
    const factor = (0.97 * innerHeight) / player().getBoundingClientRect().bottom;
    const guess = Math.min(zoom * factor, most());
    if (!fits()) enlarge(area, guess, least(), fits);
    else if (guess > 1.05 * zoom) enlarge(area, guess, zoom, fits);
  };

  const press = event => {
    event.stopPropagation(); // JupyterLab would take a key as a command for cells that nobody can see
    if (event.key == "Escape") return document.exitFullscreen();
    if (event.target.type == "text" && !event.key.startsWith("Page")) {
      if (event.key == "Enter") area.focus(); // this sends the text, and lets the arrow keys step again
      return;
    }
    if (!MOVES[event.key]) return;
    event.preventDefault();
    const steps = all("[name=step]");
    steps[steps.findIndex(step => step.checked) + MOVES[event.key]]?.click();
  };

  const changes = new MutationObserver(fitAgain);
  const listeners = new AbortController();
  const listen = (type, listener) => addEventListener(type, listener, {capture: true, signal: listeners.signal});
  changes.observe(area, {childList: true, subtree: true});
  listen("resize", fit);
  listen("keydown", press);
  listen("change", event => {
    if (event.target.matches("[name=view], .more input")) fitAgain();
    if (event.target.matches(".crdtviz-then select")) area.focus(); // a key of a clicker must not add another step
  });
  listen("fullscreenchange", () => {
    if (document.fullscreenElement == area) return;
    changes.disconnect();
    listeners.abort();
    area.style.zoom = "";
    area.classList.remove("crdtviz-screen");
    area.scrollIntoView({block: "nearest"});
  });
  area.classList.add("crdtviz-screen");
  area.tabIndex = -1;
  area.focus();
  fit();
};

// Put the button for full screen into the bar above a picture.
const addButton = bar => {
  if (!document.fullscreenEnabled || !CSS.supports("zoom: 1") || !CSS.supports("selector(:has(a))")) return;
  const button = document.createElement("button");
  button.innerHTML = "<span>Full screen</span><span>Exit (Esc)</span>";
  button.dataset.lmSuppressShortcuts = "";
  button.onclick = () => {
    // The outputs of the cell include the controls, and stay when the picture is replaced.
    const area = bar.closest(".jp-OutputArea") ?? bar.parentElement;
    if (document.fullscreenElement == area) document.exitFullscreen();
    else present(area);
  };
  bar.querySelector("button")?.remove(); // a page that the browser saved has a dead one
  bar.append(button);
};

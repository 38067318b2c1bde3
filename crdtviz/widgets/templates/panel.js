// The script of a panel that is not a walkthrough: its button "run the cell", and the keys of its controls.
/* global jupyter, handleKeysInTextFields, CellRunner */
const stored = document.currentScript?.previousElementSibling;
const area = jupyter.areaOf(stored);

// ipywidgets opens a part of an accordion only with the mouse.
const handleKeysOnFolds = signal => {
  const describeFolds = () => {
    for (const fold of jupyter.foldsIn(area)) {
      fold.tabIndex = 0;
      fold.setAttribute("role", "button");
      fold.setAttribute("aria-expanded", jupyter.isUnfolded(fold));
    }
  };
  const press = event => {
    const hasModifier = event.shiftKey || event.ctrlKey || event.metaKey;
    if (hasModifier || ![" ", "Enter"].includes(event.key)) return;
    if (!jupyter.foldsIn(area).includes(event.target)) return;
    event.preventDefault();
    event.stopPropagation();
    event.target.click();
  };
  const observer = new MutationObserver(describeFolds);
  observer.observe(area, {childList: true, subtree: true, attributeFilter: ["class"]});
  signal.addEventListener("abort", () => observer.disconnect());
  area.addEventListener("keydown", press, {signal});
  describeFolds();
};

if (area) {
  const signal = jupyter.takeOver(area, "crdtvizPanelListeners");
  handleKeysOnFolds(signal);
  if (jupyter.canRunCell(area)) {
    const runner = new CellRunner(area, stored);
    stored.querySelector("button").onclick = () => runner.run();
    handleKeysInTextFields(area, signal);
  }
}

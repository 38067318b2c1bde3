// The script of a panel that is not a walkthrough: its button "run the cell", and the keys of its text fields.
/* global jupyter, handleKeysInTextFields, CellRunner */
const stored = document.currentScript?.previousElementSibling;
const area = jupyter.areaOf(stored);
if (area && jupyter.canRunCell(area)) {
  const runner = new CellRunner(area, stored);
  stored.querySelector("button").onclick = () => runner.run();
  handleKeysInTextFields(area, jupyter.takeOver(area, "crdtvizPanelListeners"));
}

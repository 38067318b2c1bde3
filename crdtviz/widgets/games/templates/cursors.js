// A widget sends only the text of a field, and skips texts while the kernel is busy. So each field of editors.py has a
// hidden log, to which this script adds every text, with the number of letters after the cursor.
/* exported logCursors */
const logCursors = (area, signal) => {
  let withoutSelection = null;

  const entry = (before, after) => [before + after, [...after].length]; // Python counts an emoji as one letter

  const noteSelection = event => {
    if (!event.target.matches(".editors input")) return;
    if (event.isComposing) return; // the browser selects the word that a phone's keyboard is composing
    const {value, selectionStart, selectionEnd} = event.target;
    const isReplaced = selectionStart < selectionEnd && !event.inputType?.startsWith("history");
    withoutSelection = isReplaced ? entry(value.slice(0, selectionStart), value.slice(selectionEnd)) : null;
  };

  const addToLog = event => {
    const writer = [...area.querySelectorAll(".editors input")].indexOf(event.target);
    if (writer < 0) return;
    const log = area.querySelectorAll(".crdtviz-log input")[writer];
    const entries = JSON.parse(log.value);
    if (withoutSelection) entries.push(withoutSelection);
    withoutSelection = null;
    const {value, selectionEnd} = event.target;
    entries.push(entry(value.slice(0, selectionEnd), value.slice(selectionEnd)));
    log.value = JSON.stringify(entries);
    log.dispatchEvent(new Event("change", {bubbles: true}));
  };

  area.addEventListener("beforeinput", noteSelection, {signal});
  area.addEventListener("compositionstart", noteSelection, {signal});
  area.addEventListener("input", addToLog, {capture: true, signal}); // before the field sends its text
};

// The text fields of ipywidgets: what a phone may do in them, and Jupyter's keys, which they keep to themselves.
/* global jupyter, onRedraw */
/* exported isSaveKey, isTextField, keepAsTyped, sendText, handleKeysInTextFields */
const isSaveKey = event => (event.ctrlKey || event.metaKey) && event.key.toLowerCase() == "s";

const isTextField = element => element.matches(".crdtviz-panel :is(textarea, [type=text])");

// A phone would capitalise and correct names and items.
const keepAsTyped = field => {
  field.spellcheck = false;
  field.setAttribute("autocapitalize", "off");
  field.setAttribute("autocorrect", "off");
};

// A field sends its text to the kernel when it loses the focus.
const sendText = field => {
  field.blur();
  field.focus({preventScroll: true});
};

// The button that accepts new names then disappears. If a key has pressed it, the focus goes back to the steps.
const returnFocusFromNewNames = (area, signal) => {
  let focused = null;
  const focusSteps = () => {
    const field = area.querySelector("textarea");
    field?.focus({preventScroll: true});
    focused = field ?? focused;
  };
  const click = ({target, isTrusted, detail}) => {
    const isByKey = isTrusted && detail == 0;
    if (isByKey && target.matches(".crdtviz-new-names")) focusSteps();
  };
  area.addEventListener("click", click, {signal});
  area.addEventListener("pointerdown", () => (focused = null), {signal});
  onRedraw(area, signal, () => {
    if (focused && !focused.isConnected) focusSteps(); // with new phones, a playground gets a new field
  });
};

// Ctrl+S saves. Shift+Enter and Ctrl+Enter send the text, because running the cell would discard it.
const handleKeysInTextFields = (area, signal) => {
  const press = event => {
    if (!isTextField(event.target) || event.defaultPrevented) return;
    if (isSaveKey(event)) jupyter.passOnKey(area, event);
    if (event.key == "Enter" && (event.shiftKey || event.ctrlKey || event.metaKey)) {
      event.preventDefault();
      sendText(event.target);
    }
  };
  area.addEventListener("keydown", press, {capture: true, signal});
  returnFocusFromNewNames(area, signal);
};

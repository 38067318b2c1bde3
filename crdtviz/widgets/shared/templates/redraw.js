// Widgets appear some time after a script has run, and the kernel can replace them.
/* exported onRedraw */

// Call a function now, and whenever a picture or a widget has been replaced. Functions are called in the order given.
// `also` has further changes to watch, as options of a MutationObserver.
const onRedraw = (area, signal, action, also = {}) => {
  const observer = new MutationObserver(action);
  observer.observe(area, {childList: true, subtree: true, ...also});
  signal.addEventListener("abort", () => observer.disconnect());
  action();
};

// The open lesson, and the bar above it. Importing this file waits until JupyterLite shows the notebook.
import { addressOf } from "./address.js";

export const HERE = `in ${location.pathname}${location.search}`; // ends the names of what is stored for this lesson

export function element(tag, text, more = {}) {
  return Object.assign(document.createElement(tag), { textContent: text }, more);
}
export const link = (text, path) => element("a", text, { href: addressOf(path) });
export const open = (path, hash = "") => location.assign(addressOf(path) + hash);
export const pause = time => new Promise(done => setTimeout(done, time));

export const bar = element("header", "", { id: "lesson-bar" });
export const says = element("span", "The lesson is loading …", { role: "status" });
export const stop = element("button", "■ Stop", { hidden: true });
const now = element("div", "", { id: "lesson-now" });
now.append(says, stop);
bar.append(element("a", "All lessons", { href: "../../index.html" }), document.getElementById("load-failed"));
document.body.append(bar, now);
new ResizeObserver(() => {
  document.documentElement.style.setProperty("--bar", `${bar.offsetHeight}px`);
  dispatchEvent(new Event("resize")); // which JupyterLab looks for
}).observe(bar);

// Show a message in the bar, in place of the last one on the same topic. Without any parts, only remove that one.
export function say(topic, ...parts) {
  const former = document.getElementById(`lesson-${topic}`);
  const text = element("span", "", { role: "status" });
  text.append(...parts);
  if (former?.firstChild.textContent == text.textContent) return;
  former?.remove();
  if (!parts.length) return;
  const message = element("p", "", { id: `lesson-${topic}` });
  message.append(text, element("button", "✕", { ariaLabel: "Close", onclick: () => message.remove() }));
  bar.append(message);
}

export async function until(find) {
  for (let found; ; await pause(50)) if ((found = find())) return found;
}
export const app = await until(() => window.jupyterapp);
await app.restored;
const panel = await until(() => app.shell.currentWidget?.context && app.shell.currentWidget);
export const { context, content: notebook, sessionContext: session } = panel;
export const cellOf = node => notebook.widgets.find(cell => cell.node.contains(node));
await context.ready;

for (const part of [app.shell.top, app.shell.menu, panel.toolbar]) part.hide(); // only the lesson

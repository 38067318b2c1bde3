// Files that a cell wrote, such as a page by save_html: there is no other way to them.
import { app, bar, element } from "./lesson.js";

const { contents } = app.serviceManager;

export function download(name, data, type = "") {
  element("a", "", { href: URL.createObjectURL(new Blob([data], { type })), download: name }).click();
}

async function downloadFile(name) {
  const { content, format } = await contents.get(name, { content: true });
  if (format == "base64") download(name, Uint8Array.from(atob(content), letter => letter.charCodeAt(0)));
  else download(name, format == "json" ? JSON.stringify(content) : content);
}

async function showFiles() {
  const folder = await contents.get("");
  for (const { name, type } of folder.content) {
    const id = `file ${name}`;
    if (type == "directory" || name.endsWith(".ipynb") || document.getElementById(id)) continue;
    bar.firstChild.after(element("button", `↓ ${name}`, { id, onclick: () => downloadFile(name) }));
  }
}
showFiles();
contents.fileChanged.connect(showFiles);

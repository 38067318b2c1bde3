// Says so if a part of the page cannot be loaded: JupyterLite would wait for it forever. This script is written into the
// page itself, because any file may be the one that is missing.

function sayFailed(what, why) {
  const notice = document.getElementById("load-failed");
  if (!notice.hidden) return; // the first failure causes the others
  notice.querySelector("b").textContent = `${what} could not be loaded.`;
  notice.querySelector("code").textContent = why.trim().split("\n").at(-1); // the end of a traceback
  notice.hidden = false;
}

addEventListener(
  "error",
  ({ target }) => {
    const ours = target instanceof HTMLScriptElement && target.src.startsWith(location.origin);
    if (ours) sayFailed("A part of this page", `Failed to load ${target.src}`);
  },
  true,
);

// Once the lesson is open, Jupyter has errors of its own that do no harm.
addEventListener("unhandledrejection", ({ reason }) => {
  if (!window.jupyterapp) sayFailed("The lesson", String(reason));
});

// Python runs in a worker. Its first answer to JupyterLite says whether it has started.
window.Worker = class extends Worker {
  constructor(address, options) {
    super(address, options);
    let answered = false;
    this.addEventListener("error", () => {
      if (!answered) sayFailed("Python", `Failed to load ${address}`);
    });
    this.addEventListener("message", ({ data }) => {
      if (answered || !data.id) return;
      answered = true;
      if (data.name == "throw") sayFailed("Python", data.value.value.message ?? "");
    });
  }
};

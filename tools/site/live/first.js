// Before JupyterLite loads: start the service worker that unpacks it, and create its database. Without that worker, as
// in some private windows, the page loads the same files uncompressed.
//
// If that worker is replaced, WebKit cancels its downloads, and the lesson never opens. This script is written into the
// page itself, so that it cannot be one of those downloads.

const { serviceWorker } = navigator;
if (serviceWorker?.controller) {
  // A new version of the site can replace the worker. A lesson that is already open stays as it is.
  serviceWorker.addEventListener("controllerchange", () => {
    if (!window.jupyterapp?.shell.currentWidget) location.reload();
  });
} else if (serviceWorker) {
  // JupyterLite would take the new worker for an outdated one, and replace it.
  ServiceWorkerRegistration.prototype.unregister = async () => false;
  const ready = new Promise(done => serviceWorker.addEventListener("controllerchange", done, { once: true }));
  const late = new Promise(done => setTimeout(done, 3000));
  await serviceWorker.register("../service-worker.js?enableCache=false").then(() => Promise.race([ready, late]), () => {});
}

// The worker asks the server whether lessons and settings have changed. Without it, the page has to.
if (!serviceWorker?.controller) {
  const usualFetch = fetch;
  window.fetch = (asked, options) => usualFetch(asked, { cache: "no-cache", ...options });
}

const { openDatabase } = await import("../storage.js");
await openDatabase().then(database => database.close(), () => {});

// Before JupyterLite loads: start the service worker that unpacks it. Without one, as in some private windows, the page
// loads the same files uncompressed.

const { serviceWorker } = navigator;
if (serviceWorker && !serviceWorker.controller) {
  const ready = new Promise(done => serviceWorker.addEventListener("controllerchange", done, { once: true }));
  const late = new Promise(done => setTimeout(done, 3000));
  await serviceWorker.register("../service-worker.js?enableCache=false").then(() => Promise.race([ready, late]), () => {});
}

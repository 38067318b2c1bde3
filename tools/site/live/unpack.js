// A service worker, in front of JupyterLite's own. The site has a compressed copy of each script and of Python, because
// many servers do not compress them: a first visit then loads half as much. And what has the same name in each version of
// the course is asked for again, as browsers may keep it for days.

const TYPES = {
  css: "text/css",
  ipynb: "application/json",
  js: "text/javascript",
  json: "application/json",
  wasm: "application/wasm",
};
const CHANGES = /\.(html|ipynb|json)(\.packed)?$|\/$|\/live\/[^/]*$/;

// Without a network, what the browser has will do.
async function get(asked) {
  const cache = CHANGES.test(new URL(asked.url ?? asked).pathname) ? "no-cache" : "default";
  return fetch(asked, { cache }).catch(() => fetch(asked, { cache: "force-cache" }));
}

async function unpack(address, type) {
  const packed = await get(address.replace(/(?=\?|$)/, ".packed"));
  if (!packed.ok) return get(address);
  return new Response(packed.body.pipeThrough(new DecompressionStream("gzip")), { headers: { "Content-Type": type } });
}

self.addEventListener("fetch", event => {
  const { mode, url } = event.request;
  const type = self.DecompressionStream && TYPES[new URL(url).pathname.split(".").at(-1)];
  if (!url.startsWith(self.registration.scope) || !(type || mode == "navigate")) return;
  event.stopImmediatePropagation();
  event.respondWith(type ? unpack(url, type) : get(event.request));
});


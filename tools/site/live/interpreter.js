// Loads Python (Pyodide) for JupyterLite, in its worker. Unlike Pyodide's own loader, this one works on servers that do
// not know the types .mjs and .wasm, and it throws an error if a file is missing: see failures.js.
// jupyterlite.py adds a code to the name of the folder that these files are in.
import { loadPyodide as load } from "./static/pyodide/pyodide.mjs.js";
import createPyodideModule from "./static/pyodide/pyodide.asm.mjs.js";

const indexURL = new URL("static/pyodide/", import.meta.url).href;

// Pyodide would wait forever for WebAssembly that has the wrong type, is missing, or is too new for the browser.
const { instantiateStreaming } = WebAssembly;
const failure = new Promise((_, fail) => {
  WebAssembly.instantiateStreaming = async (response, imports) => {
    try {
      const { body, status } = await response;
      const typed = new Response(body, { status, headers: { "Content-Type": "application/wasm" } });
      return await instantiateStreaming(typed, imports);
    } catch (error) {
      fail(new Error(`Failed to load ${indexURL}pyodide.asm.wasm: ${error.message}`));
      throw error;
    }
  };
});

// Pyodide goes on without a library that it could not load.
function checkLibrary(python, name) {
  const library = python.lockfile.packages[name.replaceAll("_", "-")];
  if (!python.loadedPackages[library.name]) throw new Error(`Failed to load ${indexURL}${library.file_name}`);
  for (const needed of library.depends) checkLibrary(python, needed);
}

export async function loadPyodide(options) {
  const edition = new URL(import.meta.url).search; // see edition.py
  const lockFileURL = `${indexURL}pyodide-lock.json${edition}`;
  const python = await Promise.race([load({ ...options, indexURL, lockFileURL, createPyodideModule }), failure]);
  for (const name of options.packages) checkLibrary(python, name);
  return python;
}

// Runs a Python program in Pyodide, with access to the current folder:
//   node run_in_pyodide.mjs FOLDER/pyodide.mjs PROGRAM.py
import { readFileSync } from "node:fs";
import { argv, cwd, exit } from "node:process";
import { pathToFileURL } from "node:url";

const [interpreter, program] = argv.slice(2);
try {
  const { loadPyodide } = await import(pathToFileURL(interpreter));
  const python = await loadPyodide({ env: { PYTHONHASHSEED: "0" } });
  python.mountNodeFS("/build", cwd());
  python.FS.chdir("/build");
  python.runPython(readFileSync(program, "utf8"), { filename: program });
} catch (error) {
  console.error(error.message); // Node.js would also print the line that failed, which is all of Pyodide
  exit(1);
}

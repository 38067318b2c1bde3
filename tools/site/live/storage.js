// Creates JupyterLite's database with all its stores at once. JupyterLite would add them one by one while it already
// reads from the first ones, and then sometimes wait forever. This script is written into the page itself, so that it
// runs first. It does not change a database that exists.

{
  const request = indexedDB.open(`JupyterLite Storage - ${new URL("..", location).pathname}`);
  request.onupgradeneeded = () => {
    for (const store of ["checkpoints", "counters", "files", "settings", "statedb"]) {
      request.result.createObjectStore(store);
    }
  };
  request.onsuccess = () => request.result.close();
}

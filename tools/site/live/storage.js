// The notebooks that are stored in this browser: the lessons in which a learner has worked, and their copies.
//
// They are in JupyterLite's database, and it shows a stored lesson in place of the published one. We write them
// ourselves, because JupyterLite reads and writes in separate transactions, and another tab can write in between.

export const LIVE = new URL(".", import.meta.url);
const COPY = / \(my copy (\d+)\)(?=\.ipynb$)/;

export const originalOf = name => name.replace(COPY, "");
export const copyNumber = name => Number(name.match(COPY)[1]);
export const copyName = (lesson, number) => lesson.replace(".ipynb", ` (my copy ${number}).ipynb`);

const answer = request =>
  new Promise((done, fail) => {
    request.onsuccess = () => done(request.result);
    request.onerror = () => fail(request.error);
  });

// A new database gets all its stores at once. JupyterLite would add them one by one while it already reads from the
// first ones, and then sometimes wait forever.
export function openDatabase() {
  const request = indexedDB.open(`JupyterLite Storage - ${LIVE.pathname}`);
  request.onupgradeneeded = () => {
    for (const store of ["checkpoints", "counters", "files", "settings", "statedb"]) {
      request.result.createObjectStore(store);
    }
  };
  return answer(request);
}

class Files {
  #files;
  #checkpoints;

  constructor(transaction) {
    this.#files = transaction.objectStore("files");
    this.#checkpoints = transaction.objectStore("checkpoints");
  }

  // Return JupyterLite's record of a file, with its `content` and `last_modified`, or undefined.
  get(name) {
    return answer(this.#files.get(name));
  }

  // Store a notebook, and return its new `last_modified`. That differs from the one of the `former` record, even if
  // the clock is coarse.
  put(name, content, former) {
    const earliest = former ? Date.parse(former.last_modified) + 1 : 0;
    const time = new Date(Math.max(Date.now(), earliest)).toISOString();
    const kind = { type: "notebook", format: "json", mimetype: "application/json", writable: true };
    this.#files.put({ ...kind, name, path: name, content, created: time, last_modified: time }, name);
    return time;
  }

  remove(name) {
    this.#files.delete(name);
    this.#checkpoints.delete(name);
  }

  // Return the numbers of a lesson's copies, in order.
  async copiesOf(lesson) {
    const names = await answer(this.#files.getAllKeys());
    const copies = names.filter(name => name != lesson && originalOf(name) == lesson);
    return copies.map(copyNumber).sort((a, b) => a - b);
  }

  // Store a notebook as a new copy of a lesson, and return its number.
  async addCopy(lesson, content) {
    const number = Math.max(0, ...(await this.copiesOf(lesson))) + 1;
    this.put(copyName(lesson, number), content);
    return number;
  }

  // Replace a lesson by a notebook or, without one, by the published lesson. If there was work in it, that becomes a
  // copy, whose number is returned.
  async replace(lesson, content) {
    const former = await this.get(lesson);
    const copy = former && (await this.addCopy(lesson, former.content));
    if (content) this.put(lesson, content, former);
    else this.remove(lesson);
    return copy;
  }
}

const unfinished = new Set(); // transactions

function abort(transaction) {
  try {
    transaction.abort();
  } catch {
    // it is ending already
  }
}

// WebKit keeps a page that was left, for "Back". Its transactions would make the next page wait forever.
addEventListener("pagehide", () => unfinished.forEach(abort));

// Call a function with the Files, and return its result. No other tab can use them meanwhile, and either all changes
// are stored or none. The function may wait only for the Files, or the browser ends the transaction.
export async function withFiles(action) {
  const database = await openDatabase();
  const transaction = database.transaction(["files", "checkpoints"], "readwrite");
  database.close(); // once the transaction has ended
  const ended = new Promise((done, fail) => {
    transaction.oncomplete = done;
    transaction.onabort = () => fail(transaction.error);
  });
  unfinished.add(transaction);
  try {
    const [result] = await Promise.all([action(new Files(transaction)), ended]);
    return result;
  } catch (error) {
    abort(transaction);
    throw error;
  } finally {
    unfinished.delete(transaction);
  }
}

export function whyNotStored(error) {
  if (error?.name == "QuotaExceededError") return "this browser has no more room for it";
  return `this browser reported an error (${error?.name})`;
}

// On each page: load it again if the browser has kept an older edition. On the start page and the lessons' pages, also
// lead back to what a learner wrote in the live lessons.

// The address of this script has the edition of its page: see edition.py.
async function reloadIfOutdated(script) {
  if (!location.protocol.startsWith("http")) return;
  if (performance.getEntriesByType("navigation")[0]?.type == "reload") return; // the browser has asked already
  const newest = await fetch(location.href, { cache: "no-cache" });
  if (newest.ok && !(await newest.text()).includes(`"${script}"`)) location.reload();
}
reloadIfOutdated(document.currentScript.getAttribute("src")).catch(() => {}); // without a network, this one will do

const progress = JSON.parse(localStorage.getItem(`lessons of ${new URL(".", location).pathname}`) ?? "{}");

for (const [lesson, { solved, of, copied }] of Object.entries(progress)) {
  const live = `live/notebooks/index.html?path=${lesson}`;
  for (const card of document.querySelectorAll(`.lessons a[href="${lesson.replace(".ipynb", ".html")}"]`)) {
    card.href = live;
    const done = of && solved == of ? "✓ Solved" : `Continue${solved ? `: ${solved} of ${of} solved` : ""}`;
    const text = copied ? "What you wrote is kept as a copy." : done;
    card.append(Object.assign(document.createElement("em"), { textContent: text }));
  }
  for (const link of document.querySelectorAll(`a.live[href^="${live}"]`)) {
    link.textContent = copied ? "▶ Run live: it has a copy of what you wrote" : "▶ Continue live: your code is there";
  }
}

const last = Object.keys(progress).at(-1);
const start = document.getElementById("start");
if (last && start) {
  const cards = [...document.querySelectorAll(".lessons a")];
  const { solved, of } = progress[last];
  const here = cards.findIndex(card => card.getAttribute("href").endsWith(`path=${last}`));
  const next = cards[of && solved == of ? here + 1 : here] ?? cards[here];
  start.href = next.getAttribute("href");
  start.textContent = `Continue with ${next.querySelector("b").textContent}`;
}

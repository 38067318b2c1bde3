// The addresses of live lessons. This file waits for nothing.
import { LIVE } from "./storage.js";

export const LESSON = new URLSearchParams(location.search).get("path") ?? "00_start_here.ipynb";

export const addressOf = name => new URL(`notebooks/index.html?path=${encodeURIComponent(name)}`, LIVE);

// Load a lesson that was just replaced. Its page reads from the address what has happened, and which copy was made.
export function showReplaced(lesson, what, copy = "") {
  const address = addressOf(lesson);
  address.hash = `replaced=${what}&copy=${copy}`;
  if (address.href.split("#")[0] != location.href.split("#")[0]) return location.assign(address);
  history.replaceState(null, "", address);
  location.reload();
}

const news = new URLSearchParams(location.hash.slice(1));
export const REPLACED = news.get("replaced");
export const FORMER_COPY = Number(news.get("copy"));
if (REPLACED) history.replaceState(null, "", location.search);

// The addresses of live lessons. This file waits for nothing.
import { LIVE, originalOf } from "./storage.js";

export const LESSON = new URLSearchParams(location.search).get("path") ?? "00_start_here.ipynb";
export const ORIGINAL = originalOf(LESSON); // differs only if a copy is open

export const addressOf = name => new URL(`notebooks/index.html?path=${encodeURIComponent(name)}`, LIVE);

// From this address, the page of a lesson reads what has just happened, and which copy was made.
export const addressAfter = (lesson, what, copy = "") => `${addressOf(lesson)}#replaced=${what}&copy=${copy}`;

// Load a lesson that was just replaced. If only the part after # changes, a browser loads nothing by itself.
export function showReplaced(lesson, what, copy) {
  const address = addressAfter(lesson, what, copy);
  const isThisPage = address.split("#")[0] == location.href.split("#")[0];
  if (!isThisPage) return location.assign(address);
  history.replaceState(null, "", address);
  location.reload();
}

const news = new URLSearchParams(location.hash.slice(1));
export const REPLACED = news.get("replaced");
export const FORMER_COPY = Number(news.get("copy"));
if (REPLACED) history.replaceState(null, "", location.search);

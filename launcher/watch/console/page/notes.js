/** Shows each order: first as requested, and then as confirmed, partly confirmed or refused, with who has replied. */

import { sentence } from "./words.js";

/** @import {Answer} from "./types.js" */

const MOST = 4;
const DONE_MS = 7000;
const REFUSED_MS = 15000;

const DOUBTS = { waiting: "Sent", partly: "Partly confirmed", unknown: "No answer" };

/**
 * @param {HTMLElement} list
 * @param {string} asked
 * @param {(waits: (answer: Answer) => void) => Promise<Answer>} ask
 */
export async function note(list, asked, ask) {
  const entry = document.createElement("li");
  const detail = document.createElement("small");
  detail.textContent = "Sent; waiting for the team.";
  entry.append(asked, detail);
  list.append(entry);
  while (list.children.length > MOST) list.firstElementChild?.remove();
  const show = (/** @type {Answer} */ { accepted, text, doubt, who = "" }) => {
    entry.className = doubt ?? (accepted ? "done" : "refused");
    const word = doubt ? DOUBTS[doubt] : accepted ? "Confirmed" : "Refused";
    detail.textContent = `${word}: ${sentence(text)} ${who}`.trim();
    return accepted;
  };
  const accepted = show(await ask(show));
  setTimeout(() => entry.remove(), accepted ? DONE_MS : REFUSED_MS);
}

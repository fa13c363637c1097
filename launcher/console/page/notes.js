/** Shows each order as asked, then as confirmed or refused. */

import { sentence } from "./words.js";

/** @import {Answer} from "./types.js" */

const MOST = 4;
const DONE_MS = 7000;
const REFUSED_MS = 15000;

/**
 * @param {HTMLElement} list
 * @param {string} asked
 * @param {Promise<Answer>} answer
 */
export async function note(list, asked, answer) {
  const entry = document.createElement("li");
  const detail = document.createElement("small");
  detail.textContent = "Sent; waiting for the team.";
  entry.append(asked, detail);
  list.append(entry);
  while (list.children.length > MOST) list.firstElementChild?.remove();
  const { accepted, text } = await answer;
  entry.className = accepted ? "done" : "refused";
  detail.textContent = `${accepted ? "Confirmed" : "Refused"}: ${sentence(text)}`;
  setTimeout(() => entry.remove(), accepted ? DONE_MS : REFUSED_MS);
}

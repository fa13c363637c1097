/** Shows each order: first as requested, and then as confirmed, partly confirmed or refused, with who has replied. */

import { setText } from "./lists.js";
import { listedAs } from "./standing_orders.js";
import { sentence } from "./words.js";

/** @import {Answer, Moment} from "./types.js" */

const MOST = 4;
const DONE_MS = 7000;
const REFUSED_MS = 15000;

const DOUBTS = { waiting: "Sent", partly: "Partly confirmed", unknown: "No answer" };

export class Notes {
  /** @type {Map<HTMLElement, Answer>} the latest answer of each note that has one */
  #answers = new Map();
  /** @type {WeakSet<HTMLElement>} the notes whose order has been listed as lacking a robot's confirmation */
  #awaited = new WeakSet();
  #list;

  /** @param {HTMLElement} list */
  constructor(list) {
    this.#list = list;
  }

  /**
   * Add a note, and keep it until some time after the last answer.
   * @param {string} asked
   * @param {(waits: (answer: Answer) => void) => Promise<Answer>} ask
   */
  async add(asked, ask) {
    const entry = document.createElement("li");
    const detail = document.createElement("small");
    detail.textContent = "Sent; waiting for the team.";
    entry.append(asked, detail);
    this.#list.append(entry);
    while (this.#list.children.length > MOST) this.#list.firstElementChild?.remove();

    const answer = await ask((early) => this.#answers.set(entry, early));
    this.#answers.set(entry, answer);
    setTimeout(() => this.#remove(entry), answer.accepted ? DONE_MS : REFUSED_MS);
  }

  /**
   * Write the answers. While an order is in force, its note names the same peers as the list of orders.
   * @param {Moment | null} moment the latest one
   */
  show(moment) {
    for (const [entry, { accepted, text, doubt, who = "", order }] of this.#answers) {
      const listed = order && moment ? listedAs(order, moment) : null;
      if (doubt === "partly" && listed?.awaited.length) this.#awaited.add(entry);
      else if (this.#awaited.has(entry)) this.#remove(entry); // the missing robots have confirmed, or the order has ended

      const word = doubt ? DOUBTS[doubt] : accepted ? "Confirmed" : "Refused";
      const detail = /** @type {HTMLElement} */ (entry.lastElementChild);
      entry.className = doubt ?? (accepted ? "done" : "refused");
      setText(detail, `${word}: ${sentence(text)} ${listed?.who ?? who}`.trim());
    }
  }

  /** @param {HTMLElement} entry */
  #remove(entry) {
    entry.remove();
    this.#answers.delete(entry);
  }
}

/** The button with which the person confirms that they have put a radio down. */

import { part, setText } from "./lists.js";

/** @import {Talk} from "./talk/talk.js" */

/** The button stays for this long after the request has ended, because unpacking a radio takes both hands. */
const STAYS_MS = 20000;

/** The person's peer looks for these words (agents/leader/advice/router_taps.py). @param {string} router */
const confirmationOf = (router) => `I have put ${router} down.`;

export class RouterButton {
  #router = "";
  #asked_ms = -Infinity;
  #talk;

  /** @param {Talk} talk */
  constructor(talk) {
    this.#talk = talk;
    part("router").onclick = () => {
      talk.write("text", confirmationOf(this.#router));
      this.show("");
    };
  }

  /**
   * Show or hide the button.
   * @param {string} router the router that the advice asks for; empty: none
   * @returns {boolean} whether the person has yet to follow that request
   */
  show(router) {
    const now_ms = performance.now();
    const isAsked = Boolean(router) && !this.#isDown(router);
    if (isAsked) {
      this.#router = router;
      this.#asked_ms = now_ms;
    }
    setText(part("router"), `Tap when ${this.#router} is down`);
    part("router").hidden = now_ms > this.#asked_ms + STAYS_MS || this.#isDown(this.#router) || this.#talk.isOver;
    return isAsked;
  }

  /** Whether the person has confirmed a router. The texts say so after a reload too. @param {string} router */
  #isDown(router) {
    const own = this.#talk.lines.filter(({ state }) => state !== "received" && state !== "refused");
    return own.some(({ text }) => text === confirmationOf(router));
  }
}

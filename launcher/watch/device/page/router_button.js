/** The button with which the person confirms that they have put a radio down. */

import { part, setText } from "./lists.js";

/** @import {Talk} from "./talk/talk.js" */

/** The button stays for this long after the request has ended, because unpacking a radio takes both hands. */
const STAYS_MS = 20000;

export class RouterButton {
  #router = "";
  #asked_ms = -Infinity;
  #confirmed = { router: "", at_ms: -Infinity };

  /** @param {Talk} talk */
  constructor(talk) {
    part("router").onclick = () => {
      // The person's peer looks for these words (agents/leader/advice/router_taps.py).
      talk.write("text", `I have put ${this.#router} down.`);
      [this.#confirmed, this.#asked_ms] = [{ router: this.#router, at_ms: performance.now() }, -Infinity];
      part("router").hidden = true;
    };
  }

  /**
   * Show or hide the button.
   * @param {string} router the router that the advice asks for; empty: none
   * @returns {boolean} whether the person has yet to follow that request
   */
  show(router) {
    const now_ms = performance.now();
    const isDone = router === this.#confirmed.router && now_ms < this.#confirmed.at_ms + STAYS_MS;
    const isAsked = Boolean(router) && !isDone;
    if (isAsked) [this.#router, this.#asked_ms] = [router, now_ms];
    setText(part("router"), `Tap when ${this.#router} is down`);
    part("router").hidden = now_ms > this.#asked_ms + STAYS_MS;
    return isAsked;
  }
}

/** The button with which the person says that they are leaving the building, or takes that back. */

import { part, setText } from "./lists.js";

/** @import {Talk} from "./talk/talk.js" */
/** @import {Advice} from "./types.js" */

// The person's peer looks for these words (agents/leader/advice/leaving_taps.py).
const LEAVING = "I am leaving";
const STAYING = "I am staying";

/** A second tap within this time is a slip, and does not take the first one back. */
const DOUBLE_TAP_MS = 1000;

export class LeavingButton {
  #isLeaving = false;
  #sent_ms = -Infinity;
  #talk;

  /** @param {Talk} talk */
  constructor(talk) {
    this.#talk = talk;
    part("leaving").onclick = () => {
      if (performance.now() < this.#sent_ms + DOUBLE_TAP_MS) return;
      this.#sent_ms = performance.now();
      talk.write("text", this.#isLeaving ? STAYING : LEAVING);
      this.show(null);
    };
  }

  /**
   * Show what the person has said last. The texts survive a reload. If these texts are too old to be kept, the advice
   * is used.
   * @param {Advice | null} advice null: none is in force
   */
  show(advice) {
    const last = this.#talk.lines
      .filter(({ state }) => state !== "received" && state !== "refused")
      .map(({ text }) => text.toLowerCase().replace(/^[ .!]+|[ .!]+$/g, ""))
      .filter((text) => text === LEAVING.toLowerCase() || text === STAYING.toLowerCase())
      .pop();
    this.#isLeaving = last ? last === LEAVING.toLowerCase() : advice?.source === "leaving";
    setText(part("leaving"), this.#isLeaving ? "Leaving. Tap to stay" : LEAVING);
    part("leaving").classList.toggle("on", this.#isLeaving);
  }
}

/**
 * The person's mayday from the call until its end. The radio keeps the call too, but may be restarting or may never have
 * got it. So the phone's storage keeps it through a reload, and the page calls again if the radio does not know it.
 */

import { isOnItsWay } from "./talk/talk.js";

/** @import {Talk} from "./talk/talk.js" */
/** @import {TextLine} from "./types.js" */

const KEY = "sightline mayday";

export class OpenCall {
  /** @type {TextLine | null} the call as last seen; null: none is open */
  #kept = null;
  /** @type {number | null} when the open call was made, by the wall clock */
  #called_ms = null;
  /**
   * Identifies the mission and the person. This is needed because the page has the same address in the next mission.
   */
  #mission = "";
  #stored = "";
  #talk;

  /** @param {Talk} talk */
  constructor(talk) {
    this.#talk = talk;
  }

  /** The person's own calls, the oldest first. */
  get calls() {
    return this.#talk.lines.filter(({ channel, state }) => channel === "mayday" && state !== "received");
  }

  /** @param {string} mission as the server names it */
  begin(mission) {
    if (mission === this.#mission) return;
    const isReloaded = !this.#mission; // a page that stayed open knows its last mission's texts itself
    this.#mission = mission;
    try {
      const stored = JSON.parse(localStorage.getItem(KEY) ?? "null");
      this.#kept = stored?.mission === mission ? stored.call : null;
      this.#called_ms = this.#kept && stored.called_ms;
      const isLeftOver = isReloaded && stored?.call && !this.#kept && isOnItsWay(stored.call);
      if (isLeftOver) this.#talk.leftOver.push(stored.call);
    } catch {
      this.#kept = null;
    }
  }

  /** The call that no operator has ended, if there is one. @returns {TextLine | null} */
  follow() {
    const kept = this.#kept;
    const last = this.calls.filter(({ state }) => state !== "refused").pop();
    const isKnown = this.calls.some(
      ({ id, at_s }) => id === kept?.id || (at_s ?? Infinity) >= (kept?.at_s ?? Infinity),
    );
    if (!kept || isKnown || (last && !last.ending)) this.#keep(last && !last.ending ? last : null);
    else if (this.#talk.isWhole) {
      this.#kept = null;
      // A call that the radio once had may have been answered under its time, so its repetition is a new call.
      const called_ms = kept.state === "sending" ? this.#called_ms : null;
      this.#talk.write("mayday", kept.text, called_ms ?? Date.now());
      return this.follow();
    }
    return this.#kept;
  }

  /** @param {TextLine | null} call */
  #keep(call) {
    this.#kept = call;
    this.#called_ms = call && (this.#called_ms ?? Date.now());
    const stored = JSON.stringify({ mission: this.#mission, call, called_ms: this.#called_ms });
    if (!this.#mission || stored === this.#stored) return;
    this.#stored = stored;
    try {
      localStorage.setItem(KEY, stored);
    } catch {
      // A browser may refuse storage. The radio's own memory of the call then has to suffice.
    }
  }
}

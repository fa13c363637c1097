/** Lets signs glide from one position to the next, because messages come at most ten times a second. */

import { distance_m } from "../words.js";
import { placeOf } from "./scene.js";

/** @import {Moment, Point} from "../types.js" */

const LEAST_MS = 60;
const MOST_MS = 500;

/**
 * Nobody walks this far between two messages. A longer jump means that messages were lost, or that the playback has
 * jumped.
 */
const JUMP_M = 2;

export class Gliding {
  /** @type {Map<string, {from: Point, to: Point, at_ms: number, for_ms: number}>} */
  #glides = new Map();
  /** When everybody stands. */
  until_ms = 0;

  /**
   * @param {Moment} moment
   * @param {number} now_ms
   * @param {boolean} still whether signs jump to their positions at once
   */
  aim(moment, now_ms, still) {
    for (const name of moment.peers.keys()) {
      const to = placeOf(moment, name);
      if (!to) {
        this.#glides.delete(name);
        continue;
      }
      const before = this.#glides.get(name);
      const from = this.place(name, now_ms);
      if (still || !before || !from || distance_m(from, to) > JUMP_M) {
        this.#glides.set(name, { from: to, to, at_ms: now_ms, for_ms: 0 });
      } else if (distance_m(before.to, to) > 0) {
        const for_ms = Math.min(MOST_MS, Math.max(LEAST_MS, now_ms - before.at_ms));
        this.#glides.set(name, { from, to, at_ms: now_ms, for_ms });
        this.until_ms = Math.max(this.until_ms, now_ms + for_ms);
      }
    }
  }

  /**
   * Where to draw somebody now.
   * @param {string} name
   * @param {number} now_ms
   * @returns {Point | null}
   */
  place(name, now_ms) {
    const glide = this.#glides.get(name);
    if (!glide) return null;
    const share = glide.for_ms ? Math.min(1, (now_ms - glide.at_ms) / glide.for_ms) : 1;
    const { from, to } = glide;
    return [from[0] + share * (to[0] - from[0]), from[1] + share * (to[1] - from[1])];
  }
}

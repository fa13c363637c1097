/**
 * Signals the advice by a tune, a vibration and a word, for a person who does not look at the phone. The signal is
 * repeated while the advice is not obeyed.
 */

import { say } from "./speech.js";
import { signal } from "./talk/sound.js";
import { ADVICE, isWithheld, PUT_DOWN } from "./words.js";

/** @import {Tune} from "./talk/sound.js" */
/** @import {Advice} from "./types.js" */

/** @typedef {Advice["what"] | "move" | "none" | "router"} Counsel */

/** @type {Record<Counsel, Tune>} each tune has a rhythm of its own, for a phone that only vibrates */
// biome-ignore format: one tune a line
const TUNES = {
  go: [[660, 0.1], [990, 0.15]],
  slow: [[590, 0.3], [0, 0.15], [590, 0.3]],
  wait: [[440, 0.9]],
  move: [[660, 0.1], [0, 0.1], [440, 0.9]],
  back: [[880, 0.2], [660, 0.2], [440, 0.2], [0, 0.1], [880, 0.2], [660, 0.2], [440, 0.2]],
  router: [[990, 0.1], [0, 0.1], [990, 0.1], [0, 0.1], [495, 0.5]],
  none: [[330, 0.15], [0, 0.1], [330, 0.15], [0, 0.1], [330, 0.15], [0, 0.1], [330, 0.15]],
};

/** @type {Record<Counsel, number>} time from one signal to the next */
const AGAIN_MS = { go: Infinity, slow: Infinity, wait: 4000, move: 4000, back: 4000, router: 4000, none: 12000 };

export class Signals {
  /** @type {Counsel | null} */
  #told = "none";
  #told_ms = performance.now();

  /**
   * Signal what is due.
   * @param {Counsel} what is in force
   * @param {boolean} stands whether the person is known to stand still; that obeys every advice except "Go back"
   * @param {boolean} talks whether voice goes out or comes in; the page then announces only a change
   * @param {boolean} hasCalled whether the person's mayday is open; the page then does not tell them to walk on
   */
  tell(what, stands, talks, hasCalled) {
    if (hasCalled && what === "move") what = "wait"; // a caller may be unable to move
    if (hasCalled && what !== "router" && isWithheld(what)) {
      this.#told = null;
      return;
    }
    const isNew = what !== this.#told;
    const isObeyed = stands && what !== "back";
    if (!isNew && (isObeyed || performance.now() < this.#told_ms + AGAIN_MS[what])) return;
    [this.#told, this.#told_ms] = [what, performance.now()];
    signal(TUNES[what]);
    if (isNew || !talks)
      say(what === "none" ? "No advice. Do not go on." : `${what === "router" ? PUT_DOWN : ADVICE[what]}.`);
  }
}

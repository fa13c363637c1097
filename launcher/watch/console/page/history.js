/** The moments that the page has seen, one for each second. */

import { beside } from "./building.js";

/** @import {Moment, Point} from "./types.js" */

const MOST = 7200;

export class History {
  /** @type {(Moment | undefined)[]} by whole second of mission time */
  #seconds = [];
  #first = 0;
  /** Seconds between the past moments that a server has sent afterwards. The steps are larger in a long mission. */
  step_s = 1;

  /** @param {Moment} moment */
  add(moment) {
    const second = Math.floor(moment.time_s);
    if (second < 0) return;
    this.#seconds[second] = moment;
    while (this.#seconds.length - this.#first > MOST) delete this.#seconds[this.#first++];
  }

  /** The first and the last second for which a moment is stored; null if no moment is stored. */
  get span() {
    while (this.#first < this.#seconds.length && !this.#seconds[this.#first]) this.#first++;
    return this.#first < this.#seconds.length ? { from_s: this.#first, to_s: this.#seconds.length - 1 } : null;
  }

  /**
   * The latest moment up to a time, unless that moment is much older than the time.
   * @param {number} time_s
   */
  at(time_s) {
    for (
      let second = Math.floor(time_s), tries = 4 + this.step_s;
      second >= this.#first && tries > 0;
      second--, tries--
    ) {
      const moment = this.#seconds[second];
      if (moment) return moment;
    }
    return null;
  }

  /** The moments of the whole seconds between two times, oldest first. @param {number} from_s @param {number} to_s */
  between(from_s, to_s) {
    const [first, end] = [Math.ceil(from_s), Math.floor(to_s)].map((second) => Math.max(0, second));
    return this.#seconds.slice(first, end).filter((moment) => moment !== undefined);
  }

  /**
   * The positions at which somebody has been, oldest first. Each is the mean of three positions, because regions jump
   * about.
   * @param {(moment: Moment) => Point | null | undefined} place
   * @param {number} from_s
   * @param {number} to_s
   * @param {boolean} hasStoreys whether the places may be in different layers
   */
  trail(place, from_s, to_s, hasStoreys) {
    /** @type {Point[]} */
    const trail = [];
    for (let second = Math.max(this.#first, Math.floor(from_s)); second < to_s; second++) {
      const moment = this.#seconds[second];
      const point = moment && place(moment);
      if (point) trail.push(point);
    }
    return trail.map(([x, y], i) => {
      const around = [trail[Math.max(0, i - 1)], trail[Math.min(trail.length - 1, i + 1)]];
      const [one, other] = hasStoreys ? around.map((point) => beside(point, [x, y])) : around;
      return /** @type {Point} */ ([(one[0] + x + other[0]) / 3, (one[1] + y + other[1]) / 3]);
    });
  }
}

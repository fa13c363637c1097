/** What the team has said of one person: where they are, and what they are advised to do. */

import { beside } from "./building.js";
import { distance_m } from "./words.js";

/** @import {Advice, Estimate, Person, Point} from "./types.js" */

export class PersonNews {
  /** @type {{body: Estimate, time_s: number} | null} */
  estimate = null;
  /** @type {Map<boolean, {body: Advice, time_s: number}>} the latest of the person's peer (true), and of a leader */
  advice = new Map();
  /** @type {Point | null} */
  truth = null;
  #speed_m_s;

  /** @param {number} speed_m_s the person's greatest */
  constructor(speed_m_s) {
    this.#speed_m_s = speed_m_s;
  }

  /** Time was wound back. */
  forget() {
    this.estimate = null;
    this.advice.clear();
  }

  /** @param {number} now_s @returns {Pick<Person, "estimate" | "within_m" | "walked_m" | "advice" | "truth">} */
  at(now_s) {
    const { truth } = this;
    return { estimate: this.#aged(now_s), ...this.#bound(now_s), advice: this.#adviceInForce(now_s), truth };
  }

  /**
   * On several hosts the person's peer may be out of the console's reach. Then the leader's word is all there is.
   * @param {number} now_s
   */
  #adviceInForce(now_s) {
    for (const onDevice of [true, false]) {
      const said = this.advice.get(onDevice);
      if (said && now_s < said.time_s + said.body.valid_for_s) return { body: said.body, onDevice };
    }
    return null;
  }

  /** The last word on where the person is, as old as it is by now. @param {number} now_s @returns {Estimate | null} */
  #aged(now_s) {
    if (!this.estimate) return null;
    const { body, time_s } = this.estimate;
    return { ...body, age_s: body.age_s === null ? null : body.age_s + now_s - time_s };
  }

  /**
   * The distance to the farthest corner of the person's region as seen from above, and what the person can have walked since.
   * @param {number} now_s
   */
  #bound(now_s) {
    if (!this.estimate?.body.center) return { within_m: null, walked_m: 0 };
    const { center, outline, age_s, storeys } = this.estimate.body;
    const corners = outline.flat().map((corner) => (storeys.length ? beside(corner, center) : corner));
    const farthest_m = corners.reduce((most_m, corner) => Math.max(most_m, distance_m(center, corner)), 0);
    // The team lets a region grow until it reports it. An announced position stays a point.
    const walked_s = now_s - this.estimate.time_s + (outline.length ? 0 : (age_s ?? 0));
    const walked_m = this.#speed_m_s * walked_s;
    return { within_m: farthest_m + walked_m, walked_m };
  }
}

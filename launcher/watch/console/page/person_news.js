/** What the team has said of one person: where they are, and what they are advised to do. */

import { CURRENT_S } from "./whereabouts.js";

/** @import {Advice, Estimate, Person, Point, Track} from "./types.js" */

export class PersonNews {
  /** @type {{body: Estimate, time_s: number} | null} */
  estimate = null;
  /**
   * @type {Map<boolean, {body: Advice, time_s: number}>} the latest advice from the person's peer (key true), and from
   *   a leader (key false)
   */
  advice = new Map();
  /** @type {Point | null} */
  truth = null;
  #speed_m_s;

  /** @param {number} speed_m_s the person's top speed */
  constructor(speed_m_s) {
    this.#speed_m_s = speed_m_s;
  }

  /** Time was wound back. */
  forget() {
    this.estimate = null;
    this.advice.clear();
  }

  /** @param {number} now_s @returns {Pick<Person, "estimate" | "track" | "within_m" | "walked_m" | "untold_s" | "advice" | "truth">} */
  at(now_s) {
    const [estimate, track, { truth }] = [this.#aged(now_s), this.#agedTrack(now_s), this];
    return { estimate, track, ...this.#bound(now_s), advice: this.#adviceInForce(now_s), truth };
  }

  /**
   * On several hosts the person's peer may be out of the console's reach. Then only the leader's advice is known.
   * @param {number} now_s
   */
  #adviceInForce(now_s) {
    for (const onDevice of [true, false]) {
      const said = this.advice.get(onDevice);
      if (said && now_s < said.time_s + said.body.valid_for_s) return { body: said.body, onDevice };
    }
    return null;
  }

  /**
   * The latest estimate of the person's position, with its present age.
   * @param {number} now_s
   * @returns {Estimate | null}
   */
  #aged(now_s) {
    if (!this.estimate) return null;
    const { body, time_s } = this.estimate;
    return { ...body, age_s: body.age_s === null ? null : body.age_s + now_s - time_s };
  }

  /**
   * The latest track. Until a newer track comes, its age and its radius grow.
   * @param {number} now_s
   * @returns {Track | null}
   */
  #agedTrack(now_s) {
    if (!this.estimate?.body.track) return null;
    const track = { likely: [], storey: "", is_lost: false, age_s: 0, path: [], ...this.estimate.body.track };
    const untold_s = now_s - this.estimate.time_s;
    if (untold_s < CURRENT_S) return track;
    return { ...track, age_s: track.age_s + untold_s, radius_m: track.radius_m + this.#speed_m_s * untold_s };
  }

  /** The team's bound, plus the distance that the person can have walked since the estimate. @param {number} now_s */
  #bound(now_s) {
    const untold_s = now_s - (this.estimate?.time_s ?? now_s);
    if (!this.estimate?.body.center) return { within_m: null, walked_m: 0, untold_s };
    const { within_m, outline, age_s } = this.estimate.body;
    // The team lets a region grow up to the time of the report. An announced position stays a point.
    const walked_m = this.#speed_m_s * (untold_s + (outline.length ? 0 : (age_s ?? 0)));
    return { within_m: (within_m ?? 0) + walked_m, walked_m, untold_s };
  }
}

/** The signals that the peers have measured on their links. No signal is ever taken from the radio's model. */

/** @import {LinkReport, Reading, SignalScale} from "./types.js" */

/** The same key for both directions of a link. @param {string[]} ends */
export function linkKey(ends) {
  return [...ends].sort().join(" ");
}

export class LinkReports {
  /** @type {Map<string, {body: LinkReport, time_s: number}>} the latest report of each peer */
  latest = new Map();

  /**
   * For each link, the worse of the recent measurements at its two ends. A link that either end has lost has no signal.
   * @param {number} now_s
   * @param {SignalScale} scale
   * @returns {Map<string, Reading>} by `linkKey`; only the links that have a signal
   */
  at(now_s, scale) {
    /** @type {Map<string, Reading>} */
    const readings = new Map();
    for (const [sender, { body, time_s }] of this.latest) {
      for (const { to, delivery, signal_dbm } of now_s <= time_s + scale.void_s ? body.links : []) {
        const key = linkKey([sender, to]);
        const other = readings.get(key) ?? { signal_dbm: Infinity, delivery: 1, time_s: -Infinity };
        readings.set(key, {
          signal_dbm: Math.min(other.signal_dbm, signal_dbm ?? Infinity),
          delivery: Math.min(other.delivery, delivery),
          time_s: Math.max(other.time_s, signal_dbm ? time_s : -Infinity),
        });
      }
    }
    return new Map([...readings].filter(([, { signal_dbm, delivery }]) => delivery && signal_dbm < Infinity));
  }
}

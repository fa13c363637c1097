/**
 * Detects whether the phone is at rest, which shows that the person obeys "Wait here". A phone that cannot tell never
 * counts as at rest.
 *
 * The step detector cannot tell this: a crawling person makes no steps, and the page repeats its warnings also
 * while it cannot reach the radio, where that detector runs.
 */

/** Any movement away from the spot shakes a carried phone by more than this. Breathing shakes it much less. */
const SHAKE_M_S2 = 1;

/** The phone is at rest after this time without a shake. */
const RESTS_MS = 2000;

/** Readings that are farther apart than this may have missed a shake. */
const GAP_MS = 500;

/** The resting level follows the readings with this time constant. */
const SETTLES_MS = 1000;

export class Stillness {
  #resting_m_s2 = 9.81;
  #read_ms = -Infinity;
  #shaken_ms = -Infinity;

  constructor() {
    window.addEventListener("devicemotion", ({ accelerationIncludingGravity: force }) => {
      if (force && force.x !== null) this.#read(Math.hypot(force.x, force.y ?? 0, force.z ?? 0));
    });
  }

  get isStill() {
    const now_ms = performance.now();
    return now_ms < this.#read_ms + GAP_MS && now_ms > this.#shaken_ms + RESTS_MS;
  }

  /** @param {number} force_m_s2 */
  #read(force_m_s2) {
    const now_ms = performance.now();
    const [since_ms, shake_m_s2] = [now_ms - this.#read_ms, force_m_s2 - this.#resting_m_s2];
    if (since_ms > GAP_MS || Math.abs(shake_m_s2) > SHAKE_M_S2) this.#shaken_ms = now_ms;
    this.#resting_m_s2 += shake_m_s2 * Math.min(1, since_ms / SETTLES_MS);
    this.#read_ms = now_ms;
  }
}

/** Whether the person stands, by the phone's accelerometer. A phone that cannot tell never says so. */

/** A step shakes a carried phone by more than this, and breathing by much less. */
const STEP_M_S2 = 1;

/** The person stands after so long without a step. */
const STANDS_MS = 2000;

/** Readings that are farther apart may have missed a step. */
const GAP_MS = 500;

/** The resting level follows the readings with this time constant. */
const SETTLES_MS = 1000;

export class Walking {
  #resting_m_s2 = 9.81;
  #read_ms = -Infinity;
  #stepped_ms = -Infinity;

  constructor() {
    window.addEventListener("devicemotion", ({ accelerationIncludingGravity: force }) => {
      if (force && force.x !== null) this.#read(Math.hypot(force.x, force.y ?? 0, force.z ?? 0));
    });
  }

  get stands() {
    const now_ms = performance.now();
    return now_ms < this.#read_ms + GAP_MS && now_ms > this.#stepped_ms + STANDS_MS;
  }

  /** An iPhone gives readings only if it is asked during a touch. */
  async ask() {
    await /** @type {any} */ (window).DeviceMotionEvent?.requestPermission?.().catch(() => {});
  }

  /** @param {number} force_m_s2 */
  #read(force_m_s2) {
    const now_ms = performance.now();
    const [since_ms, shake_m_s2] = [now_ms - this.#read_ms, force_m_s2 - this.#resting_m_s2];
    if (since_ms > GAP_MS || Math.abs(shake_m_s2) > STEP_M_S2) this.#stepped_ms = now_ms;
    this.#resting_m_s2 += shake_m_s2 * Math.min(1, since_ms / SETTLES_MS);
    this.#read_ms = now_ms;
  }
}

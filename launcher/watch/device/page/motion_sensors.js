/**
 * The phone's accelerometer, gyroscope and compass, in the same units and axes for all browsers.
 *
 * Browsers give no readings while the page is hidden or the screen is dark (Chromium's platform_event_controller.cc,
 * WebKit's Page.cpp).
 */

/** @typedef {[number, number, number]} Axes */
/** @typedef {[time_s: number, force_m_s2: Axes, turning_rad_s: Axes, compass_deg: number | null]} Reading */

const RAD = Math.PI / 180;

/** An iPhone gives readings only if it is asked during a touch. Returns whether the person has refused them. */
export async function askForMotion() {
  const { DeviceMotionEvent, DeviceOrientationEvent } = /** @type {any} */ (window);
  const [motion] = await Promise.allSettled([
    DeviceMotionEvent?.requestPermission?.(),
    DeviceOrientationEvent?.requestPermission?.(),
  ]);
  return motion.status === "fulfilled" && motion.value === "denied";
}

export class MotionSensors {
  /** Whether the last event had a force, but no turning rate. */
  lacksGyroscope = false;
  /** @type {number | null} the bearing of the phone's top */
  #compass_deg = null;
  /** @type {Axes} the upward direction in the phone's axes, according to the phone's orientation */
  #up = [0, 0, 0];
  /** The sum of the forces along the upward direction. */
  #upward_m_s2 = 0;

  /**
   * @param {(reading: Reading) => void} take is called with each reading, before `signed` has corrected the sign of its
   *   force
   */
  constructor(take) {
    window.addEventListener("devicemotion", (event) => this.#move(event, take));
    for (const kind of ["deviceorientation", "deviceorientationabsolute"])
      window.addEventListener(kind, (event) => this.#orient(/** @type {DeviceOrientationEvent} */ (event)));
    document.addEventListener("visibilitychange", () => {
      this.#compass_deg = null;
    });
  }

  /**
   * A reading whose force points up at rest, as the W3C specifies. On an iPhone it points down (WebKit's
   * WebCoreMotionManager.mm), which would mirror all turns. The phone's orientation shows which sign a browser has.
   * @param {Reading} reading
   * @returns {Reading}
   */
  signed([time_s, [x, y, z], turning, compass]) {
    return [time_s, this.#upward_m_s2 < 0 ? [-x, -y, -z] : [x, y, z], turning, compass];
  }

  /** @param {DeviceMotionEvent} event @param {(reading: Reading) => void} take */
  #move({ timeStamp, accelerationIncludingGravity: felt, rotationRate: rate }, take) {
    const force = axes([felt?.x, felt?.y, felt?.z], 1, 2);
    const turning = axes([rate?.alpha, rate?.beta, rate?.gamma], RAD, 3); // about x, y and z
    this.lacksGyroscope = Boolean(force && !turning);
    if (!force || !turning) return;
    this.#upward_m_s2 += force.reduce((sum, one, axis) => sum + one * (this.#up[axis] ?? 0), 0);
    take([Math.floor(timeStamp) / 1000, force, turning, this.#compass_deg]);
  }

  /** @param {DeviceOrientationEvent & {webkitCompassHeading?: number, webkitCompassAccuracy?: number}} event */
  #orient({ alpha, beta, gamma, absolute, webkitCompassHeading: heading, webkitCompassAccuracy: accuracy }) {
    if (beta === null || gamma === null) return;
    const level = Math.cos(beta * RAD);
    this.#up = [-level * Math.sin(gamma * RAD), Math.sin(beta * RAD), level * Math.cos(gamma * RAD)];
    // Safari reports the heading 0 with a negative accuracy if it has no heading.
    if (typeof heading === "number") this.#compass_deg = (accuracy ?? -1) < 0 ? null : Math.round(heading);
    else if (absolute && alpha !== null) this.#compass_deg = Math.round((level < 0 ? 540 : 720) - alpha) % 360;
  }
}

/**
 * Three values times a factor, rounded; null unless the browser has given all three.
 * @param {(number | null | undefined)[]} values @param {number} factor @param {number} digits
 */
function axes(values, factor, digits) {
  if (!values.every(Number.isFinite)) return null;
  return /** @type {Axes} */ (values.map((one) => Number((Number(one) * factor).toFixed(digits))));
}

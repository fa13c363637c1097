/** The words of both pages for a signal. launcher/watch/console/signal_scale.py sets the steps between the grades. */

/** @import {SignalScale} from "./types.js" */

/** From one bar to five. */
const GRADES = ["failing", "weak", "fair", "good", "strong"];

/** @param {number} signal_dbm @param {SignalScale} scale */
export function gradeOf(signal_dbm, { steps_dbm }) {
  const reached = steps_dbm.filter((step_dbm) => signal_dbm >= step_dbm).length;
  return { bars: 1 + reached, grade: GRADES[reached] };
}

/** @param {number} power_dbm */
export function inDbm(power_dbm) {
  return `${String(Math.round(power_dbm)).replace("-", "−")}\u00a0dBm`;
}

/** Turns positions from the frame of a storey's plan into that of the building, and back. Metres. */

/** @import {Pose} from "./drafts.js" */
/** @import {Point} from "./types.js" */

/** @param {Pose} pose @param {Point} point @returns {Point} */
export function toBuilding({ x, y, angle_rad }, [u, v]) {
  const [cos, sin] = [Math.cos(angle_rad), Math.sin(angle_rad)];
  return [x + cos * u - sin * v, y + sin * u + cos * v];
}

/** @param {Pose} pose @param {Point} point @returns {Point} */
export function toPlan({ x, y, angle_rad }, [u, v]) {
  return toBuilding({ x: 0, y: 0, angle_rad: -angle_rad }, [u - x, v - y]);
}

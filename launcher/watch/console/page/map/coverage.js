/** Where the team's radios reach, and which places they pass badly. */

/** @import {Look} from "./corrections.js" */
/** @import {Coverage} from "../types.js" */

/** The side of a place, and the least loss with which one is drawn. */
const PLACE_M = 1.5;
const SHOWN_DB = 4;

/** @type {Look} */
export const COVERED = {
  name: "radio reaches",
  meaning: "a person would be in contact here, as the robots stand",
  kinds: [],
  colour: "held",
  fill: 0.14,
};

/** @type {Look} */
export const LOSSY = {
  name: "bad for radio",
  meaning: "the team suspects that radio passes worse here than the plan says",
  kinds: [],
  colour: "broken",
  fill: 0.6,
  hatch: 4,
};

/**
 * @param {Coverage | null} coverage
 * @returns {[Look, Path2D][]} metres
 */
export function markCoverage(coverage) {
  if (!coverage) return [];
  const [covered, lossy, { pitch_m }] = [new Path2D(), new Path2D(), coverage];
  for (const [left, right, y] of coverage.covered) covered.rect(left, y - pitch_m / 2, right - left, pitch_m + 0.01);
  const places = coverage.learned.places.filter(([, , loss_db]) => loss_db >= SHOWN_DB);
  for (const [x, y] of places) lossy.rect(x - PLACE_M / 2, y - PLACE_M / 2, PLACE_M, PLACE_M);
  return places.length
    ? [
        [COVERED, covered],
        [LOSSY, lossy],
      ]
    : [[COVERED, covered]];
}

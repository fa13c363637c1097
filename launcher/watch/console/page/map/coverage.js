/** Shows where the team's radios reach, which places weaken their signals, and where no chain can reach. */

/** @import {Look} from "./corrections.js" */
/** @import {Coverage, Reach, Strip} from "../types.js" */

/** The side length of a place, and the least loss at which a place is drawn. */
const PLACE_M = 1.5;
const SHOWN_DB = 4;

/** @type {Look} */
export const COVERED = {
  name: "radio reaches",
  meaning: "there would be contact here, as the robots stand",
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

/** @type {Look} */
export const BEYOND = {
  name: "likely out of reach",
  meaning: "no chain of the robots that still serve is expected to reach here",
  kinds: [],
  colour: "shaky",
  fill: 0.5,
  hatch: 9,
};

/**
 * @param {Coverage | null} coverage
 * @param {Reach | null} reach
 * @returns {[Look, Path2D][]} metres
 */
export function markCoverage(coverage, reach) {
  /** @type {[Look, Path2D][]} */
  const marks = reach?.beyond.length ? [[BEYOND, joined(reach.beyond, reach.pitch_m)]] : [];
  if (!coverage) return marks;
  marks.push([COVERED, joined(coverage.covered, coverage.pitch_m)]);
  const lossy = new Path2D();
  const places = coverage.learned.places.filter(([, , loss_db]) => loss_db >= SHOWN_DB);
  for (const [x, y] of places) lossy.rect(x - PLACE_M / 2, y - PLACE_M / 2, PLACE_M, PLACE_M);
  return places.length ? [...marks, [LOSSY, lossy]] : marks;
}

/** @param {Strip[]} strips @param {number} pitch_m */
function joined(strips, pitch_m) {
  const path = new Path2D();
  for (const [left, right, y] of strips) path.rect(left, y - pitch_m / 2, right - left, pitch_m + 0.01);
  return path;
}

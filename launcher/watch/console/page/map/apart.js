/** Moves overlapping signs apart, so that each sign can be seen and touched. */

import { distance_m as distance } from "../words.js";

/** @import {Moment, Point} from "../types.js" */

/**
 * @typedef {{name: string, at: Point, radius: number, ease: number}} Sign pixels; a sign with a greater `ease` moves
 *   farther
 */

const BASE_PX = 13;
const PERSON_PX = 16;
const GAP_PX = 2;
const ROUNDS = 12;

/**
 * Where to draw everybody. The base station and a single person stay at their places, relays and the persons of a crew
 * near theirs; spares make room.
 * @param {Moment} moment
 * @param {(name: string) => Point | null} screen place of a peer, pixels
 * @param {(name: string) => number} radius of a robot, pixels
 */
export function placeSigns({ peers, relays, persons, isCrew }, screen, radius) {
  /** @type {Sign[]} */
  const signs = [];
  const add = (/** @type {string} */ name, /** @type {number} */ size, /** @type {number} */ ease) => {
    const at = screen(name);
    if (at) signs.push({ name, at, radius: size, ease });
  };
  for (const { name, role } of peers.values()) {
    if (role === "base_station") add(name, BASE_PX, 0);
    else if (role === "robot") add(name, radius(name), relays.has(name) ? 0.2 : 1);
  }
  for (const { name } of persons) add(name, PERSON_PX, isCrew ? 0.1 : 0);
  return movedApart(signs);
}

/**
 * Positions near the true positions, chosen so that signs do not overlap. O(n²).
 * @param {Sign[]} signs
 * @returns {Map<string, Point>} pixels, by name
 */
function movedApart(signs) {
  const places = signs.map(({ at: [x, y] }) => /** @type {Point} */ ([x, y]));
  for (let round = 0, crowded = true; crowded && round < ROUNDS; round++) {
    crowded = false;
    for (let i = 0; i < signs.length; i++) {
      for (let j = 0; j < i; j++) {
        const [one, other] = [places[i], places[j]];
        const away = distance(one, other);
        const lacks = signs[i].radius + signs[j].radius + GAP_PX - away;
        if (lacks < 0.5 || !(signs[i].ease + signs[j].ease)) continue;
        crowded = true;
        const [x, y] =
          away > 0.01 ? [(one[0] - other[0]) / away, (one[1] - other[1]) / away] : [Math.cos(i), Math.sin(i)];
        const share = signs[i].ease / (signs[i].ease + signs[j].ease);
        places[i] = [one[0] + share * lacks * x, one[1] + share * lacks * y];
        places[j] = [other[0] - (1 - share) * lacks * x, other[1] - (1 - share) * lacks * y];
      }
    }
  }
  return new Map(signs.map(({ name }, i) => [name, places[i]]));
}

/** The named rooms of the map: which room contains a position, and where a room's name can stand. */

import { Building } from "./building.js";
import { place } from "./words.js";

/** @import {MapRoom, Point} from "./types.js" */

/** A position this near to a room counts as inside the room, as in the team's alarms. */
const DOORWAY_M = 0.15;

/** Number of candidate positions along each side of a room, in the search for the room's most open position. */
const SAMPLES = 15;

/** @typedef {{name: string, at: Point, width_m: number, height_m: number}} Space for a name, centred on `at` */

export class Rooms {
  /** @type {MapRoom[]} the smallest first */
  #rooms;
  /** @type {Space[]} the smallest room first */
  spaces;

  /** @param {MapRoom[]} rooms of all storeys */
  constructor(rooms = [], building = new Building()) {
    this.building = building;
    this.#rooms = [...rooms].sort((one, other) => area(one.outline) - area(other.outline));
    this.spaces = this.#rooms.map(spaceOf);
  }

  /** The name of the smallest room that holds a position; empty if none does. @param {Point} point */
  at(point) {
    const room =
      this.#rooms.find(({ outline }) => depth(outline, point) >= 0) ??
      this.#rooms.find(({ outline }) => depth(outline, point) >= -DOORWAY_M);
    return room?.name ?? "";
  }

  /** A position in words: "Office 3 (12.1, 4.0)", and in a building with "on storey first". @param {Point} point */
  describe(point) {
    const [name, there] = [this.at(point), place(this.building.inFrame(point))];
    return `${name ? `${name} (${there})` : there} ${this.building.describeLayer(point)}`.trimEnd();
  }
}

/** @param {Point[]} ring @returns {[Point, Point][]} */
function edges(ring) {
  return ring.map((point, i) => [point, ring[(i + 1) % ring.length]]);
}

/** @param {Point[]} ring */
function area(ring) {
  return Math.abs(edges(ring).reduce((sum, [[x0, y0], [x1, y1]]) => sum + x0 * y1 - x1 * y0, 0)) / 2;
}

/**
 * Where a ring crosses the line through a point along an axis, as offsets from that point.
 * @param {Point[]} ring
 * @param {Point} point
 * @param {0 | 1} axis
 */
function crossings(ring, point, axis) {
  const across = 1 - axis;
  return edges(ring)
    .filter(([a, b]) => a[across] > point[across] !== b[across] > point[across])
    .map(([a, b]) => a[axis] + ((b[axis] - a[axis]) * (point[across] - a[across])) / (b[across] - a[across]))
    .map((crossing) => crossing - point[axis]);
}

/** The distance of a point from a ring; negative outside. @param {Point[]} ring @param {Point} point */
function depth(ring, point) {
  const distances = edges(ring).map(([a, b]) => {
    const [dx, dy, x, y] = [b[0] - a[0], b[1] - a[1], point[0] - a[0], point[1] - a[1]];
    const share = Math.min(1, Math.max(0, (x * dx + y * dy) / (dx * dx + dy * dy || 1)));
    return Math.hypot(x - share * dx, y - share * dy);
  });
  const isInside = crossings(ring, point, 0).filter((offset) => offset > 0).length % 2 === 1;
  return (isInside ? 1 : -1) * Math.min(...distances);
}

/**
 * The most open position of a room. Among nearly equal positions, the most central is chosen.
 * @param {MapRoom} room
 * @returns {Space}
 */
function spaceOf({ name, outline }) {
  const [xs, ys] = [0, 1].map((axis) => {
    const values = outline.map((point) => point[axis]);
    const [least, most] = [Math.min(...values), Math.max(...values)];
    return Array.from({ length: SAMPLES }, (_, i) => least + ((most - least) * (i + 0.5)) / SAMPLES);
  });
  const middle = (SAMPLES - 1) / 2;
  const samples = xs.flatMap((x) =>
    ys.map((y) => {
      const at = /** @type {Point} */ ([x, y]);
      return { at, worth: depth(outline, at) - 0.05 * Math.hypot(x - xs[middle], y - ys[middle]) };
    }),
  );
  const { at } = samples.reduce((best, one) => (one.worth > best.worth ? one : best));
  const reach = (/** @type {0 | 1} */ axis) => 2 * Math.min(...crossings(outline, at, axis).map(Math.abs));
  const isInside = depth(outline, at) > 0;
  return { name, at, width_m: isInside ? reach(0) : 0, height_m: isInside ? reach(1) : 0 };
}

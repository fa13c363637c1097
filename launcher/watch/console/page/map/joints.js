/** Draws the flights and lifts that touch a storey, in their true places. */

import { distance_m } from "../words.js";
import { paint } from "./corrections.js";
import { markCoverage } from "./coverage.js";

/** @import {Look} from "./corrections.js" */
/** @import {Palette} from "./palette.js" */
/** @import {Space} from "../rooms.js" */
/** @import {StoreyView} from "./storey_view.js" */
/** @import {Coverage, Point, Reach} from "../types.js" */

/** The depth of a step. Fewer steps are drawn if they would be closer together than `TREAD_PX` pixels. */
const TREAD_M = 0.3;
const TREAD_PX = 4;

/** The words at the end of a flight stand this far in front of it, in a square of side `WORDS_M`. */
const WORDS_BEFORE_M = 1;
const WORDS_M = 2.4;

/** @typedef {{path: Point[], width_m: number}} Steps the middle line from the foot to the head, in the frame */

export class Joints {
  /** @type {Space[]} the spaces for the labels that say where each flight or lift leads */
  spaces = [];
  /** @type {(Steps & {layer: number, near: Path2D, radio: [Look, Path2D][]})[]} `near`: the half at this storey */
  #flights = [];
  /** @type {Point[][]} */
  #cabins = [];
  #storey;

  /** @param {StoreyView} view */
  constructor(view) {
    const { building, storey } = view;
    this.#storey = view;
    for (const [number, { path: positions, foot, head, width_m }] of building.flights.entries()) {
      if (foot !== storey && head !== storey) continue;
      const path = positions.map((position) => building.inFrame(position));
      const outward = foot === storey ? path : [...path].reverse();
      const near = band({ path: shortened(outward, length_m(path) / 2), width_m });
      this.#flights.push({ path, width_m, layer: building.storeys.length + number, near, radio: [] });
      const name = foot === storey ? `up to ${building.storeys[head].name}` : `down to ${building.storeys[foot].name}`;
      this.spaces.push({ name, at: along(outward, -WORDS_BEFORE_M).at, width_m: WORDS_M, height_m: WORDS_M });
    }
    for (const lift of building.lifts.filter(({ storeys }) => storeys.includes(storey))) {
      const cabin = lift.outline.map((position) => building.inFrame(position));
      const [[left, right], [bottom, top]] = spans(cabin);
      this.#cabins.push(cabin);
      const at = /** @type {Point} */ ([(left + right) / 2, (bottom + top) / 2]);
      this.spaces.push({ name: lift.kind ?? "lift", at, width_m: right - left, height_m: top - bottom });
    }
  }

  /** @param {Coverage | null} coverage @param {Reach | null} reach both of the whole building */
  setCoverage(coverage, reach) {
    for (const flight of this.#flights) {
      const { layer } = flight;
      flight.radio = markCoverage(this.#storey.coverageOf(coverage, layer), this.#storey.reachOf(reach, layer));
    }
  }

  /**
   * In a stairwell, one flight lies above another. Of each flight, the half that is nearer to this storey is shown.
   * @param {CanvasRenderingContext2D} context in metres of the frame
   * @param {number} pixel metres
   * @param {Palette} colours
   */
  draw(context, pixel, colours) {
    for (const cabin of this.#cabins) drawCabin(context, cabin, pixel, colours);
    for (const isNear of [false, true]) {
      for (const flight of this.#flights) {
        context.save();
        context.clip(isNear ? flight.near : band(flight));
        context.fillStyle = colours.floor;
        context.fill(band(flight));
        for (const [look, path] of flight.radio) paint(context, look, path, pixel, colours);
        drawSteps(context, flight, pixel, colours);
        context.restore();
      }
    }
  }
}

/**
 * The steps of a flight, with arrowheads that point upward. A turn is a landing, and has no steps.
 * @param {CanvasRenderingContext2D} context
 * @param {Steps} flight in the context's units
 * @param {number} pixel in the context's units
 * @param {Palette} colours
 */
export function drawSteps(context, { path, width_m }, pixel, colours) {
  const [whole_m, half_m, turns] = [length_m(path), width_m / 2, path.slice(1, -1)];
  const steps = Math.max(1, Math.floor(whole_m / Math.max(TREAD_M, TREAD_PX * pixel)));
  /** @param {number} at_m @param {Point[]} corners onward, and to the left */
  const line = (at_m, corners) => {
    const { at, way } = along(path, at_m);
    const points = corners.map(([on, left]) => [
      at[0] + on * way[0] - left * way[1],
      at[1] + on * way[1] + left * way[0],
    ]);
    context.moveTo(points[0][0], points[0][1]);
    for (const [x, y] of points) context.lineTo(x, y);
  };
  context.save();
  context.beginPath();
  for (let step = 0; step <= steps; step++) {
    const at_m = (whole_m * step) / steps;
    if (turns.some((turn) => distance_m(turn, along(path, at_m).at) < half_m)) continue;
    line(at_m, [
      [0, -half_m],
      [0, half_m],
    ]);
  }
  [context.strokeStyle, context.lineWidth, context.globalAlpha] = [colours.wall, pixel, 0.55];
  context.stroke();
  context.beginPath();
  const size_m = Math.min(0.55 * half_m, 9 * pixel);
  for (const share of [0.22, 0.78]) {
    line(share * whole_m, [
      [-size_m / 2, -size_m],
      [size_m / 2, 0],
      [-size_m / 2, size_m],
    ]);
  }
  [context.strokeStyle, context.lineWidth, context.globalAlpha] = [colours.ink, 2.5 * pixel, 1];
  context.lineCap = context.lineJoin = "round";
  context.stroke();
  context.restore();
}

/**
 * A lift, crossed out as on a plan.
 * @param {CanvasRenderingContext2D} context
 * @param {Point[]} cabin in the context's units
 * @param {number} pixel in the context's units
 * @param {Palette} colours
 */
export function drawCabin(context, cabin, pixel, colours) {
  const [[left, right], [bottom, top]] = spans(cabin);
  context.save();
  context.beginPath();
  for (const corner of cabin) context.lineTo(...corner);
  context.closePath();
  [context.strokeStyle, context.lineWidth] = [colours.soft, 1.5 * pixel];
  context.stroke();
  context.clip();
  context.beginPath();
  for (const [from, to] of [
    [bottom, top],
    [top, bottom],
  ]) {
    context.moveTo(left, from);
    context.lineTo(right, to);
  }
  context.lineWidth = pixel;
  context.stroke();
  context.restore();
}

/** The least and the greatest x of some points, and their least and greatest y. @param {Point[]} points */
export function spans(points) {
  return [0, 1].map((axis) => [
    points.reduce((least, point) => Math.min(least, point[axis]), Infinity),
    points.reduce((most, point) => Math.max(most, point[axis]), -Infinity),
  ]);
}

/** @param {Point[]} path */
function length_m(path) {
  return path.slice(1).reduce((sum, point, i) => sum + distance_m(path[i], point), 0);
}

/**
 * The point at the distance `at_m` along a path, the path's direction there, and the corners before that point. Beyond
 * its ends, the path continues in a straight line.
 * @param {Point[]} path
 * @param {number} at_m
 * @returns {{at: Point, way: Point, passed: Point[]}}
 */
function along(path, at_m) {
  let [i, left_m] = [1, at_m];
  for (; i < path.length - 1 && left_m > distance_m(path[i - 1], path[i]); i++)
    left_m -= distance_m(path[i - 1], path[i]);
  const [[x, y], way] = [path[i - 1], direction(path[i - 1], path[i])];
  return { at: [x + left_m * way[0], y + left_m * way[1]], way, passed: path.slice(0, i) };
}

/** The beginning of a path. @param {Point[]} path @param {number} to_m */
function shortened(path, to_m) {
  const { at, passed } = along(path, to_m);
  return [...passed, at];
}

/** @param {Point} from @param {Point} to @returns {Point} a unit vector */
function direction(from, to) {
  const apart = distance_m(from, to) || 1;
  return [(to[0] - from[0]) / apart, (to[1] - from[1]) / apart];
}

/** The area that a flight covers. @param {Steps} flight */
function band({ path, width_m }) {
  const ways = path.slice(1).map((point, i) => direction(path[i], point));
  const [left, right] = [width_m / 2, -width_m / 2].map((side_m) =>
    path.map(([x, y], i) => {
      const [one, other] = [ways[Math.max(0, i - 1)], ways[Math.min(i, ways.length - 1)]];
      const mitre_m = side_m / Math.max(0.1, 1 + one[0] * other[0] + one[1] * other[1]);
      return [x - mitre_m * (one[1] + other[1]), y + mitre_m * (one[0] + other[0])];
    }),
  );
  const outline = new Path2D();
  for (const [x, y] of [...left, ...right.reverse()]) outline.lineTo(x, y);
  outline.closePath();
  return outline;
}

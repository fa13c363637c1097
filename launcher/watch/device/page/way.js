/** The way back, in words and as a drawing. A phone has no heading on the map, so the first stretch points upward. */

import { climbed } from "./building.js";
import { distance_m } from "./words.js";

/** @import {Building} from "./building.js" */
/** @import {Point} from "./types.js" */

/** A smaller bend than this does not count as a turn, and a shorter stretch is not mentioned. */
const TURN_RAD = Math.PI / 5;
const STRETCH_M = 0.5;

/** Greatest number of stretches that are described. More could not be read at a glance. */
const MOST_TOLD = 3;

/**
 * @param {Point[]} way metres, in the frame of the map
 * @returns {Point[]} its corners, at least a stretch apart
 */
function corners(way) {
  const kept = way.slice(0, 1);
  for (const point of way) if (distance_m(point, kept[kept.length - 1]) >= STRETCH_M) kept.push(point);
  return kept;
}

/** @param {Point} from @param {Point} to */
function heading_rad(from, to) {
  return Math.atan2(to[1] - from[1], to[0] - from[0]);
}

/**
 * Such as "About 4 m, then left 3 m.", or "About 4 m, then the stairs down to ground."; empty if the way is not known.
 * @param {Point[]} way positions
 * @param {Building} building
 */
export function describeWay(way, building) {
  /** @type {Point[][]} each in one layer */
  const pieces = [];
  for (const [i, position] of way.entries()) {
    if (!i || building.layerOf(position) !== building.layerOf(way[i - 1])) pieces.push([]);
    pieces[pieces.length - 1].push(position);
  }
  const told = pieces.flatMap((piece, i) => {
    const [flight, next] = [building.flightAt(piece[0]), pieces[i + 1]?.[0]];
    if (flight) {
      const [first, last] = [piece[0], piece[piece.length - 1]].map((position) => climbed(flight, position));
      const isUp = next ? building.layerOf(next) === flight.head : last > first;
      const goal = next ? ` to ${building.nameLayer(next)}` : "";
      return next || last !== first ? [`the stairs ${isUp ? "up" : "down"}${goal}`] : [];
    }
    const ride = next && !building.flightAt(next) ? [`the lift to ${building.nameLayer(next)}`] : [];
    return [...describeStretches(piece), ...ride];
  });
  if (!told.length) return "";
  const words = `${told.slice(0, MOST_TOLD).join(", then ")}${told.length > MOST_TOLD ? ", and on." : "."}`;
  return `${words.startsWith("the") ? "Take" : "About"} ${words}`;
}

/** Such as "4 m" and "left 3 m". @param {Point[]} way in one layer */
function describeStretches(way) {
  const points = corners(way);
  /** @type {{turn: string, length_m: number, heading_rad: number}[]} */
  const stretches = [];
  for (let i = 1; i < points.length; i++) {
    const [length_m, heading] = [distance_m(points[i - 1], points[i]), heading_rad(points[i - 1], points[i])];
    const last = stretches[stretches.length - 1];
    const bend = last ? Math.atan2(Math.sin(heading - last.heading_rad), Math.cos(heading - last.heading_rad)) : 0;
    if (last && Math.abs(bend) < TURN_RAD) last.length_m += length_m;
    else
      stretches.push({ turn: last ? (bend > 0 ? "left\u00a0" : "right\u00a0") : "", length_m, heading_rad: heading });
  }
  return stretches.map(({ turn, length_m }) => `${turn}${Math.round(length_m)}\u00a0m`);
}

/**
 * @param {Element} drawing of 100 by 100 units, with a line and two circles
 * @param {Point[]} way
 */
export function drawWay(drawing, way) {
  const points = corners(way);
  drawing.classList.toggle("known", points.length > 1);
  if (points.length < 2) return;
  const ahead = heading_rad(points[0], points[1]);
  const [cos, sin] = [Math.cos(ahead), Math.sin(ahead)];
  const turned = points.map(([x, y]) => [x * sin - y * cos, -(x * cos + y * sin)]); // to the right, and down
  const spans = [0, 1]
    .map((axis) => turned.map((point) => point[axis]))
    .map((all) => [Math.min(...all), Math.max(...all)]);
  const scale = 80 / Math.max(...spans.map(([least, most]) => most - least));
  const drawn = turned.map((point) =>
    spans.map(([least, most], axis) => 50 + scale * (point[axis] - (least + most) / 2)),
  );
  const [line, from, to] = drawing.children;
  line.setAttribute("points", drawn.join(" "));
  from.setAttribute("transform", `translate(${drawn[0]})`);
  to.setAttribute("transform", `translate(${drawn[drawn.length - 1]})`);
}

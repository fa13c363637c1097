/** Draws keep-out and speed zones, for the console and the editor. They differ in pattern, and not only in colour. */

import { paint } from "./corrections.js";

/** @import {Look} from "./corrections.js" */
/** @import {Label} from "./labels.js" */
/** @import {Palette} from "./palette.js" */
/** @import {Point, Zone} from "../types.js" */
/** @import {View} from "./view.js" */

/** @type {Look} */
export const KEEP_OUT = {
  name: "robots keep out",
  meaning: "keep-out zone: only people may enter",
  kinds: [],
  colour: "broken",
  fill: 0.25,
  hatch: 7,
  isCrossed: true,
  edge: [],
};

/** @type {Look} */
export const SLOW = {
  name: "robots drive slowly",
  meaning: "speed zone: robots keep the limit that is written there",
  kinds: [],
  colour: "shaky",
  fill: 0.16,
  edge: [9, 4],
};

/** A label stands in the middle of its zone. If a room's name is there, the label stands below or above that name. */
const SIDES = [
  [0, 0],
  [0, 1],
  [0, -1],
];
const GAP_PX = 18;

/** The looks that some zones have. @param {Zone[]} zones */
export function looksOf(zones) {
  return [KEEP_OUT, SLOW].filter((look) => zones.some((zone) => lookOf(zone) === look));
}

/**
 * @param {CanvasRenderingContext2D} context in pixels of the page
 * @param {Zone[]} zones
 * @param {View} view
 * @param {Palette} colours
 */
export function drawZones(context, zones, view, colours) {
  for (const zone of zones) {
    const path = new Path2D();
    for (const ring of [zone.outline, ...zone.holes]) {
      path.moveTo(...view.toScreen(ring[0]));
      for (const corner of ring) path.lineTo(...view.toScreen(corner));
      path.closePath();
    }
    paint(context, lookOf(zone), path, 1, colours);
  }
}

/** @param {Zone[]} zones @param {View} view @param {Palette} colours @returns {Label[]} */
export function labelZones(zones, view, colours) {
  return zones
    .filter(({ label }) => label)
    .map((zone) => ({
      text: zone.label,
      at: view.toScreen(zone.middle),
      gap: GAP_PX,
      colour: colours[lookOf(zone).colour],
      weight: 600,
      needed: false,
      sides: SIDES,
    }));
}

/** A zone in another frame. @param {Zone} zone @param {(position: Point) => Point} move @returns {Zone} */
export function moveZone(zone, move) {
  const [outline, ...holes] = [zone.outline, ...zone.holes].map((ring) => ring.map(move));
  return { ...zone, outline, holes, middle: move(zone.middle) };
}

/** @param {Zone} zone */
function lookOf({ keeps_out }) {
  return keeps_out ? KEEP_OUT : SLOW;
}

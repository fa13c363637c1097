/**
 * Draws what is only probable: the circle around a person with steps or around a dropped router, and the walked path.
 */

import { isLocated } from "../whereabouts.js";

/** @import {Look} from "./corrections.js" */
/** @import {Palette} from "./palette.js" */
/** @import {Moment, Point} from "../types.js" */

/** @typedef {(context: CanvasRenderingContext2D, middle: Point, colours: Palette) => void} Sample */
/** @typedef {Pick<Look, "name" | "meaning"> & {draw: Sample}} Sign an entry of the legend and of the help */

/** @type {Sign} */
const CIRCLE = {
  name: "probably here",
  meaning: "the person is in this circle 95 times in 100; dashed: their steps are old",
  draw: (context, middle, colours) => drawCircle(context, middle, 7, colours.person, true),
};

/** @type {Sign} */
const WALKED = {
  name: "path walked",
  meaning: "the path that the person has probably walked",
  draw: (context, [x, y], colours) => {
    const path = [-9, 0, 9].map((right) => /** @type {Point} */ ([x + right, y + (right ? 3 : -3)]));
    drawWalked(context, path, colours);
  },
};

/** @type {Sign} */
const ROUTER_ERROR = {
  name: "router’s error",
  meaning: "a router that a person has put down is probably in this circle",
  draw: (context, middle, colours) => drawCircle(context, middle, 7, colours.soft, false),
};

export const LIKELY_SIGNS = [CIRCLE, WALKED, ROUTER_ERROR];

/** The signs from the list above that occur in a moment. @param {Moment} moment */
export function likelySignsOf({ persons, routerErrors_m }) {
  const hasTrack = persons.some((person) => !person.outside && isLocated(person.track));
  return [...(hasTrack ? [CIRCLE, WALKED] : []), ...(routerErrors_m.size ? [ROUTER_ERROR] : [])];
}

/**
 * @param {CanvasRenderingContext2D} context whose opacity is kept as a factor
 * @param {Point} at pixels
 * @param {number} radius pixels
 * @param {string} colour
 * @param {boolean} isFirm false: the circle is dashed and fainter
 */
export function drawCircle(context, at, radius, colour, isFirm) {
  context.save();
  context.beginPath();
  context.arc(...at, radius, 0, 2 * Math.PI);
  context.strokeStyle = context.fillStyle = colour;
  context.lineWidth = isFirm ? 2 : 1.5;
  context.setLineDash(isFirm ? [] : [5, 4]);
  context.stroke();
  context.globalAlpha *= isFirm ? 0.22 : 0.07;
  context.fill();
  context.restore();
}

/**
 * A dotted line, which differs from links and from planned paths.
 * @param {CanvasRenderingContext2D} context
 * @param {Point[]} path pixels, from the oldest corner
 * @param {Palette} colours
 */
export function drawWalked(context, path, colours) {
  context.save();
  context.beginPath();
  for (const corner of path) context.lineTo(...corner);
  context.strokeStyle = colours.person;
  context.lineWidth = 3.5;
  context.lineCap = context.lineJoin = "round";
  context.setLineDash([0, 7]);
  context.stroke();
  context.restore();
}

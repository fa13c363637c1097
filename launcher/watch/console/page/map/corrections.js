/** The appearance of the differences from the plan. The kinds differ in pattern, and not only in colour. */

import { hatching } from "./palette.js";

/** @import {Palette} from "./palette.js" */
/** @import {AreaKind, Point} from "../types.js" */

/**
 * @typedef {object} Look
 * @property {string} name for the legend
 * @property {string} meaning for the help
 * @property {AreaKind[]} kinds the kinds of area with this look; none if the floor draws the look itself
 * @property {keyof Palette} colour
 * @property {number} fill opacity
 * @property {number} [hatch] gap between slanted lines, pixels; they replace the plain fill
 * @property {boolean} [isCrossed] whether the slanted lines run both ways
 * @property {number[]} [edge] dashes of the outline, pixels; without it there is no outline
 */

/** @type {Look} */
export const UNEXPLORED = {
  name: "unexplored",
  meaning: "unexplored: no robot has scanned it",
  kinds: [],
  colour: "unexplored",
  fill: 0.45,
  hatch: 7,
};

/** @type {Look} */
export const GAINED = {
  name: "new floor",
  meaning: "scanners see floor where the plan has a wall",
  kinds: [],
  colour: "gained",
  fill: 0.55,
};

/** @type {Look[]} later looks are drawn over earlier looks */
export const LOOKS = [
  UNEXPLORED,
  GAINED,
  {
    name: "doubted walls",
    meaning: "doubted walls: there may be floor behind them",
    kinds: ["doubted"],
    colour: "shaky",
    fill: 0.1,
    edge: [2, 4],
  },
  {
    name: "seen through",
    meaning: "seen through: robots stay out until an operator opens it",
    kinds: ["seen_through"],
    colour: "found",
    fill: 0.8,
    hatch: 6,
    edge: [],
  },
  { name: "opened", meaning: "opened by an operator", kinds: ["opened"], colour: "ordered", fill: 0.1, edge: [6, 4] },
  {
    name: "stops wheels",
    meaning: "stops wheels, but not sight",
    kinds: ["thin", "blocked"],
    colour: "found",
    fill: 0.12,
    edge: [],
  },
  {
    name: "obstacle",
    meaning: "obstacle or shut door that the plan lacks",
    kinds: ["obstacle"],
    colour: "found",
    fill: 1,
    edge: [],
  },
  {
    name: "closed",
    meaning: "closed by an operator",
    kinds: ["closed"],
    colour: "ordered",
    fill: 1,
    hatch: 4,
    edge: [],
  },
];

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Look} look
 * @param {Path2D} path in the context's units
 * @param {number} pixel in the context's units
 * @param {Palette} colours
 */
export function paint(context, { colour, fill, hatch, isCrossed, edge }, path, pixel, colours) {
  context.save();
  context.fillStyle = context.strokeStyle = colours[colour];
  if (hatch) {
    const pattern = hatching(context, colours[colour], hatch, isCrossed);
    pattern.setTransform(new DOMMatrix().scale(pixel, pixel * Math.sign(context.getTransform().d)));
    context.fillStyle = pattern;
  }
  context.globalAlpha = fill;
  context.fill(path);
  if (edge) {
    context.globalAlpha = 1;
    context.lineWidth = 1.5 * pixel;
    context.setLineDash(edge.map((length) => length * pixel));
    context.stroke(path);
  }
  context.restore();
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Look} look
 * @param {[number, number, number, number]} box left, top, width and height, pixels
 * @param {Palette} colours
 */
export function drawSample(context, look, box, colours) {
  const path = new Path2D();
  path.rect(...box);
  paint(context, look === UNEXPLORED ? { ...look, fill: 1 } : look, path, 1, colours); // too faint at this size
}

/**
 * The area that an operator is marking.
 * @param {CanvasRenderingContext2D} context
 * @param {Point} from
 * @param {Point} to opposite corners, pixels
 * @param {Palette} colours
 */
export function drawBox(context, [x0, y0], [x1, y1], colours) {
  const path = new Path2D();
  path.rect(x0, y0, x1 - x0 || 2, y1 - y0 || 2);
  paint(context, { ...GAINED, colour: "ink", fill: 0.12, edge: [] }, path, 1, colours);
}

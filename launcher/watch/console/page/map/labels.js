/**
 * Draws names beside the signs, without overlaps. Where there is no room, a needed name moves away and gets a line to
 * its sign. Other names are left out.
 */

import { FONT } from "./marks.js";

/** @import {Palette} from "./palette.js" */
/** @import {Point} from "../types.js" */

const HEIGHT_PX = 17;

/** The offsets (right, down) from a sign at which its name can stand; the best first. */
const PLACES = [
  [1, 0],
  [-1, 0],
  [0, -1],
  [0, 1],
  [1, -1],
  [1, 1],
  [-1, -1],
  [-1, 1],
];

/** Greatest distance by which a needed name moves away from its sign, in lines of text. */
const FARTHEST = 12;

/**
 * @typedef {object} Label
 * @property {string} text
 * @property {Point} at the position of its sign, pixels
 * @property {number} gap the room that the sign needs, pixels
 * @property {string} colour
 * @property {number} weight of the font
 * @property {boolean} needed
 * @property {number[][]} [sides] the offsets at which it can stand, instead of the usual ones
 */
/** @typedef {[number, number, number, number]} Box left, top, right, bottom */

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Label[]} labels the most important first
 * @param {Palette} colours
 * @param {Box[]} written other text on the map
 * @returns {Box[]} that text, and the labels
 */
export function drawLabels(context, labels, colours, written = []) {
  /** @type {Box[]} */
  const signs = labels.map(({ at: [x, y], gap }) => [x - gap, y - gap, x + gap, y + gap]);
  const texts = [...written];
  const { clientWidth, clientHeight } = context.canvas;
  const isInside = (/** @type {Box} */ box) =>
    box[0] > 0 && box[1] > 0 && box[2] < clientWidth && box[3] < clientHeight;
  context.save();
  context.textAlign = "left";
  context.textBaseline = "middle";
  context.lineJoin = "round";
  for (const [number, label] of labels.entries()) {
    if (!overlap(signs[number], [0, 0, clientWidth, clientHeight])) continue;
    context.font = `${label.weight} 13px ${FONT}`;
    const boxes = boxesOf(label, context.measureText(label.text).width);
    const isLegible = (/** @type {Box} */ box) => !texts.some((other) => overlap(box, other));
    const hidesSign = (/** @type {Box} */ box) => signs.some((sign, i) => i !== number && overlap(box, sign));
    const best = boxes.find((box) => isInside(box) && isLegible(box) && !hidesSign(box));
    const box = best ?? (label.needed && boxes.find(isLegible));
    if (!box) continue;
    texts.push(box);
    if (boxes.indexOf(box) >= PLACES.length) drawLeader(context, label, box);
    const [left, middle] = [box[0] + 2, (box[1] + box[3]) / 2 + 0.5];
    context.lineWidth = 4;
    context.strokeStyle = colours.panel;
    context.strokeText(label.text, left, middle);
    context.fillStyle = label.colour;
    context.fillText(label.text, left, middle);
  }
  context.restore();
  return texts;
}

/**
 * Where a name may stand, the best first.
 * @param {Label} label
 * @param {number} width of its text, pixels
 * @returns {Box[]}
 */
function boxesOf({ at: [x, y], gap, needed, sides = PLACES }, width) {
  const distances = Array.from({ length: needed ? FARTHEST + 1 : 1 }, (_, lines) => gap + lines * HEIGHT_PX);
  return distances.flatMap((away) =>
    sides.map(([right, down]) => {
      const [left, middle] = [x + right * (away + 3) - (width * (1 - right)) / 2, y + down * (away + HEIGHT_PX / 2)];
      return /** @type {Box} */ ([left - 2, middle - HEIGHT_PX / 2, left + width + 2, middle + HEIGHT_PX / 2]);
    }),
  );
}

/**
 * A line from a sign to the nearest point of its name.
 * @param {CanvasRenderingContext2D} context
 * @param {Label} label
 * @param {Box} box
 */
function drawLeader(context, { at: [x, y], colour }, [left, top, right, bottom]) {
  context.beginPath();
  context.moveTo(x, y);
  context.lineTo(Math.min(Math.max(x, left), right), Math.min(Math.max(y, top), bottom));
  context.lineWidth = 1;
  context.strokeStyle = colour;
  context.stroke();
}

/** @param {Box} one @param {Box} other */
function overlap(one, other) {
  return one[0] < other[2] && other[0] < one[2] && one[1] < other[3] && other[1] < one[3];
}

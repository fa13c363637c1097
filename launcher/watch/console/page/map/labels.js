/** Names beside the signs, where they hide nothing or, if they are needed, least. Without room, others are left out. */

import { FONT } from "./marks.js";

/** @import {Palette} from "./palette.js" */
/** @import {Point} from "../types.js" */

const HEIGHT_PX = 17;

/** Where a name can stand, right of and below its sign; the best first. */
const PLACES = [
  [1, 0],
  [-1, 0],
  [0, -1],
  [0, 1],
  [1, -1],
  [1, 1],
  [-1, -1],
  [-1, 1],
  [0, -2],
  [0, 2],
];

/** @typedef {{text: string, at: Point, gap: number, colour: string, weight: number, needed: boolean}} Label */
/** @typedef {[number, number, number, number]} Box left, top, right, bottom */

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Label[]} labels the most important first
 * @param {Palette} colours
 */
export function drawLabels(context, labels, colours) {
  /** @type {Box[]} */
  const taken = labels.map(({ at: [x, y], gap }) => [x - gap, y - gap, x + gap, y + gap]);
  context.save();
  context.textBaseline = "middle";
  context.lineJoin = "round";
  for (const [
    number,
    {
      text,
      at: [x, y],
      gap,
      colour,
      weight,
      needed,
    },
  ] of labels.entries()) {
    context.font = `${weight} 13px ${FONT}`;
    const width = context.measureText(text).width;
    const places = PLACES.map(([right, down]) => [
      x + right * (gap + 3) - (width * (1 - right)) / 2,
      y + down * (gap + HEIGHT_PX / 2),
    ]);
    const boxes = places.map(
      ([left, middle]) =>
        /** @type {Box} */ ([left - 2, middle - HEIGHT_PX / 2, left + width + 2, middle + HEIGHT_PX / 2]),
    );
    const others = taken.filter((_, i) => i !== number);
    const inside = (/** @type {Box} */ [left, , right]) => left > 0 && right < context.canvas.clientWidth;
    const hidden = boxes.map((box) => (inside(box) ? others.filter((other) => overlap(box, other)).length : Infinity));
    const least = Math.min(...hidden);
    if (least && !needed) continue;
    const best = hidden.indexOf(least);
    const [left, middle] = places[best];
    taken.push(boxes[best]);
    context.lineWidth = 4;
    context.strokeStyle = colours.panel;
    context.strokeText(text, left, middle + 0.5);
    context.fillStyle = colour;
    context.fillText(text, left, middle + 0.5);
  }
  context.restore();
}

/** @param {Box} one @param {Box} other */
function overlap(one, other) {
  return one[0] < other[2] && other[0] < one[2] && one[1] < other[3] && other[1] < one[3];
}

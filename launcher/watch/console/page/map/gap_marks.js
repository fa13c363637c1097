/** Marks around the sign of a robot or a router. They show that it is indispensable, is silent, or closes the gap. */

/** @import {Palette} from "./palette.js" */
/** @import {Point} from "../types.js" */

/** @typedef {"indispensable" | "silent" | "closes" | "should close"} GapMark */

/**
 * A diamond for an indispensable member, a square for a silent robot, and a ring for a closer; dashed if assumed.
 * @param {CanvasRenderingContext2D} context
 * @param {Point} at pixels
 * @param {number} radius of the sign, pixels
 * @param {GapMark} mark
 * @param {Palette} colours
 */
export function drawGapMark(context, [x, y], radius, mark, colours) {
  const half = radius + 3;
  context.save();
  context.translate(x, y);
  context.beginPath();
  if (mark === "indispensable") context.rotate(Math.PI / 4);
  if (mark === "indispensable" || mark === "silent") context.roundRect(-half, -half, 2 * half, 2 * half, 2);
  else context.arc(0, 0, half + 2, 0, 2 * Math.PI);
  context.strokeStyle = mark === "indispensable" ? colours.ink : mark === "silent" ? colours.broken : colours.shaky;
  context.lineWidth = mark === "indispensable" ? 1.5 : 3;
  context.setLineDash(mark === "should close" ? [4, 4] : []);
  context.stroke();
  context.restore();
}

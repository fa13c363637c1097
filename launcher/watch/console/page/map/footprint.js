/** Draws the outline of a robot that is not round, to scale. */

import { outlined } from "./floor.js";

/** @import {Palette} from "./palette.js" */
/** @import {Point} from "../types.js" */

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Point} at pixels
 * @param {Point[]} corners metres ahead and to the left
 * @param {number} heading_rad
 * @param {number} scale pixels per metre
 * @param {Palette} colours
 */
export function drawFootprint(context, [x, y], corners, heading_rad, scale, colours) {
  context.save();
  context.translate(x, y);
  context.rotate(-heading_rad);
  context.lineWidth = 2;
  context.strokeStyle = colours.robot;
  context.stroke(outlined([corners.map(([ahead, left]) => [ahead * scale, -left * scale])]));
  context.restore();
}

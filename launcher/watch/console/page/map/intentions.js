/** Draws the ground that a robot holds, and the positions at which the robot plans to be in the next seconds. */

/** @import {Capsule, Point} from "../types.js" */

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Capsule[]} capsules pixels
 * @param {string} colour
 */
export function drawGround(context, capsules, colour) {
  context.save();
  context.globalAlpha = 0.16;
  context.fillStyle = colour;
  context.beginPath(); // one path, so that overlaps are not darker
  for (const [x0, y0, x1, y1, radius] of capsules) {
    const across = Math.atan2(y1 - y0, x1 - x0) + Math.PI / 2;
    context.moveTo(x0 + radius * Math.cos(across), y0 + radius * Math.sin(across));
    context.arc(x0, y0, radius, across, across + Math.PI);
    context.arc(x1, y1, radius, across + Math.PI, across + 2 * Math.PI);
    context.closePath();
  }
  context.fill();
  context.restore();
}

/**
 * Draws a dot for each moment. The dots are far apart where the robot plans to drive fast.
 * @param {CanvasRenderingContext2D} context
 * @param {Point[]} points pixels, beginning at the robot
 * @param {string} colour
 */
export function drawIntention(context, points, colour) {
  context.save();
  context.strokeStyle = context.fillStyle = colour;
  context.lineWidth = 1.5;
  context.lineJoin = "round";
  context.beginPath();
  for (const point of points) context.lineTo(...point);
  context.stroke();
  for (const point of points.slice(1)) {
    context.beginPath();
    context.arc(...point, 2.2, 0, 2 * Math.PI);
    context.fill();
  }
  context.restore();
}

/** Signs on the map. Each differs from the others by its shape, not by its colour alone. */

/** @import {LinkKind} from "../links.js" */
/** @import {Palette} from "./palette.js" */
/** @import {Mode, Point} from "../types.js" */

/** @typedef {CanvasRenderingContext2D} Context */

/**
 * A robot's sign. It has an arrow while the robot drives, two bars while the robot holds or gives way, and otherwise a
 * dot. Its nose shows the heading.
 * @param {Context} context
 * @param {Point} at pixels
 * @param {{radius: number, mode: Mode | null, heading_rad: number | null, relay: boolean, there: boolean}} robot
 * @param {Palette} colours
 */
export function drawRobot(context, [x, y], { radius, mode, heading_rad, relay, there }, colours) {
  context.save();
  context.translate(x, y);
  const colour = there ? colours.robot : colours.soft;
  const drives = mode === "moving" || mode === "retreating";
  context.lineWidth = 2;
  context.strokeStyle = colour;
  if (heading_rad !== null && there) {
    context.save();
    context.rotate(-heading_rad);
    context.fillStyle = colour;
    context.beginPath();
    context.moveTo(radius + 9, 0);
    context.lineTo(radius - 1, -5);
    context.lineTo(radius - 1, 5);
    context.fill();
    context.restore();
  }
  context.beginPath();
  context.arc(0, 0, radius, 0, 2 * Math.PI);
  context.fillStyle = relay && there ? colour : colours.panel;
  context.fill();
  if (!there) context.setLineDash([3, 3]);
  context.stroke();
  context.setLineDash([]);
  const inner = relay && there ? colours["on-solid"] : colour;
  context.fillStyle = context.strokeStyle = inner;
  const s = radius * 0.42;
  context.beginPath();
  if (!there) {
    context.font = `700 ${Math.round(radius * 1.3)}px ${FONT}`;
    context.textAlign = "center";
    context.textBaseline = "middle";
    context.fillText("?", 0, 1);
  } else if (drives) {
    context.rotate(-(heading_rad ?? 0));
    context.moveTo(-s * 0.6, -s);
    context.lineTo(s * 0.7, 0);
    context.lineTo(-s * 0.6, s);
    context.lineWidth = 2.2;
    context.lineCap = context.lineJoin = "round";
    context.stroke();
  } else if (mode === "holding" || mode === "yielding") {
    context.fillRect(-s, -s, s * 0.7, 2 * s);
    context.fillRect(s * 0.3, -s, s * 0.7, 2 * s);
  } else {
    context.arc(0, 0, s * 0.75, 0, 2 * Math.PI);
    context.fill();
  }
  context.restore();
}

/**
 * A robot's charge: a bar below its sign.
 * @param {Context} context
 * @param {Point} at of the bar's middle, pixels
 * @param {number} charge 0 to 1
 * @param {string} colour
 * @param {Palette} colours
 */
export function drawCharge(context, [x, y], charge, colour, colours) {
  context.save();
  context.fillStyle = colours.panel;
  context.strokeStyle = colours.soft;
  context.lineWidth = 1;
  context.fillRect(x - 9, y - 2.5, 18, 5);
  context.strokeRect(x - 9, y - 2.5, 18, 5);
  context.fillStyle = colour;
  context.fillRect(x - 8.5, y - 2, 17 * charge, 4);
  context.restore();
}

/**
 * A router: a small triangle.
 * @param {Context} context
 * @param {Point} at pixels
 * @param {Palette} colours
 */
export function drawRouter(context, [x, y], colours) {
  context.save();
  context.fillStyle = colours.soft;
  context.strokeStyle = colours.panel;
  context.lineWidth = 2;
  context.beginPath();
  context.moveTo(x, y - 8);
  context.lineTo(x + 7, y + 5);
  context.lineTo(x - 7, y + 5);
  context.closePath();
  context.fill();
  context.stroke();
  context.restore();
}

/**
 * The base station: a square with an aerial.
 * @param {Context} context
 * @param {Point} at pixels
 * @param {Palette} colours
 */
export function drawBase(context, [x, y], colours) {
  context.save();
  context.translate(x, y);
  context.fillStyle = colours.ink;
  context.strokeStyle = colours.panel;
  context.lineWidth = 2;
  context.beginPath();
  context.roundRect(-12, -12, 24, 24, 5);
  context.fill();
  context.stroke();
  context.beginPath();
  context.moveTo(0, 7);
  context.lineTo(0, -2);
  for (const size of [4, 7.5]) {
    context.moveTo(size * Math.cos(-0.75), -2 + size * Math.sin(-0.75));
    context.arc(0, -2, size, -0.75, 0.75);
    context.moveTo(-size * Math.cos(-0.75), -2 + size * Math.sin(0.75));
    context.arc(0, -2, size, Math.PI - 0.75, Math.PI + 0.75);
  }
  context.stroke();
  context.beginPath();
  context.arc(0, -2, 2, 0, 2 * Math.PI);
  context.fillStyle = colours.panel;
  context.fill();
  context.restore();
}

/**
 * The agent on a disc: head and shoulders, or a rover from the side.
 * @param {Context} context
 * @param {Point} at pixels
 * @param {Palette} colours
 * @param {boolean} fresh whether the position is known well enough to be shown as a point
 * @param {boolean} [isRobot]
 */
export function drawPerson(context, [x, y], colours, fresh, isRobot = false) {
  context.save();
  context.translate(x, y);
  context.beginPath();
  context.arc(0, 0, 15, 0, 2 * Math.PI);
  context.fillStyle = fresh ? colours.person : colours.panel;
  context.strokeStyle = fresh ? colours.panel : colours.person;
  context.lineWidth = 2.5;
  context.fill();
  if (!fresh) context.setLineDash([4, 3]);
  context.stroke();
  context.fillStyle = fresh ? colours["on-solid"] : colours.person;
  (isRobot ? fillRover : fillBust)(context);
  context.restore();
}

/** @param {Context} context */
function fillBust(context) {
  context.beginPath();
  context.arc(0, -4.2, 3.9, 0, 2 * Math.PI);
  context.fill();
  context.beginPath();
  context.arc(0, 8.6, 7.2, Math.PI, 0);
  context.fill();
}

/** @param {Context} context */
function fillRover(context) {
  context.fillRect(-8, -3, 16, 5);
  context.fillRect(2, -8, 2, 5);
  context.fillRect(1, -9, 5, 3);
  for (const x of [-5, 5]) {
    context.beginPath();
    context.arc(x, 5.5, 2.7, 0, 2 * Math.PI);
    context.fill();
  }
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Point} at
 * @param {number} radius
 * @param {string} colour
 */
export function drawRing(context, at, radius, colour) {
  context.save();
  context.beginPath();
  context.arc(...at, radius, 0, 2 * Math.PI);
  context.strokeStyle = colour;
  context.lineWidth = 2.5;
  context.stroke();
  context.restore();
}

/**
 * Draws a line from a sign that was moved aside to its true position.
 * @param {Context} context
 * @param {Point | null} place
 * @param {Point | undefined} sign
 * @param {string} colour
 */
export function drawTether(context, place, sign, colour) {
  if (!place || !sign || (place[0] === sign[0] && place[1] === sign[1])) return;
  context.save();
  context.strokeStyle = context.fillStyle = colour;
  context.lineWidth = 1.5;
  context.beginPath();
  context.moveTo(...place);
  context.lineTo(...sign);
  context.stroke();
  context.beginPath();
  context.arc(...place, 2.5, 0, 2 * Math.PI);
  context.fill();
  context.restore();
}

/**
 * Where something is to happen.
 * @param {Context} context
 * @param {Point} at pixels
 * @param {Palette} colours
 */
export function drawTarget(context, [x, y], colours) {
  context.save();
  context.translate(x, y);
  for (const [width, colour] of /** @type {[number, string][]} */ ([
    [5, colours.panel],
    [2, colours.ink],
  ])) {
    context.lineWidth = width;
    context.strokeStyle = colour;
    context.beginPath();
    context.arc(0, 0, 10, 0, 2 * Math.PI);
    for (const [dx, dy] of [
      [1, 0],
      [-1, 0],
      [0, 1],
      [0, -1],
    ]) {
      context.moveTo(5 * dx, 5 * dy);
      context.lineTo(16 * dx, 16 * dy);
    }
    context.stroke();
  }
  context.restore();
}

/** @param {LinkKind} kind @param {Palette} colours */
export function linkColour(kind, colours) {
  return { sees: colours.held, gap: colours.broken, planned: colours.soft, unsure: colours.unsure }[kind];
}

/**
 * A link of the chain: solid if it holds, faint if it is only planned, and with a cross if it breaks the chain.
 * @param {Context} context
 * @param {Point} from pixels
 * @param {Point} to pixels
 * @param {LinkKind} kind
 * @param {Palette} colours
 */
export function drawLink(context, from, to, kind, colours) {
  const colour = linkColour(kind, colours);
  context.save();
  context.lineCap = "round";
  context.beginPath();
  context.moveTo(...from);
  context.lineTo(...to);
  if (kind === "sees") {
    context.strokeStyle = colours.panel;
    context.lineWidth = 9;
    context.stroke();
  }
  context.strokeStyle = colour;
  context.lineWidth = { sees: 5, gap: 3.5, planned: 1, unsure: 3.5 }[kind];
  context.setLineDash({ sees: [], gap: [9, 8], planned: [3, 5], unsure: [2, 8] }[kind]);
  context.stroke();
  if (kind === "gap") {
    context.setLineDash([]);
    context.translate((from[0] + to[0]) / 2, (from[1] + to[1]) / 2);
    context.beginPath();
    context.arc(0, 0, 11, 0, 2 * Math.PI);
    context.fillStyle = colour;
    context.fill();
    context.strokeStyle = colours["on-solid"];
    context.lineWidth = 3;
    context.beginPath();
    for (const slope of [1, -1]) {
      context.moveTo(-4, -4 * slope);
      context.lineTo(4, 4 * slope);
    }
    context.stroke();
  }
  context.restore();
}

/** As in the style sheet. */
export const FONT = 'Inter, "Segoe UI", system-ui, -apple-system, Roboto, "Helvetica Neue", "Noto Sans", sans-serif';

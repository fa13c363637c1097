/** A link that leads to another storey: a short stub, which ends in an arrow up or down. */

import { called, distance_m, shortened } from "../words.js";
import { drawLink, linkColour } from "./marks.js";

/** @import {Label} from "./labels.js" */
/** @import {LinkKind} from "../links.js" */
/** @import {Palette} from "./palette.js" */
/** @import {Point} from "../types.js" */
/** @import {StoreyView} from "./storey_view.js" */

const STUB_PX = 60;
const BADGE_PX = 10;

/**
 * The stub points towards the other end, as seen from above. If that end is almost directly above or below, the stub
 * points up or down.
 * @param {CanvasRenderingContext2D} context
 * @param {StoreyView} view
 * @param {[Point, Point]} ends the position that is shown, and the position on the other storey
 * @param {{name: string, storeys: string[]}} other who is at that other end, and on which storeys a person may be
 * @param {LinkKind} kind
 * @param {Palette} colours
 * @returns {Label}
 */
export function drawLinkAway(context, view, [here, there], { name, storeys }, kind, colours) {
  const { building } = view;
  const isUp = view.sideOf(there) === "above";
  const [from, to] = [view.toScreen(here), view.toScreen(there)];
  const apart = distance_m(from, to);
  const [x, y] = apart < 2 * BADGE_PX ? [0, isUp ? -1 : 1] : [(to[0] - from[0]) / apart, (to[1] - from[1]) / apart];
  /** @type {Point} */
  const at = [from[0] + STUB_PX * x, from[1] + STUB_PX * y];
  drawStub(context, from, at, isUp, kind, colours);
  const layer = building.flightAt(there) ? "stairs" : shortened(building.nameLayer(there), 18);
  const text = `to ${shortened(called(name), 18)} · ${storeys.length > 1 ? (storeys.length > 3 ? `one of ${storeys.length} storeys` : storeys.join(" or ")) : layer}`;
  return { text, at, gap: BADGE_PX + 2, colour: linkColour(kind, colours), weight: 600, needed: true };
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Point} from pixels
 * @param {Point} to pixels
 * @param {boolean} isUp
 * @param {LinkKind} kind
 * @param {Palette} colours
 */
export function drawStub(context, from, to, isUp, kind, colours) {
  drawLink(context, from, to, kind, colours);
  context.save();
  context.translate(...to);
  context.scale(1, isUp ? 1 : -1);
  context.beginPath();
  context.roundRect(-BADGE_PX, -BADGE_PX, 2 * BADGE_PX, 2 * BADGE_PX, 5);
  [context.fillStyle, context.strokeStyle, context.lineWidth] = [colours.panel, linkColour(kind, colours), 2];
  context.fill();
  context.stroke();
  context.beginPath();
  context.moveTo(0, 5.5);
  context.lineTo(0, -5);
  context.moveTo(-4.5, -0.5);
  context.lineTo(0, -5);
  context.lineTo(4.5, -0.5);
  context.lineCap = context.lineJoin = "round";
  context.stroke();
  context.restore();
}

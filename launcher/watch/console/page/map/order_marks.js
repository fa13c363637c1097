/** Marks the areas whose closing or opening a robot has not confirmed. That robot keeps to the map as it was. */

import { confirmationsOf, nameFew } from "../standing_orders.js";

/** @import {Label} from "./labels.js" */
/** @import {Palette} from "./palette.js" */
/** @import {StoreyView} from "./storey_view.js" */
/** @import {Moment, Point} from "../types.js" */

/**
 * @param {CanvasRenderingContext2D} context
 * @param {StoreyView} view
 * @param {Palette} colours
 * @param {Moment} moment
 * @returns {Label[]}
 */
export function markUnconfirmedAreas(context, view, colours, moment) {
  return moment.orders.flatMap((listed) => {
    const { awaited } = confirmationsOf(listed, moment);
    if (!listed.area || !awaited.length || !view.shows(listed.area[0])) return [];

    const corners = listed.area.map((corner) => view.toScreen(corner));
    context.save();
    context.beginPath();
    for (const corner of corners) context.lineTo(...corner);
    context.closePath();
    context.strokeStyle = colours.shaky;
    context.lineWidth = 4;
    context.setLineDash([7, 5]);
    context.stroke();
    context.restore();

    const xs = corners.map(([x]) => x);
    const ys = corners.map(([, y]) => y);
    /** @type {Point} */
    const at = [Math.max(...xs), (Math.min(...ys) + Math.max(...ys)) / 2];
    const text = `not confirmed by ${nameFew(awaited)}`;
    return [{ text, at, gap: 4, colour: colours.shaky, weight: 700, needed: true }];
  });
}

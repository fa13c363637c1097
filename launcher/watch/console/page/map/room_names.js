/** Writes the names of rooms onto the floor. A name that does not fit into its room appears when the user zooms in. */

import { FONT } from "./marks.js";

/** @import {Space} from "../rooms.js" */
/** @import {Box} from "./labels.js" */
/** @import {Palette} from "./palette.js" */
/** @import {View} from "./view.js" */

const LETTER_PX = 12;
const LINE_PX = 15;
const MARGIN_PX = 4;

/**
 * @param {CanvasRenderingContext2D} context in pixels of the page
 * @param {Space[]} spaces
 * @param {View} view
 * @param {Palette} colours
 * @returns {Box[]} where the names stand
 */
export function drawRoomNames(context, spaces, view, colours) {
  /** @type {number[][]} centre and half sides of each name */
  const taken = [];
  context.font = `${LETTER_PX}px ${FONT}`;
  [context.textAlign, context.textBaseline] = ["center", "middle"];
  for (const { name, at, width_m, height_m } of spaces) {
    const [x, y] = view.toScreen(at);
    const layouts = [[name], halves(name), [name]].map((lines, i) => {
      const along = Math.max(...lines.map((line) => context.measureText(line).width)) + 2 * MARGIN_PX;
      const [across, isUpright] = [LINE_PX * lines.length + MARGIN_PX, i === 2];
      return { lines, isUpright, width: isUpright ? across : along, height: isUpright ? along : across };
    });
    const fitting = layouts.find(
      ({ width, height }) =>
        width <= width_m * view.scale &&
        height <= height_m * view.scale &&
        taken.every(([u, v, w, h]) => Math.abs(u - x) > w + width / 2 || Math.abs(v - y) > h + height / 2),
    );
    if (!fitting) continue;
    const { lines, isUpright, width, height } = fitting;
    taken.push([x, y, width / 2, height / 2]);
    context.save();
    context.translate(x, y);
    context.fillStyle = colours.floor; // covers the lettering that the original plan has there
    context.fillRect(-width / 2, -height / 2, width, height);
    if (isUpright) context.rotate(-Math.PI / 2);
    context.fillStyle = colours.soft;
    for (const [row, line] of lines.entries()) context.fillText(line, 0, LINE_PX * (row - (lines.length - 1) / 2));
    context.restore();
  }
  return taken.map(([x, y, w, h]) => [x - w, y - h, x + w, y + h]);
}

/**
 * Fades what has been drawn over the names, so that lines seem to pass behind them.
 * @param {CanvasRenderingContext2D} context of the canvas above the floor
 * @param {Box[]} names
 */
export function uncoverNames(context, names) {
  context.save();
  context.globalCompositeOperation = "destination-out";
  context.fillStyle = "rgb(0 0 0 / 85%)";
  for (const [left, top, right, bottom] of names) context.fillRect(left, top, right - left, bottom - top);
  context.restore();
}

/** A name in two lines, broken at the space that is nearest to its middle. @param {string} name */
function halves(name) {
  const off = (/** @type {number} */ index) => Math.abs(2 * index - name.length);
  const [middle] = [...name.matchAll(/ /g)].map(({ index }) => index).sort((one, other) => off(one) - off(other));
  return middle ? [name.slice(0, middle), name.slice(middle + 1)] : [name];
}

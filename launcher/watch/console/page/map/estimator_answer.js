/** Draws where the scenario's own estimator finds a person: a cross, within its circle or its region. */

import { FRESH_S } from "../whereabouts.js";
import { outlined } from "./floor.js";

/** @import {Sign} from "./likely_place.js" */
/** @import {Palette} from "./palette.js" */
/** @import {Person, Point} from "../types.js" */
/** @import {StoreyView} from "./storey_view.js" */

/** Half the width of the cross, pixels. The cross is wider than the person's sign, which often covers its centre. */
const ARM = 12;

/** @type {Sign} */
export const ESTIMATOR = {
  name: "estimator",
  meaning: "the answer of the scenario’s own estimator, by which the team plans; nothing is guaranteed",
  draw: (context, middle, colours) => stroke(context, crossAt(middle, 6), colours, []),
};

/** The estimator's answer for a person; null if there is no answer, or if the answer is old. @param {Person} person */
export function answerOf({ estimate, untold_s, outside }) {
  return !outside && untold_s < FRESH_S ? (estimate?.estimator ?? null) : null;
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {StoreyView} view
 * @param {Palette} colours
 * @param {Person} person
 */
export function drawAnswer(context, view, colours, person) {
  const answer = answerOf(person);
  if (!answer) return;

  const rings = answer.outline.filter(([corner]) => view.shows(corner));
  const border = outlined(rings.map((ring) => ring.map((point) => view.toScreen(point))));
  if (view.shows(answer.position)) {
    const at = view.toScreen(answer.position);
    stroke(context, crossAt(at, ARM), colours, []);
    if (answer.radius_m !== null) border.arc(...at, answer.radius_m * view.scale, 0, 2 * Math.PI);
  }
  stroke(context, border, colours, [2, 3]);
}

/** @param {Point} middle pixels @param {number} arm pixels */
function crossAt([x, y], arm) {
  const path = new Path2D();
  for (const rise of [-arm, arm]) {
    path.moveTo(x - arm, y - rise);
    path.lineTo(x + arm, y + rise);
  }
  return path;
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Path2D} path pixels
 * @param {Palette} colours
 * @param {number[]} dashes
 */
function stroke(context, path, colours, dashes) {
  context.save();
  context.strokeStyle = colours.ink;
  context.lineWidth = 2;
  context.setLineDash(dashes);
  context.stroke(path);
  context.restore();
}

/** Names the differences from the plan that the map shows at the moment. */

import { fill, keep } from "../lists.js";
import { drawSample } from "./corrections.js";
import { prepared } from "./palette.js";

/** @import {Look} from "./corrections.js" */
/** @import {Palette} from "./palette.js" */

/**
 * @param {HTMLElement} list
 * @param {Look[]} looks
 * @param {Palette} colours
 */
export function showLegend(list, looks, colours) {
  keep(
    list,
    looks,
    (look) => look.name,
    (entry, look) =>
      fill(entry, [
        ["canvas", ""],
        ["span", look.name],
      ]),
  );
  list.querySelectorAll("canvas").forEach((canvas, i) => {
    drawSample(prepared(canvas), looks[i], [2, 2, 20, 12], colours);
  });
}

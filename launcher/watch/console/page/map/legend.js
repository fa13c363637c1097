/** Names the estimates, and the differences from the plan, that the map shows at the moment. */

import { fill, keep } from "../lists.js";
import { drawSample } from "./corrections.js";
import { prepared } from "./palette.js";

/** @import {Look} from "./corrections.js" */
/** @import {Sign} from "./likely_place.js" */
/** @import {Palette} from "./palette.js" */

/**
 * @param {HTMLElement} list
 * @param {(Look | Sign)[]} looks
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
    const [context, look] = [prepared(canvas), looks[i]];
    if ("draw" in look) look.draw(context, [12, 8], colours);
    else drawSample(context, look, [2, 2, 20, 12], colours);
  });
}

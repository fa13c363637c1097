/** How the page shows the team's answer to where a person is. The answer itself comes in the message `estimate`. */

import { layersBeyond } from "./building.js";
import { lasting, within } from "./words.js";

/** @import {Person} from "./types.js" */

/** The team estimates twice a second. A sentence that is older no longer says where the person is now. */
const CURRENT_S = 1.5;

/** No point stands for a region that reaches so far from its centre: the second if it is a ring or in pieces. */
const WHOLE_M = 3;
const PARTED_M = 1.5;

/** Whether the map shows only a person's region, because a point would mislead. @param {Person} person */
export function isSpread({ estimate, within_m, walked_m }) {
  if (!estimate?.outline.length || within_m === null) return false;
  const { outline, storeys } = estimate;
  // A region that reaches onto a flight has a ring in each layer, and is still in one piece.
  const layers = new Set(outline.map((ring) => (storeys.length ? layersBeyond(ring[0], outline[0][0]) : 0)));
  return within_m - walked_m >= (outline.length > layers.size ? PARTED_M : WHOLE_M);
}

/** The team's sentences, with a warning before them if they are old. @param {Person} person */
export function whereIs({ estimate, within_m, untold_s }) {
  if (!estimate || (within_m === null && !estimate.nearest)) return "Position unknown.";
  if (untold_s < CURRENT_S) return estimate.text;
  if (within_m === null) return `No news for ${lasting(untold_s)}. Then: ${estimate.text}`;
  return `No news for ${lasting(untold_s)}; by now up to ${within(within_m)} from this point. Then: ${estimate.text}`;
}

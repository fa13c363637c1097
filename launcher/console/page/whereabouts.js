/** Where a person is for certain, in the words of agents/situation/whereabouts.py. */

import { distance_m, place, within } from "./words.js";

/** @import {Person, Point} from "./types.js" */

/** A person who can have walked farther since the estimate may have left its rooms. */
const NEAR_M = 1;

/** Of more rooms, the words name all but one of this number, and count the others. */
const MOST_NAMED = 4;

/** No point stands for a region that reaches so far from its centre: the second if it is a ring or in pieces. */
const WHOLE_M = 3;
const PARTED_M = 1.5;

/** Whether the map shows only a person's region, because a point would mislead. @param {Person} person */
export function isSpread({ estimate, within_m, walked_m }) {
  if (!estimate?.outline.length || within_m === null) return false;
  return within_m - walked_m >= (estimate.outline.length > 1 ? PARTED_M : WHOLE_M);
}

/**
 * The rooms that a person's region touches: "in Office 3 or Lab"; empty if none of them has a name.
 * @param {Pick<Person, "estimate" | "walked_m">} person
 */
export function describeRooms({ estimate, walked_m }) {
  const names = (estimate?.rooms ?? []).map((name) => name || "an unnamed area");
  if (!names.length) return "";
  if (names.length > MOST_NAMED) names.splice(MOST_NAMED - 1, Infinity, `${names.length - MOST_NAMED + 1} other rooms`);
  const last = names.pop();
  return `${walked_m > NEAR_M ? "in or near" : "in"} ${names.length ? `${names.join(", ")} or ` : ""}${last}`;
}

/**
 * Such as "in Office 3 or Lab, within 1.3 m of (12.1, 4.0)"; empty if nothing is known. Rounding keeps the bound.
 * @param {Person} person
 * @param {number} more_m how far the person can have walked since that moment
 */
export function describeDisc({ estimate, within_m, walked_m }, more_m) {
  if (!estimate?.center || within_m === null) return "";
  const rounded = /** @type {Point} */ (estimate.center.map((value) => Number(value.toFixed(1))));
  const rooms = describeRooms({ estimate, walked_m: walked_m + more_m });
  const bound = within(within_m + more_m + distance_m(estimate.center, rounded));
  return `${rooms && `${rooms}, `}within ${bound} of (${place(rounded)})`;
}

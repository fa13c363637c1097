/** Where a person is for certain, in the words of agents/situation/whereabouts.py. */

import { Building, beside, layersBeyond } from "./building.js";
import { distance_m, place, within } from "./words.js";

/** @import {Person, Point} from "./types.js" */

/** A person who can have walked farther since the estimate may have left its rooms. */
const NEAR_M = 1;

/** Of more rooms or storeys, the words name all but one of this number, and count the others. */
const MOST_NAMED = 4;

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

/**
 * The rooms that a person's region touches: "in Office 3 or Lab"; empty if none of them has a name.
 * @param {Pick<Person, "estimate" | "walked_m">} person
 */
function describeRooms({ estimate, walked_m }) {
  const names = (estimate?.rooms ?? []).map((name) => name || "an unnamed area");
  return names.length ? `${walked_m > NEAR_M ? "in or near" : "in"} ${either(names, "rooms")}` : "";
}

/**
 * "on storey first", or "on storey first or second" if the team is not sure; empty on a single floor.
 * @param {Pick<Person, "estimate" | "walked_m">} person
 * @param {Building} building
 */
function describeStoreys({ estimate, walked_m }, building) {
  if (!estimate?.center || !estimate.storeys.length) return "";
  const { center, outline, storeys } = estimate;
  const isOnFlight = building.flightAt(center) && outline.every((ring) => !layersBeyond(ring[0], center));
  const layer = isOnFlight ? `the ${building.nameLayer(center)}` : `storey ${either(storeys, "storeys")}`;
  return `${walked_m > NEAR_M ? "last on" : "on"} ${layer}`;
}

/**
 * Such as "on storey first, in Office 3 or Lab"; empty if neither has a name.
 * @param {Pick<Person, "estimate" | "walked_m">} person
 * @param {Building} building
 */
export function describeWhere(person, building) {
  return [describeStoreys(person, building), describeRooms(person)].filter((words) => words).join(", ");
}

/**
 * Such as "in Office 3 or Lab, within 1.3 m of (12.1, 4.0)"; empty if nothing is known. Rounding keeps the bound.
 * @param {Person} person
 * @param {number} more_m how far the person can have walked since that moment
 */
export function describeDisc({ estimate, within_m, walked_m }, more_m, building = new Building()) {
  if (!estimate?.center || within_m === null) return "";
  const center = estimate.storeys.length ? beside(estimate.center, building.middle) : estimate.center;
  const rounded = /** @type {Point} */ (center.map((value) => Number(value.toFixed(1))));
  const where = describeWhere({ estimate, walked_m: walked_m + more_m }, building);
  const bound = within(within_m + more_m + distance_m(center, rounded));
  return `${where && `${where}, `}within ${bound} of (${place(rounded)})`;
}

/** "A, B or C". @param {string[]} names @param {string} plural of what they name */
export function either(names, plural) {
  const others = `${names.length - MOST_NAMED + 1} other ${plural}`;
  const told = names.length > MOST_NAMED ? [...names.slice(0, MOST_NAMED - 1), others] : [...names];
  const last = told.pop();
  return `${told.length ? `${told.join(", ")} or ` : ""}${last}`;
}

/** How the page shows the team's answer to where a person is. The answer itself comes in the message `estimate`. */

import { layersBeyond } from "./building.js";
import { lasting, within } from "./words.js";

/** @import {Person, Track} from "./types.js" */

/** The team estimates twice a second. A sentence that is older than this no longer says where the person is now. */
export const CURRENT_S = 1.5;

/** A region or a track that is older or larger than these limits no longer counts as a position. */
export const FRESH_S = 2;
const PLACE_M = 3;

/**
 * A storey with a probability below the first value does not count. A room with a probability above the second value
 * gets a full sign.
 */
const POSSIBLE = 0.05;
const SURE = 0.8;

/**
 * A region is not shown as a point if it reaches `WHOLE_M` from its centre. For a ring, or a region in pieces, the
 * limit is `PARTED_M`.
 */
const WHOLE_M = 3;
const PARTED_M = 1.5;

/**
 * Whether there is a track, and that track is good enough to count as a position.
 * @param {Track | null | undefined} track
 * @returns {track is Track & {is_lost: false}}
 */
export function isLocated(track) {
  return track?.is_lost === false;
}

/** The names of the storeys on which a person may be, the likeliest first. @param {Person | undefined} person */
export function storeysOf(person) {
  if (!isLocated(person?.track)) return person?.estimate?.storeys ?? [];
  const { storey, likely } = person.track;
  const possible = likely.filter(({ chance }) => chance >= POSSIBLE).map((room) => room.storey ?? "");
  return [...new Set([storey, ...possible])].filter(Boolean);
}

/** Whether a person's position is recent, narrow, and in one room. @param {Person} person */
export function isSure(person) {
  const { track, estimate, within_m } = person;
  if (storeysOf(person).length > 1) return false;
  if (isLocated(track)) {
    return track.age_s < FRESH_S && track.radius_m < PLACE_M && (track.likely[0]?.chance ?? 1) >= SURE;
  }
  return (estimate?.age_s ?? 0) < FRESH_S && (within_m ?? 0) < PLACE_M && (estimate?.rooms.length ?? 0) <= 1;
}

/**
 * Whether the page joins a person's positions into a trail. A track already has its own path.
 * @param {Person} person
 */
export function hasTrail(person) {
  return !person.track && !isSpread(person);
}

/** Whether the map shows only a person's region, because a point would mislead. @param {Person} person */
export function isSpread({ estimate, track, within_m, walked_m }) {
  if (isLocated(track) || !estimate?.outline.length || within_m === null) return false;
  const { outline, storeys } = estimate;
  // A region that reaches onto a flight has a ring in each layer, and is still in one piece.
  const layers = new Set(outline.map((ring) => (storeys.length ? layersBeyond(ring[0], outline[0][0]) : 0)));
  return within_m - walked_m >= (outline.length > layers.size ? PARTED_M : WHOLE_M);
}

/** The team's sentences, with a warning before them if they are old. @param {Person} person */
export function whereIs({ estimate, track, within_m, untold_s }) {
  if (!estimate || (within_m === null && !estimate.nearest && !track)) return "Position unknown.";
  if (untold_s < CURRENT_S) return estimate.text;
  if (within_m === null || track) return `No news for ${lasting(untold_s)}. Then: ${estimate.text}`;
  return `No news for ${lasting(untold_s)}; by now up to ${within(within_m)} from this point. Then: ${estimate.text}`;
}

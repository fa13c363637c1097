/** The robots' batteries in words. */

import { DUTIES, lasting, sentence } from "./words.js";

/** @import {Moment, Peer} from "./types.js" */

/** A charge below this value is drawn in a warning colour. */
export const LOW = 0.2;

/** The charge, rounded down so that it is never overstated. @param {NonNullable<Peer["battery"]>} battery */
export function percent({ charge }) {
  return `${Math.floor(100 * charge + 1e-6)}\u00a0%`;
}

/** What a robot does about its battery; empty if the robot works normally. @param {Peer} peer */
export function dutyOf({ battery }) {
  return battery?.duty ? DUTIES[battery.duty] : "";
}

/**
 * How long the team can keep up its work.
 * @param {Moment} moment
 * @returns {[string, string] | null} a short text and a sentence; null if no robot reports its charge
 */
export function describeOutlook({ relief, peers }) {
  if (![...peers.values()].some(({ battery }) => battery)) return null;
  if (!relief) return ["unknown", "No leader reports on the batteries."];
  const { outlook, lasts_s, text } = relief;
  const limit = (lasts_s ?? 0) < 1 ? "run out now" : `last about ${lasting(lasts_s ?? 0)}`;
  return [{ for_good: "no limit in sight", limited: limit, unknown: "unknown" }[outlook], sentence(text)];
}

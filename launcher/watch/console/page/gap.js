/** A gap in the chain, in the words of agents/core/gap_text.py, and the robots that the chain depends on. */

import { listed } from "./words.js";

/** @import {Chain, Gap, Peer} from "./types.js" */

/** Greatest number of robots that are named. Further robots are only counted. */
const MOST_NAMED = 4;

/** @param {string[]} names */
export function listRobots(names) {
  const more = names.slice(MOST_NAMED - 1);
  return listed(more.length > 1 ? [...names.slice(0, MOST_NAMED - 1), `${more.length} more`] : names);
}

/** Who closes a gap, and when; empty if nobody has to drive. @param {Gap} gap */
function describeClosing({ closers = [], closes_in_s = null, is_assumed, agents = [] }) {
  if (closes_in_s === null) return agents.length ? "the robots seem too few to close the gap" : "";
  if (!closers.length) return "";
  const [who, left_s] = [listRobots(closers), Math.round(closes_in_s)];
  if (is_assumed)
    return `${who} should be closing the gap from the other side${left_s ? `, in about ${left_s} s` : ""}`;
  return `${who} ${closers.length > 1 ? "close" : "closes"} the gap in about ${Math.max(left_s, 1)} s`;
}

/**
 * The robot that fell silent last, and who closes the gap; empty if there is nothing to say.
 * @param {Gap | null | undefined} gap
 */
export function describeGap(gap) {
  if (!gap) return "";
  const silent = gap.silent?.length ? `${gap.silent[0].robot} is silent` : "";
  return [silent, describeClosing(gap)].filter((words) => words).join("; ");
}

/** What a robot does about the gap; empty if nothing. @param {Chain | null} chain @param {string} name */
export function closingOf(chain, name) {
  if (chain?.holds || !chain?.gap?.closers?.includes(name)) return "";
  return chain.gap.is_assumed ? "should be closing the gap" : "closes the gap";
}

/** The reason why a peer is absent. @param {Peer} peer */
export function absenceOf({ lost, absence }) {
  if (absence) return absence === "silent" ? "silent" : "beyond the gap";
  return lost ? "not localised" : "no contact";
}

/**
 * The robots and routers that the chain cannot do without.
 * @param {Chain | null} chain
 * @returns {string[]}
 */
export function indispensableOf(chain) {
  return chain?.indispensable ?? [];
}

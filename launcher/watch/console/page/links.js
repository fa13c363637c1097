/** The links of the chain: whether each link holds, the evidence for that, and what the chain carries. */

import { fill, keep, part, setText } from "./lists.js";
import { called, sentence, share, shortened } from "./words.js";

/** @import {Talk} from "./talk/talk.js" */
/** @import {Chain, ChainLink, Evidence, Moment} from "./types.js" */

/** @typedef {"sees" | "gap" | "planned" | "unsure"} LinkKind */

/** @type {Record<Evidence, string>} */
const EVIDENCE = { heard: "by messages", ranged: "by ranges", driver: "by its driver", map: "by the map" };

/**
 * Whether a link holds; null: unknown. A recording may have `sees` alone.
 * @param {ChainLink} link
 */
export function linkHolds({ holds, sees, rests_on = "map" }) {
  return holds ?? (rests_on === "map" ? sees : null);
}

/**
 * How a link is drawn. A broken link is drawn as a gap if a person behind it is not known to be in contact.
 * @param {ChainLink} link
 * @param {Chain} chain
 */
function kindOf(link, chain) {
  const behind = chain.persons.filter(({ links }) => links.some(({ ends }) => `${ends}` === `${link.ends}`));
  return linkKind(linkHolds(link), chain.persons.length ? { holds: behind.every(({ holds }) => holds) } : chain);
}

/**
 * The lines of a map, the lowest first: the planned links, and the routes over them. A planned link is faint unless
 * it leads to a person without a route. In that case, the link shows the gap.
 * @param {Chain} chain
 * @returns {{ends: string[], kind: LinkKind, persons: string[]}[]} `persons` are those of a crew whom the line serves
 */
export function linesOf(chain) {
  /** @type {Map<string, ReturnType<typeof linesOf>[number]>} */
  const lines = new Map();
  const put = (/** @type {string[]} */ ends, /** @type {LinkKind} */ kind, /** @type {string} */ person) => {
    const key = `${[...ends].sort()}`;
    const before = lines.get(key);
    lines.delete(key);
    lines.set(key, {
      ends,
      kind,
      persons: before && before.kind !== "planned" ? [...before.persons, person] : [person],
    });
  };
  const contacts = chain.persons.length ? chain.persons : [{ ...chain, agent: "" }];
  for (const { ends } of chain.links) put(ends, "planned", "");
  for (const { agent, links, route } of contacts) {
    for (const link of route.length ? [] : links) put(link.ends, kindOf(link, chain), agent);
  }
  for (const { agent, route } of contacts) {
    for (let i = 1; i < route.length; i++) put([route[i - 1], route[i]], "sees", agent);
  }
  return [...lines.values()];
}

/**
 * @param {boolean | null} holds
 * @param {Pick<Chain, "holds">} chain
 * @returns {LinkKind}
 */
export function linkKind(holds, chain) {
  return holds === null ? "unsure" : holds ? "sees" : chain.holds ? "planned" : "gap";
}

/**
 * @param {HTMLElement} list
 * @param {Moment} moment
 */
export function showLinks(list, { chain, isCrew }) {
  const short = (/** @type {string} */ end) => shortened(called(end), 9);
  const depths = isCrew ? branching(chain?.links ?? []) : null;
  keep(
    list,
    depths ? [...depths.keys()] : (chain?.links ?? []),
    ({ ends }) => ends.join(" "),
    (entry, link) => {
      const [holds, delivery] = [linkHolds(link), link.delivery ?? null];
      const held = holds && delivery !== null ? share(delivery) : "holds";
      entry.className = chain ? kindOf(link, chain) : "";
      entry.style.setProperty("--depth", String(depths?.get(link) ?? 0));
      entry.title = delivery === null ? "" : "Share of the recent messages or ranges that got through";
      const state = holds === null ? "unknown" : `${holds ? held : "broken"}, ${EVIDENCE[link.rests_on ?? "map"]}`;
      const isBypassed = entry.className === "planned";
      fill(entry, [
        ["b", link.ends.map(short).join(" – ")],
        ["span", isBypassed ? "bypassed" : state],
      ]);
    },
  );
}

/**
 * The links of a tree, branch by branch, each with the number of links between it and the root.
 * @param {ChainLink[]} links
 */
function branching(links) {
  /** @type {Map<ChainLink, number>} */
  const depths = new Map();
  const descend = (/** @type {string} */ from, /** @type {number} */ depth) => {
    const onward = links.filter((link) => link.ends[0] === from && !depths.has(link));
    for (const link of onward) {
      depths.set(link, depth);
      descend(link.ends[1], depth + 1);
    }
  };
  for (const { ends } of links) descend(ends[0], 0);
  return depths;
}

/**
 * Say what the chain carries. The last probe may be older than a break, so only a chain that holds has a rate.
 * @param {Talk} talk
 * @param {Moment | null} moment null: the panels do not show the present
 */
export function showCapacity({ chain, capacity, to }, moment) {
  const isReached = moment?.persons.some(({ name, contact }) => (!to || name === to) && contact?.holds);
  if (!capacity?.route.length || !isReached) return setText(part("capacity"), "");
  const { at_least_bit_s: bit_s, round_trip_s, route } = capacity;
  const rate = bit_s < 1e6 ? `${Math.floor(bit_s / 1e3)}\u00a0kbit/s` : `${Math.floor(bit_s / 1e5) / 10}\u00a0Mbit/s`;
  const hops = route.length > 2 ? `over ${route.length - 1} links` : "directly";
  const trip = `${Math.ceil(1000 * (round_trip_s ?? 0))}\u00a0ms`;
  const which = to
    ? `the chain to ${to}`
    : Object.keys(chain?.crew ?? {}).length > 1
      ? "the slowest chain"
      : "the chain";
  setText(part("capacity"), sentence(`${which} carries at least ${rate}, ${hops}; a round trip takes ${trip}`));
}

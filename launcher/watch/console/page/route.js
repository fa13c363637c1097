/** Draws the chain in the page's header, like the stops of a bus line: base station, robots, person. */

import { linkHolds, linkKind } from "./links.js";
import { called, shortened } from "./words.js";

/** @import {LinkKind} from "./links.js" */
/** @import {Moment} from "./types.js" */

/**
 * The stops, beginning at the base station, each with the link that leads to it. They follow the route, or the planned
 * chain if there is no route.
 * @param {Moment} moment
 * @returns {{name: string, role: "base" | "robot" | "person", link: LinkKind | null}[]}
 */
export function stops({ chain, peers }) {
  const base = [...peers.values()].find((peer) => peer.role === "base_station")?.name;
  const person = [...peers.values()].find((peer) => peer.role === "tracked_agent")?.name;
  if (!chain || !base || !person) return [];
  /** @type {ReturnType<typeof stops>} */
  const found = [{ name: base, role: "base", link: null }];
  for (const name of chain.route.slice(1))
    found.push({ name, role: name === person ? "person" : "robot", link: "sees" });
  for (const link of chain.route.length ? [] : chain.links) {
    const { ends } = link;
    const name = ends[0] === found[found.length - 1].name ? ends[1] : ends[0];
    found.push({ name, role: name === person ? "person" : "robot", link: linkKind(linkHolds(link), chain) });
  }
  if (found[found.length - 1].name !== person) {
    found.push({ name: person, role: "person", link: linkKind(chain.links.length ? false : chain.holds, chain) });
  }
  return found;
}

/**
 * @param {HTMLElement} list
 * @param {Moment | null} moment
 */
export function showRoute(list, moment) {
  const wanted = moment && !moment.isCrew ? stops(moment) : [];
  const shape = JSON.stringify(wanted);
  if (list.dataset.shape === shape) return;
  list.dataset.shape = shape;
  list.replaceChildren(
    ...wanted.map(({ name, role, link }) => {
      const stop = document.createElement("li");
      const label = document.createElement("span");
      stop.className = role;
      if (link) stop.dataset.link = link;
      label.textContent = shortened(called(name), 12);
      label.title = called(name);
      stop.append(document.createElement("i"), label);
      return stop;
    }),
  );
}

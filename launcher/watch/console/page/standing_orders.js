/**
 * Lists the orders in force, with who has confirmed each order. Also finds the closed areas that are in no revision
 * yet.
 */

import { keep, setText } from "./lists.js";
import { instruction, sentence } from "./words.js";

/** @import {Rooms} from "./rooms.js" */
/** @import {MapArea, Moment, OrderInForce} from "./types.js" */

/**
 * Earlier recordings have only the instructions, without ids and confirmations.
 * @param {Moment["chain"]} chain
 * @returns {OrderInForce[]}
 */
function ordersOf(chain) {
  return chain?.orders?.length ? chain.orders : (chain?.instructions ?? []).map((order) => ({ order, ids: [] }));
}

/**
 * @param {OrderInForce} standing
 * @param {string[]} voters the peers that could confirm the order
 */
function describeConfirmations({ ids, unconfirmed = [] }, voters) {
  if (!ids.length) return "";
  const [missing, confirmed] = [true, false].map((is) => voters.filter((name) => unconfirmed.includes(name) === is));
  if (!missing.length) return "Confirmed by all.";
  return `Not confirmed by ${missing.join(", ")}.${confirmed.length ? ` Confirmed by ${confirmed.join(", ")}.` : ""}`;
}

/**
 * @param {HTMLElement} section
 * @param {Moment} moment
 * @param {Rooms} rooms
 * @param {(standing: OrderInForce) => void} takeBack
 */
export function showOrders(section, { chain, peers }, rooms, takeBack) {
  const orders = ordersOf(chain);
  section.hidden = !orders.length;
  const freed = orders.filter(({ order }) => order.what === "free").map(({ order }) => order.robot);
  const members = [...peers.values()].filter(({ role }) => role === "base_station" || role === "robot");
  const team = members.filter(({ name }) => !freed.includes(name));
  const voters = team.map(({ name }) => name);
  const inWords = (/** @type {OrderInForce} */ { order, area }) => {
    const place = order.place ?? area?.[0];
    return instruction(order, place ? rooms.describe(place) : "");
  };
  const key = (/** @type {OrderInForce} */ standing) => `${inWords(standing)} ${standing.ids}`;
  keep(/** @type {HTMLElement} */ (section.querySelector("ul")), orders, key, (entry, standing) => {
    if (!entry.children.length) {
      const [words, button] = [document.createElement("span"), document.createElement("button")];
      words.append(sentence(inWords(standing)).slice(0, -1), document.createElement("small"));
      button.textContent = "Take back";
      button.onclick = () => takeBack(standing);
      entry.append(words, button);
    }
    setText(/** @type {HTMLElement} */ (entry.querySelector("small")), describeConfirmations(standing, voters));
    entry.classList.toggle("partly", Boolean(standing.unconfirmed?.some((name) => voters.includes(name))));
  });
}

export class OrderedAreas {
  /** @type {{revised: MapArea[], ids: string, areas: MapArea[]} | null} */
  #last = null;

  /**
   * The areas of a revision, plus the areas that a team without a leader has closed. The same list is returned until
   * either part changes.
   * @param {MapArea[]} revised
   * @param {Moment["chain"]} chain
   */
  add(revised, chain) {
    const orders = ordersOf(chain).filter(({ area }) => area);
    if (!orders.length) return revised;
    const ids = orders.map((standing) => standing.ids).join();
    if (this.#last?.revised !== revised || this.#last.ids !== ids) {
      const closed = orders.map(({ area = [] }) => /** @type {MapArea} */ ({ kind: "closed", outline: area }));
      this.#last = { revised, ids, areas: [...revised, ...closed] };
    }
    return this.#last.areas;
  }
}

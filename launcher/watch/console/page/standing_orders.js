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
 * Who has confirmed an order in force, and whether a robot that has to act on it has not. The rule and the words are
 * those of launcher/run/live/order_tally.py.
 * @param {OrderInForce} standing
 * @param {Moment} moment
 */
function confirmationsOf({ order, ids, unconfirmed = [] }, { chain, peers }) {
  const freed = ordersOf(chain).flatMap((one) => (one.order.what === "free" ? [one.order.robot] : []));
  const members = [...peers.values()].filter(({ role }) => role === "base_station" || role === "robot");
  const voters = members.map(({ name }) => name).filter((name) => !freed.includes(name));
  const missing = voters.filter((name) => unconfirmed.includes(name));
  const confirmed = voters.filter((name) => !unconfirmed.includes(name));

  const acts = (/** @type {string} */ name) => (order.robot ?? name) === name && peers.get(name)?.role === "robot";
  const isAwaited = ["hold", "go", "close"].includes(order.what) && missing.some(acts);
  const sentences = [
    ids.length && confirmed.length ? `Confirmed by ${missing.length ? confirmed.join(", ") : "all"}.` : "",
    missing.length ? `Not confirmed by ${missing.join(", ")}.` : "",
  ];
  return { who: sentences.join(" ").trim(), isAwaited };
}

/** As `confirmationsOf`, by an order's id; null if the order is not listed. @param {string} id @param {Moment} moment */
export function listedAs(id, moment) {
  const standing = ordersOf(moment.chain).find(({ ids }) => ids.includes(id));
  return standing ? confirmationsOf(standing, moment) : null;
}

/** Whether an operator has stopped all robots. @param {Moment["chain"]} chain */
export function isTeamHeld(chain) {
  return ordersOf(chain).some(({ order }) => order.what === "hold" && !order.robot);
}

/**
 * @param {HTMLElement} section
 * @param {Moment} moment
 * @param {Rooms} rooms
 * @param {(standing: OrderInForce) => void} takeBack
 */
export function showOrders(section, moment, rooms, takeBack) {
  const orders = ordersOf(moment.chain);
  section.hidden = !orders.length;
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
    const { who, isAwaited } = confirmationsOf(standing, moment);
    const waits = ["go", "meet"].includes(standing.order.what) && isTeamHeld(moment.chain);
    const detail = waits ? `Waits for the end of the hold. ${who}` : who;
    setText(/** @type {HTMLElement} */ (entry.querySelector("small")), detail);
    entry.classList.toggle("partly", isAwaited);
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

/** Keeps the team's lists of its orders. Every page shows these, whichever page has given an order. */

/** @import {Chain, OrderInForce, OrderReply} from "./types.js" */

/** @typedef {{orders: OrderInForce[], time_s: number}} Report */

/** The chain is reported twice a second. After this time without a report, the robots' own lists count. */
const CHAIN_S = 1.5;

/** A robot repeats its own list every two seconds. It counts for this long. */
const OWN_S = 4;

export class OrderReports {
  /** @type {Report | null} the list in the latest report of the chain */
  #reported = null;
  /** @type {Map<string, Report>} the lists of the robots near which nobody reports the chain */
  #own = new Map();
  /** @type {Map<string, Set<string>>} the peers that have confirmed each order according to the replies, by its id */
  #confirmed = new Map();

  /** @param {Chain} chain @param {number} time_s */
  hearChain({ orders = [], pending_orders = [], instructions = [] }, time_s) {
    // Earlier recordings have only the instructions, without ids and confirmations.
    const inForce = orders.length ? orders : instructions.map((order) => ({ order, ids: [] }));
    this.#reported = { orders: [...inForce, ...pending_orders], time_s };
  }

  /** @param {string} robot @param {OrderInForce[]} orders @param {number} time_s */
  hearRobot(robot, orders, time_s) {
    this.#own.set(robot, { orders, time_s });
  }

  /**
   * The replies to an order may know more confirmations than a list, because they come sooner, and from both sides of
   * a gap.
   * @param {OrderReply} reply
   */
  hearReply({ correlation, confirmed }) {
    this.#confirmed.set(correlation, new Set([...(this.#confirmed.get(correlation) ?? []), ...confirmed]));
  }

  /**
   * The orders as last reported. Silence ends no order, so the last list stays however old it is.
   * @param {number} time_s
   * @returns {OrderInForce[]}
   */
  at(time_s) {
    /** @type {Map<string, OrderInForce>} */
    const merged = new Map();
    for (const listed of this.#latest(time_s).flatMap(({ orders }) => orders)) {
      const key = JSON.stringify([listed.order, listed.ids, listed.area]);
      const before = merged.get(key)?.unconfirmed;
      const hasReplied = (/** @type {string} */ name) => listed.ids.every((id) => this.#confirmed.get(id)?.has(name));
      const unconfirmed = (listed.unconfirmed ?? []).filter(
        (name) => !hasReplied(name) && (before?.includes(name) ?? true),
      );
      merged.set(key, { ...listed, unconfirmed });
    }
    return [...merged.values()];
  }

  /** The reports that count. Robots that do not hear each other may have different orders. @param {number} time_s */
  #latest(time_s) {
    const reported = this.#reported;
    if (reported && time_s < reported.time_s + CHAIN_S) return [reported];

    const own = [...this.#own.values()].filter((report) => report.time_s > (reported?.time_s ?? -Infinity));
    if (!own.length) return reported ? [reported] : [];
    const last_s = Math.max(...own.map((report) => report.time_s));
    return own.filter((report) => report.time_s > last_s - OWN_S);
  }
}

/** Lists the team's orders, with who has confirmed each order. Also finds what the map has to show of them. */

import { fill, keep } from "./lists.js";
import { distance_m, instruction, sentence } from "./words.js";

/** @import {Rooms} from "./rooms.js" */
/** @import {Instruction, MapArea, Moment, OrderInForce, Peer, Point} from "./types.js" */

/** These orders leave nothing that could be taken back. They are listed until all peers have confirmed them. */
const ACT_ONCE = ["go_on", "open", "locate"];

/** A robot within this distance of its goal has arrived, as in agents/reporting/concerns.py. */
const AT_GOAL_M = 0.5;

/** The instructions that stand. @param {Moment} moment @returns {Instruction[]} */
export function instructionsOf({ orders }) {
  return orders.map(({ order }) => order).filter(({ what }) => what !== "close" && !ACT_ONCE.includes(what));
}

/** The team's own hold or meeting, if it is in force. @param {Moment | null} moment @param {"hold" | "meet"} what */
export function findTeamOrder(moment, what) {
  return moment?.orders.find(({ order }) => order.what === what && !order.robot && !order.agent);
}

/**
 * Who has confirmed an order, and the robots that have to act on it but have not confirmed it. The words are those of
 * launcher/run/live/order_tally.py.
 * @param {OrderInForce} listed
 * @param {Moment} moment
 */
export function confirmationsOf({ order, ids, unconfirmed = [] }, moment) {
  const { peers } = moment;
  const freed = instructionsOf(moment).flatMap(({ what, robot }) => (what === "free" ? [robot] : []));
  const members = [...peers.values()].filter(({ role }) => role === "base_station" || role === "robot");
  const voters = members.map(({ name }) => name).filter((name) => !freed.includes(name));
  const missing = voters.filter((name) => unconfirmed.includes(name));
  const confirmed = voters.filter((name) => !unconfirmed.includes(name));

  const acts = (/** @type {string} */ name) => (order.robot ?? name) === name && peers.get(name)?.role === "robot";
  const sentences = [
    ids.length && confirmed.length ? `Confirmed by ${missing.length ? confirmed.join(", ") : "all"}.` : "",
    missing.length ? `Not confirmed by ${missing.join(", ")}.` : "",
  ];
  return { who: sentences.join(" ").trim(), awaited: missing.filter(acts) };
}

/** As `confirmationsOf`, by an order's id; null if the order is not listed. @param {string} id @param {Moment} moment */
export function listedAs(id, moment) {
  const listed = moment.orders.find(({ ids }) => ids.includes(id));
  return listed ? confirmationsOf(listed, moment) : null;
}

/** What the band says of a hold of all robots; empty without one. @param {Moment | null} moment */
export function describeHold(moment) {
  const hold = findTeamOrder(moment, "hold");
  if (!moment || !hold) return "";
  const { awaited } = confirmationsOf(hold, moment);
  return awaited.length ? `Hold all: not confirmed by ${nameFew(awaited)}` : "Hold all is in force";
}

/** One robot by its name, and several by their number. @param {string[]} robots */
export function nameFew(robots) {
  return robots.length > 1 ? `${robots.length} robots` : robots[0];
}

/**
 * What a robot does that is away from the goal which an operator has given it; empty if its mode says that rightly.
 * @param {Pick<Peer, "name" | "mode" | "place">} robot
 * @param {Moment} moment
 */
export function describeShortfall({ name, mode, place }, moment) {
  const sent = instructionsOf(moment).find(({ robot }) => robot === name);
  if (!sent?.place || !place || distance_m(place, sent.place) <= AT_GOAL_M) return "";
  if (isBarred(sent, moment)) return "cannot reach its goal";
  return mode === "arrived" ? "not at its goal" : "";
}

/**
 * @param {HTMLElement} section
 * @param {Moment} moment
 * @param {Rooms} rooms
 * @param {((listed: OrderInForce) => void) | null} takeBack null: the page can give no orders
 */
export function showOrders(section, moment, rooms, takeBack) {
  section.hidden = !moment.orders.length;
  const inWords = (/** @type {OrderInForce} */ { order, area, taken_back = [] }) => {
    const place = order.place ?? (area && middleOf(area));
    if (taken_back.length === 1 && taken_back[0].what === "meet") return "the meeting is cancelled";
    return instruction(order, place ? rooms.describe(place) : "");
  };
  const key = (/** @type {OrderInForce} */ listed) => `${inWords(listed)} ${listed.ids} ${listed.area}`;
  const isInDoubt = (/** @type {OrderInForce} */ listed) =>
    confirmationsOf(listed, moment).awaited.length > 0 || isBarred(listed.order, moment);
  const orders = [...moment.orders].sort((first, second) => Number(isInDoubt(second)) - Number(isInDoubt(first)));

  keep(/** @type {HTMLElement} */ (section.querySelector("ul")), orders, key, (entry, listed) => {
    fill(entry, [
      ["span", sentence(inWords(listed)).slice(0, -1)],
      ["button", "Take back"],
      ["small", `${describeObstacle(listed.order, moment)} ${confirmationsOf(listed, moment).who}`.trim()],
    ]);
    entry.classList.toggle("partly", isInDoubt(listed));

    const button = /** @type {HTMLElement} */ (entry.querySelector("button"));
    button.hidden = !takeBack || ACT_ONCE.includes(listed.order.what);
    button.onclick = () => takeBack?.(listed);
  });
}

/** @param {Point[]} corners @returns {Point} */
function middleOf(corners) {
  const mean = (/** @type {number} */ axis) => corners.reduce((sum, corner) => sum + corner[axis], 0) / corners.length;
  return [mean(0), mean(1)];
}

/** Whether the team says that it cannot get to an order's position. @param {Instruction} order @param {Moment} moment */
function isBarred({ what, robot }, { alarms }) {
  const isSent = what === "go" || what === "meet";
  return isSent && alarms.some(({ cause, who }) => cause === "goal_unreachable" && who === robot);
}

/** Why robots do not drive to an order's position; else empty. @param {Instruction} order @param {Moment} moment */
function describeObstacle(order, moment) {
  if (order.what !== "go" && order.what !== "meet") return "";
  if (findTeamOrder(moment, "hold")) return "Waits for the end of the hold.";
  return isBarred(order, moment) ? "The goal cannot be reached." : "";
}

export class OrderedAreas {
  /** @type {{revised: MapArea[], outlines: string, areas: MapArea[]} | null} */
  #last = null;

  /**
   * The areas of a revision, plus the closed areas that the revision may lack. The same list is returned until either
   * part changes.
   * @param {MapArea[]} revised
   * @param {Moment} moment
   */
  add(revised, { orders }) {
    const closures = orders.filter(({ order }) => order.what === "close");
    if (!closures.length) return revised;
    const outlines = closures.map(({ area }) => area).join(" ");
    if (this.#last?.revised !== revised || this.#last.outlines !== outlines) {
      const closed = closures.map(({ area = [] }) => /** @type {MapArea} */ ({ kind: "closed", outline: area }));
      this.#last = { revised, outlines, areas: [...revised, ...closed] };
    }
    return this.#last.areas;
  }
}

/** The requests that an operator can make, depending on what the operator points at. */

import { noun, theAgent } from "./naming.js";
import { findTeamOrder } from "./standing_orders.js";
import { called } from "./words.js";

/** @import {Askable, Instruction, Mission, Moment, OrderInForce, Peer, Point, Wish} from "./types.js" */

/** Duration of a fault. Faults that are caused by keys on the launcher's terminal last equally long. */
const FAULT_S = 5;

const AREA_ORDERS = /** @type {const} */ ([
  {
    key: "c",
    what: "close",
    verb: "Close",
    effect: "It will plan no path and no link through the area. Contact may be lost.",
  },
  {
    key: "o",
    what: "open",
    verb: "Open",
    effect: "It forgets the closures and obstacles in the area, and robots may drive into it. The plan’s walls stay.",
  },
]);

/**
 * A choice has either a `wish` to send, or `sends`: the robot or person whose goal the operator points at next.
 * Or it has `addresses`: the person whom the operator writes or talks to next.
 * Or it has `locates`: the person at whose position the operator points next.
 * With a live team, the operator has to confirm its `question` first.
 * @typedef {{key: string, label: string, wish?: Wish, sends?: string, addresses?: string, locates?: string,
 *   fault?: boolean, question?: Question}} Choice
 * @typedef {{title: string, detail: string, yes: string}} Question
 */

/** @type {Choice} */
export const HOLD_ALL = { key: "h", label: "Hold all", wish: { order: { what: "hold", robot: null, place: null } } };

/**
 * Ends the team's hold. Without a hold, it ends the team's meeting.
 * @param {Moment | null} moment
 * @returns {Choice}
 */
export function goingOn(moment) {
  const ends = (findTeamOrder(moment, "hold") ?? findTeamOrder(moment, "meet"))?.ids ?? [];
  return { key: "o", label: "Go on", wish: { order: { what: "go_on", robot: null, place: null }, ends } };
}

/**
 * @param {Point} place
 * @param {string} there the place in words
 * @param {Peer | null} chosen
 * @param {Askable[]} may be asked
 * @param {string[] | null} walkers the persons of a crew who take goals; null: there is no crew
 * @returns {Choice[]}
 */
export function choicesAt(place, there, chosen, may, walkers) {
  const rounded = toCentimetres(place);
  /** @type {Choice[]} */
  const choices = [];
  if (may.includes("order")) {
    if (chosen?.role === "robot") choices.push(sending(chosen, place, there));
    const order = /** @type {Instruction} */ ({ what: "meet", robot: null, place: rounded });
    choices.push({ key: "m", label: `Meet the ${walkers ? "crew" : noun()} at ${there}`, wish: { order } });
  }
  if (!may.includes("goal")) return choices;
  if (!walkers) {
    return [...choices, { key: "p", label: `Send ${theAgent()} to ${there}`, wish: { goal: { position: rounded } } }];
  }
  if (chosen && walkers.includes(chosen.name)) return [...choices, sending(chosen, place, there)];
  const each = walkers.map((name, i) => ({
    ...sending({ name, role: "tracked_agent" }, place, there),
    key: String(i + 1),
  }));
  return [...choices, ...each];
}

/**
 * @param {Pick<Peer, "name" | "role">} peer a robot, or a simulated person of a crew
 * @param {Point} place
 * @param {string} there the place in words
 * @returns {Choice}
 */
export function sending({ name, role }, place, there) {
  const [label, position] = [`Send ${name} to ${there}`, toCentimetres(place)];
  return role === "robot"
    ? { key: "r", label, wish: { order: { what: "go", robot: name, place: position } } }
    : { key: "p", label, wish: { goal: { position, agent: name } } };
}

/**
 * The choice that tells the team the position of a person with steps.
 * @param {string} name
 * @param {boolean} isCrew
 * @param {Point} place
 * @param {string} there the place in words
 * @returns {Choice}
 */
export function locating(name, isCrew, place, there) {
  /** @type {Wish["order"]} */
  const order = { what: "locate", place: toCentimetres(place), agent: isCrew ? name : null };
  return { key: "i", label: `${called(name, "The")} is at ${there}`, wish: { order } };
}

/**
 * The choices to locate each person with a track, or the selected person. A key is offered only if there is one
 * choice.
 * @param {Moment} moment
 * @param {string | null} selected
 * @param {Point} place
 * @param {string} there the place in words
 * @returns {Choice[]}
 */
export function choicesToLocate({ persons, isCrew }, selected, place, there) {
  const tracked = persons.filter(({ track, outside }) => track && !outside).map(({ name }) => name);
  const names = selected && tracked.includes(selected) ? [selected] : tracked;
  return names.map((name) => ({ ...locating(name, isCrew, place, there), ...(names[1] ? { key: "" } : {}) }));
}

/** @param {Instruction} order that is in force @returns {Choice} */
export function takingBack({ what, robot, agent = null }) {
  const goOn = agent ? `Follow ${agent} as usual` : `Go on: ${robot ?? "all robots"}`;
  const label = what === "meet" ? "Cancel the meeting" : goOn;
  return { key: "o", label, wish: { order: { what: "go_on", robot, place: null, agent } } };
}

/** Ends exactly one entry of the list of orders. @param {OrderInForce} standing @returns {Choice} */
export function ending({ order, ids, area }) {
  const choice = area ? choiceForArea(AREA_ORDERS[1], area, "this area") : takingBack(order);
  return { ...choice, wish: { ...choice.wish, ends: ids } };
}

/**
 * @param {(typeof AREA_ORDERS)[number]} order
 * @param {Point[]} area
 * @param {string} named the area in words, for the question
 * @returns {Choice}
 */
function choiceForArea({ key, what, verb, effect }, area, named) {
  const question = { title: `${verb} ${named}?`, detail: `This team is live. ${effect}`, yes: `${verb} it` };
  return { key, label: `${verb} this area`, wish: { order: { what }, area }, question };
}

/**
 * @param {[Point, Point]} box opposite corners of a rectangle
 * @param {string} storey in words; empty on a single floor
 * @returns {{title: string, choices: Choice[]}}
 */
export function choicesForArea(box, storey) {
  const [[x0, y0], [x1, y1]] = box.map(toCentimetres);
  /** @type {Point[]} */
  const area = [
    [x0, y0],
    [x1, y0],
    [x1, y1],
    [x0, y1],
  ];
  const size = `${Math.abs(x1 - x0).toFixed(1)} × ${Math.abs(y1 - y0).toFixed(1)} m${storey && ` ${storey}`}`;
  const choices = AREA_ORDERS.map((order) => choiceForArea(order, area, `this area of ${size}`));
  return { title: `Area of ${size}`, choices: [...choices, removingWalls(area, size)] };
}

/** @param {Point[]} area @param {string} size of the area, in words @returns {Choice} */
function removingWalls(area, size) {
  const detail =
    "This team is live. Robots will drive through these walls, also through one that bars a stairwell or glass. " +
    "If the area holds a closure or an obstacle, only that goes.";
  return {
    key: "r",
    label: "Remove the walls here",
    wish: { order: { what: "open" }, area, keeps_walls: false },
    question: { title: `Remove the plan’s walls from this area of ${size}?`, detail, yes: "Remove them" },
  };
}

/**
 * The operator's answer that lets robots drive where scanners see through a wall of the plan.
 * @param {Point[]} area around that place
 * @param {string} there the place in words
 * @returns {Choice}
 */
export function openingSeen(area, there) {
  const detail = "This team is live. Robots will drive there, and their scanners see neither glass nor a drop.";
  return {
    key: "o",
    label: `Open ${there}`,
    wish: { order: { what: "open" }, area, only_seen: true },
    question: { title: `Open ${there}?`, detail, yes: "Open it" },
  };
}

/** @param {string} name of a peer whose process has ended @returns {Choice} */
export function restarting(name) {
  return { key: "s", label: `Restart ${name}`, wish: { fault: { action: "start", who: name } } };
}

/** @param {string} name @returns {Question} */
function killQuestion(name) {
  const detail = `This team is live. The process of ${name} ends at once, and is restarted after ${FAULT_S} s.`;
  return { title: `Kill ${name}?`, detail: `${detail} ${theAgent("The")} may lose contact.`, yes: `Kill ${name}` };
}

/** @param {Point} place @returns {Point} */
function toCentimetres([x, y]) {
  return [Number(x.toFixed(2)), Number(y.toFixed(2))];
}

/**
 * @param {Peer} peer a person of a crew
 * @param {Mission["crew"][string]} traits
 * @param {Instruction[]} standing orders that are in force
 * @param {Askable[]} may be asked
 * @param {boolean} talks whether the console can send texts and voice
 * @returns {Choice[]}
 */
export function choicesForPerson(peer, { simulated, has_peer }, standing, may, talks) {
  const { name } = peer;
  /** @type {Choice[]} */
  const choices = [];
  if (talks && has_peer) choices.push({ key: "w", label: `Write or talk to ${name}`, addresses: name });
  if (simulated && may.includes("goal")) choices.push({ key: "p", label: `Send ${name} to a position …`, sends: name });
  if (may.includes("order")) {
    const told = standing.find((order) => order.agent === name);
    const give = (/** @type {Instruction["what"]} */ what) => ({
      order: { what, robot: null, place: null, agent: name },
    });
    if (!told) choices.push({ key: "f", label: `Keep ${name} first if robots are too few`, wish: give("prefer") });
    else choices.push(takingBack(told));
    if (told?.what !== "leave") {
      const detail = `This team is live. It will neither follow ${name} nor search, and raises no alarm about ${name}.`;
      const question = { title: `Has ${name} left the building?`, detail, yes: `${name} has left` };
      choices.push({ key: "l", label: `${name} has left the building`, wish: give("leave"), question });
    }
  }
  return has_peer ? [...choices, ...choicesFor(peer, standing, may)] : choices;
}

/**
 * @param {Peer} peer
 * @param {Instruction[]} standing orders that are in force
 * @param {Askable[]} may be asked
 * @returns {Choice[]}
 */
export function choicesFor(peer, standing, may) {
  const { name } = peer;
  /** @type {Choice[]} */
  const choices = [];
  if (may.includes("order") && peer.role === "robot") {
    const told = standing.find((order) => order.robot === name)?.what;
    choices.push({ key: "r", label: `Send ${name} to a position …`, sends: name });
    const give = (/** @type {Instruction["what"]} */ what) => ({ order: { what, robot: name, place: null } });
    if (told) {
      const label = told === "leave" || told === "free" ? `Take ${name} back into the team` : `Let ${name} go on`;
      choices.push({ key: "o", label, wish: give("go_on") });
    }
    if (told !== "hold") choices.push({ key: "w", label: `Hold ${name}`, wish: give("hold") });
    if (told !== "leave" && told !== "free") {
      choices.push({ key: "l", label: `Take ${name} out of the team`, wish: give("leave") });
    }
  }
  if (may.includes("fault")) {
    if (!peer.up) choices.push(restarting(name));
    for (const [key, action, label] of /** @type {const} */ ([
      ["k", "kill", "Kill"],
      ["z", "pause", "Pause"],
      ["x", "cut", "Cut off"],
    ])) {
      const wish = { fault: { action, who: name, for_s: FAULT_S } };
      const question = action === "kill" ? killQuestion(name) : undefined;
      choices.push({ key, label: `${label} ${name} for ${FAULT_S} s`, wish, fault: true, question });
    }
  }
  return choices;
}

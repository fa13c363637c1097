/** Numbers, places and names in words. */

import { noun } from "./naming.js";

/** @import {Advice, Duty, Instruction, Mode, Point} from "./types.js" */

/** @type {Record<Mode, string>} */
export const MODES = {
  arrived: "arrived",
  holding: "holding",
  moving: "moving",
  retreating: "retreating",
  waiting: "waiting",
  yielding: "yielding",
};

/** @type {Record<Advice["what"] | "move", string>} */
export const ADVICE = { go: "Go on", slow: "Slow down", wait: "Wait here", move: "Move, then wait", back: "Go back" };

export const PUT_DOWN = "Put a radio down here";

/** The headline under which the phone shows an advice. @param {Advice} advice */
export function headlineOf(advice) {
  return advice.put_down ? PUT_DOWN : ADVICE[counselOf(advice)];
}

/** A person who is within this distance of the place where they are to wait has reached it. */
const THERE_M = 0.7;

/** What an advice asks for: `move` if the person is to wait somewhere else. @param {Advice} advice */
export function counselOf({ what, way }) {
  return what === "wait" && way.length > 1 && distance_m(way[0], way[way.length - 1]) > THERE_M ? "move" : what;
}

/** @type {Record<Duty, string>} empty: the robot works normally */
export const DUTIES = {
  in_use: "",
  being_relieved: "being relieved",
  going_home: "going to charge",
  charging: "charging",
  ready: "ready",
  empty: "battery empty",
};

/** Whether the phone withholds an advice from a person whose mayday is open. @param {string | undefined} what */
export function isWithheld(what) {
  return what === "go" || what === "slow";
}

/**
 * Mission time as on a clock.
 * @param {number} time_s
 */
export function clock(time_s) {
  const seconds = Math.max(0, Math.floor(time_s));
  const [h, m, s] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
  const two = (/** @type {number} */ value) => String(value).padStart(2, "0");
  return h ? `${h}:${two(m)}:${two(s)}` : `${m}:${two(s)}`;
}

/** @param {number} duration_s */
export function lasting(duration_s) {
  if (duration_s < 1) return "a moment";
  if (duration_s < 120) return `${Math.floor(duration_s)} s`;
  return duration_s < 7200 ? `${Math.floor(duration_s / 60)} min` : `${Math.floor(duration_s / 3600)} h`;
}

/** A share from 0 to 1 in whole percent, rounded down. @param {number} part */
export function share(part) {
  return `${Math.floor(100 * part + 1e-6)} %`;
}

/** @param {Point} point */
export function place([x, y]) {
  return `${x.toFixed(1)}, ${y.toFixed(1)}`;
}

/**
 * A distance that is an upper bound. It is rounded up, so that it remains a bound.
 * @param {number} bound_m
 */
export function within(bound_m) {
  return bound_m < 10 ? `${Math.max(0.1, Math.ceil(10 * bound_m) / 10).toFixed(1)} m` : `${Math.ceil(bound_m)} m`;
}

/**
 * @param {string} name
 * @param {number} most characters
 */
export function shortened(name, most) {
  return name.length > most ? `${name.slice(0, most - 5)}…${name.slice(-4)}` : name;
}

/** What operators read for a peer: its name, or "person" or "agent" for the peer `agent`. @param {string} name */
export function called(name, article = "") {
  return name === "agent" ? `${article} ${noun()}`.trim() : name;
}

/** @param {string} text */
export function sentence(text) {
  const whole = text.charAt(0).toUpperCase() + text.slice(1);
  return /[.!?]$/.test(whole) ? whole : `${whole}.`;
}

/** Names in a sentence: "anna, ben and carl". @param {string[]} names @param {number} most characters of each */
export function listed(names, most = 18) {
  const short = names.map((name) => shortened(name, most));
  return short.length > 1 ? `${short.slice(0, -1).join(", ")} and ${short[short.length - 1]}` : short.join("");
}

/** @param {Instruction} order @param {string} there its position in words */
export function instruction({ what, robot, agent }, there) {
  const who = agent ?? robot ?? "all robots";
  return {
    hold: `${who}: hold`,
    go: `${who}: go to ${there}`,
    leave: agent ? `${who}: has left` : `${who}: out of the team`,
    free: `${who}: out of the team, and off the floor`,
    prefer: `${who}: is kept first`,
    mayday: `${who}: is kept first, after a mayday`,
    meet: `meet ${called("agent", "the")} at ${there}`,
    close: `closed: the area at ${there}`,
    open: `opened: the area at ${there}`,
    locate: `${agent ?? called("agent", "the")}: located at ${there}`,
    go_on: agent ? `${who}: is followed as usual` : `${who}: go on`,
  }[what];
}

/** @param {Point} one @param {Point} other */
export function distance_m(one, other) {
  return Math.hypot(one[0] - other[0], one[1] - other[1]);
}

/**
 * Who has decided on a task or an advice, and why: "leash: keeps its own link"; empty if neither is known.
 * @param {{source?: string, reason?: string} | null | undefined} decided
 */
export function reasonOf(decided) {
  return [decided?.source, decided?.reason].filter((words) => words).join(": ");
}

/**
 * Who has decided on an advice, and why. An advice may outlast a break, so the text mentions the break in the past
 * tense.
 * @param {{source?: string, reason?: string} | undefined} advice
 */
export function reasonOfAdvice(advice) {
  return reasonOf(advice).replace("the chain is broken", "contact was lost").replace("has broken", "failed");
}

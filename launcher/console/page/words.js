/** Numbers, places and names in words. */

/** @import {Advice, Instruction, Mode, Point} from "./types.js" */

/** @type {Record<Mode, string>} */
export const MODES = {
  arrived: "arrived",
  holding: "holding",
  moving: "moving",
  retreating: "retreating",
  waiting: "waiting",
  yielding: "yielding",
};

/** @type {Record<Advice["what"], string>} */
export const ADVICE = { go: "Go on", slow: "Slow down", wait: "Wait here", back: "Go back" };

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

/** @param {Point} point */
export function place([x, y]) {
  return `${x.toFixed(1)}, ${y.toFixed(1)}`;
}

/**
 * A distance that is a bound; it is rounded up so that it stays one.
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

/** @param {string} text */
export function sentence(text) {
  const whole = text.charAt(0).toUpperCase() + text.slice(1);
  return /[.!?]$/.test(whole) ? whole : `${whole}.`;
}

/** @param {Instruction} order */
export function instruction({ what, robot, place: where }) {
  const who = robot ?? "all robots";
  const there = where ? place(where) : "";
  return {
    hold: `${who}: hold`,
    go: `${who}: go to ${there}`,
    leave: `${who}: out of the team`,
    meet: `meet the person at ${there}`,
    go_on: `${who}: go on`,
  }[what];
}

/** @param {Point} one @param {Point} other */
export function distance_m(one, other) {
  return Math.hypot(one[0] - other[0], one[1] - other[1]);
}

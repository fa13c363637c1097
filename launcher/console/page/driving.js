/** What a robot that steers itself does, in the words of agents/wording.py. */

import { shortened } from "./words.js";

/** @import {Rooms} from "./rooms.js" */
/** @import {Peer} from "./types.js" */

/** The cause of a hold-up → what the robot waits for if it names nobody. */
const HOLD_UPS = new Map([
  ["lease", "a leader"],
  ["operator", "a task"],
  ["walls", "room beside a wall"],
  ["scan", "a free scan"],
  ["passer_by", "a passer-by"],
  ["person", "the person"],
  ["ground", "the leader's grant"],
  ["stairs", "the person on the stairs"],
  ["choice", "a link or for room"],
]);

/**
 * Which limit binds, such as "waits for robot5 in the door"; empty for a robot that drives in stages.
 * @param {Peer} robot
 * @param {Rooms} rooms
 */
export function describeDriving({ driving, place }, rooms) {
  if (!driving) return "";
  const { activity, limit, waits_for, passer_by, in_door, intention } = driving;
  const stays = activity === "blocked" || (activity === "waiting" && !intention?.length);
  const cause = activity === "stuck" ? "stuck" : passer_by ? "passer_by" : limit || (stays ? "choice" : "");
  if (!cause) return activity === "resting" ? "rests" : "drives freely";
  const named = waits_for && waits_for !== "agent" ? shortened(waits_for, 18) : "";
  const what =
    (named && cause === "stairs" ? `${named} on the stairs` : named) || HOLD_UPS.get(cause) || `its limit '${cause}'`;
  const does = cause === "stuck" ? "is stuck" : `${activity === "driving" ? "slows down" : "waits"} for ${what}`;
  const where = ["lease", "operator", "stairs"].includes(cause) ? "" : in_door ? "the door" : place && rooms.at(place);
  return where ? `${does} in ${where}` : does;
}

/** "escort", or in a crew "escorts anna"; empty for any other robot. @param {Peer} robot */
export function escortOf({ driving }) {
  if (!driving?.escorts) return "";
  return driving.escorts === "agent" ? "escort" : `escorts ${shortened(driving.escorts, 12)}`;
}

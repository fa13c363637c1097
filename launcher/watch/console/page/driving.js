/** What a robot that steers itself does, in the words of agents/core/wording.py. */

import { shortened } from "./words.js";

/** @import {Rooms} from "./rooms.js" */
/** @import {Mission, Peer} from "./types.js" */

/**
 * The limit that holds a robot back, such as "waits for robot5 in the door"; empty for a robot that drives in stages.
 * @param {Peer} robot
 * @param {Rooms} rooms
 * @param {Mission["hold_ups"]} holdUps
 */
export function describeDriving({ driving, place }, rooms, holdUps) {
  if (!driving) return "";
  const { activity, limit, waits_for, passer_by, in_door, intention } = driving;
  const stays = activity === "blocked" || (activity === "waiting" && !intention?.length);
  const cause = activity === "stuck" ? "stuck" : passer_by ? "passer_by" : limit || (stays ? "choice" : "");
  if (activity === "resting" && !holdUps[cause]?.makes_rest) return "rests";
  if (!cause) return "drives freely";
  const named = waits_for && waits_for !== "agent" ? shortened(waits_for, 18) : "";
  const unknown = { one: `its limit '${cause}'`, after_name: "", has_place: true, joined_by: "for" };
  const words = Object.hasOwn(holdUps, cause) ? holdUps[cause] : unknown;
  const what = `${words.joined_by} ${named ? named + words.after_name : words.one}`;
  const does = cause === "stuck" ? "is stuck" : `${activity === "driving" ? "slows down" : "waits"} ${what}`;
  const where = !words.has_place ? "" : in_door ? "the door" : place && rooms.at(place);
  return where ? `${does} in ${where}` : does;
}

/** "escort", or in a crew "escorts anna"; empty for any other robot. @param {Peer} robot */
export function escortOf({ driving }) {
  if (!driving?.escorts) return "";
  return driving.escorts === "agent" ? "escort" : `escorts ${shortened(driving.escorts, 12)}`;
}

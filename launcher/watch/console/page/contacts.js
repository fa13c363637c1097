/** Who is believed to be in contact, at any moment of the mission. The server decides that, as for the terminal. */

/** @import {ContactFrame} from "./types.js" */

export class Contacts {
  /** @type {ContactFrame[]} each holds until the next; oldest first */
  changes = [];

  /** What holds at a mission time; null before the team's first report. @param {number} time_s */
  at(time_s) {
    return this.changes.findLast((change) => change.time_s <= time_s) ?? null;
  }
}

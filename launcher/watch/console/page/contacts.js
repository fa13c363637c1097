/** Stores who is believed to be in contact at each moment. The server decides this by the same rule as the terminal. */

/** @import {ContactFrame} from "./types.js" */

export class Contacts {
  /** @type {ContactFrame[]} oldest first; each frame is valid until the next frame */
  changes = [];

  /** The frame that is valid at a mission time; null before the team's first report. @param {number} time_s */
  at(time_s) {
    return this.changes.findLast((change) => change.time_s <= time_s) ?? null;
  }
}

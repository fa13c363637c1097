/** The team's corrections of the map, at any moment of the mission. */

/** @import {MapArea, RevisionFrame} from "./types.js" */

/** @type {MapArea[]} */
const NONE = [];

export class Revisions {
  /** @type {{time_s: number, areas: MapArea[]}[]} oldest first; revisions share their unchanged areas */
  #all = [];

  /** @param {RevisionFrame} frame */
  add({ time_s, removed, added }) {
    const gone = new Set(removed);
    const kept = (this.#all.at(-1)?.areas ?? NONE).filter((_, index) => !gone.has(index));
    this.#all.push({ time_s, areas: [...kept, ...added] });
  }

  /** The areas at a mission time. The same list is returned as long as a revision is valid. @param {number} time_s */
  at(time_s) {
    return this.#all.findLast((revision) => revision.time_s <= time_s)?.areas ?? NONE;
  }
}

/** Asks the operator whether robots may drive where scanners see through a wall of the plan. */

import { openingSeen } from "./choices.js";
import { keep } from "./lists.js";

/** @import {Choice} from "./choices.js" */
/** @import {Rooms} from "./rooms.js" */
/** @import {MapArea, Point} from "./types.js" */

/**
 * A place that the operator has left closed includes everything within this distance, and everything that it grows
 * into.
 */
const AROUND_M = 1;

const KEY = "sightline-left-closed";

/** @typedef {[Point, Point]} Box its least and its greatest corner */

export class Questions {
  /** @type {MapArea[]} the places that the operator of this page has left closed */
  #declined = [];
  /** @type {string | null} */
  #run = null;

  /**
   * @param {HTMLElement} section
   * @param {(choice: Choice) => void} choose
   * @param {(box: Box | null) => void} point marks a place on the map, or removes the mark
   */
  constructor(section, choose, point) {
    this.section = section;
    this.choose = choose;
    this.point = point;
  }

  /**
   * Ask about every place, except those that were left closed in this browser during the same run.
   * @param {string | null} run identifies the run; null: the answers last only as long as the page
   */
  begin(run) {
    this.#run = run;
    this.#declined = run ? recall(run) : [];
  }

  /** @param {MapArea[]} areas of the map in force @param {Rooms} rooms */
  show(areas, rooms) {
    const open = areas.filter((area) => area.kind === "seen_through" && !this.#isDeclined(area));
    this.section.hidden = !open.length;
    open.sort((one, other) => (one.since_s ?? 0) - (other.since_s ?? 0) || boxOf(one)[0][0] - boxOf(other)[0][0]);
    const list = /** @type {HTMLElement} */ (this.section.querySelector("ul"));
    keep(
      list,
      open,
      (area) => String(area.outline),
      (entry, area) => {
        if (!entry.children.length) this.#write(entry, area, rooms);
      },
    );
  }

  /** @param {HTMLElement} entry @param {MapArea} area @param {Rooms} rooms */
  #write(entry, area, rooms) {
    const box = boxOf(area);
    const [[x0, y0], [x1, y1]] = box;
    const size = `${(x1 - x0).toFixed(1)} × ${(y1 - y0).toFixed(1)} m`;
    const there = `${size} at ${rooms.describe([(x0 + x1) / 2, (y0 + y1) / 2])}`;
    const words = document.createElement("span");
    const [yes, no] = [document.createElement("button"), document.createElement("button")];
    words.textContent = there;
    yes.textContent = "Open";
    yes.onclick = () => this.choose(openingSeen(area.outline, there));
    no.textContent = "Leave closed";
    no.onclick = () => {
      this.#declined.push(area);
      if (this.#run) remember(this.#run, area);
      this.point(null);
    };
    entry.onpointerenter = yes.onfocus = no.onfocus = () => this.point(box);
    entry.onpointerleave = yes.onblur = no.onblur = () => this.point(null);
    entry.append(words, yes, no);
  }

  /** @param {MapArea} area */
  #isDeclined(area) {
    const [low, high] = boxOf(area);
    return this.#declined.some((declined) => {
      const [least, most] = boxOf(declined);
      const overlaps = [0, 1].every((axis) => low[axis] <= most[axis] && high[axis] >= least[axis]);
      if (overlaps && area.since_s === declined.since_s) return true; // a place keeps its time as it grows
      return [0, 1].every((axis) => low[axis] >= least[axis] - AROUND_M && high[axis] <= most[axis] + AROUND_M);
    });
  }
}

/** The places that were left closed in a run. @param {string} run @returns {MapArea[]} */
function recall(run) {
  try {
    const stored = JSON.parse(localStorage.getItem(KEY) ?? "null");
    return stored?.run === run ? stored.areas : [];
  } catch {
    return [];
  }
}

/**
 * Store a place that was left closed in a run, and forget the places of any other run.
 * @param {string} run
 * @param {MapArea} area
 */
function remember(run, area) {
  try {
    localStorage.setItem(KEY, JSON.stringify({ run, areas: [...recall(run), area] }));
  } catch {
    // A browser may refuse storage. The next page then asks again.
  }
}

/** @param {MapArea} area @returns {Box} */
function boxOf({ outline }) {
  const [xs, ys] = [outline.map(([x]) => x), outline.map(([, y]) => y)];
  return [
    [Math.min(...xs), Math.min(...ys)],
    [Math.max(...xs), Math.max(...ys)],
  ];
}

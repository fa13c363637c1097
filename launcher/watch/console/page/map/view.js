/** Where the map is on the screen: metres to pixels and back. */

/** @import {Point} from "../types.js" */

const MARGIN_PX = 26;

/** Room for the buttons above the map. */
const TOP_PX = 44;
/** Room for the scale bar below it. */
const BOTTOM_PX = 16;
const MOST_PX_PER_M = 400;

/** Least margin around the floor of a map that grows. The map's bounds move in steps, so that the view seldom moves. */
const AHEAD_M = 1;
const GROWTH_M = 3;

export class View {
  width = 1;
  height = 1;
  /** Pixels per metre. */
  scale = 20;
  /** @type {Point} metres; in the middle of the screen */
  center = [0, 0];
  /** @type {[number, number, number, number]} least x, least y, greatest x, greatest y of the map */
  #bounds = [0, 0, 1, 1];
  /** Whether the whole map stays visible when the size of the screen changes. */
  whole = true;

  /**
   * The view follows the map's size, unless the user has moved the view.
   * @param {Point[]} outline of the map
   * @param {boolean} grows whether the map has unexplored space
   */
  setBounds(outline, grows) {
    const [xs, ys] = [outline.map(([x]) => x), outline.map(([, y]) => y)];
    const reduce = (/** @type {number[]} */ all, /** @type {(a: number, b: number) => number} */ pick) =>
      all.reduce((a, b) => pick(a, b));
    const down = (/** @type {number} */ at) => (grows ? GROWTH_M * Math.floor((at - AHEAD_M) / GROWTH_M) : at);
    const [left, bottom] = [xs, ys].map((all) => down(reduce(all, Math.min)));
    const [right, top] = [xs, ys].map((all) => -down(-reduce(all, Math.max)));
    this.#bounds = [left, bottom, right, top];
    if (this.whole) this.fit();
  }

  /**
   * @param {number} width
   * @param {number} height
   */
  resize(width, height) {
    [this.width, this.height] = [width, height];
    if (this.whole) this.fit();
  }

  /** Show the whole map. */
  fit() {
    this.whole = true;
    const [left, bottom, right, top] = this.#bounds;
    this.center = [(left + right) / 2, (bottom + top) / 2];
    this.scale = this.#whole();
    this.center[1] += (TOP_PX - BOTTOM_PX) / 2 / this.scale;
  }

  /** @param {Point} point metres @returns {Point} pixels */
  toScreen([x, y]) {
    return [this.width / 2 + (x - this.center[0]) * this.scale, this.height / 2 - (y - this.center[1]) * this.scale];
  }

  /** @param {Point} pixels @returns {Point} metres */
  toMap([x, y]) {
    return [this.center[0] + (x - this.width / 2) / this.scale, this.center[1] - (y - this.height / 2) / this.scale];
  }

  /**
   * Zoom, and keep what is under a point there.
   * @param {number} factor
   * @param {Point} at pixels
   */
  zoom(factor, at = [this.width / 2, this.height / 2]) {
    const kept = this.toMap(at);
    this.scale = Math.min(MOST_PX_PER_M, Math.max(this.#whole() / 2, this.scale * factor));
    const now = this.toMap(at);
    this.center = [this.center[0] + kept[0] - now[0], this.center[1] + kept[1] - now[1]];
    this.whole = false;
  }

  /** @param {number} right @param {number} down pixels */
  pan(right, down) {
    this.center = [this.center[0] - right / this.scale, this.center[1] + down / this.scale];
    this.whole = false;
  }

  /**
   * Move the view one step towards having a position in its middle.
   * @param {Point} place
   * @param {number} share of the way
   */
  follow(place, share) {
    const [x, y] = this.center;
    this.center = [x + share * (place[0] - x), y + share * (place[1] - y)];
    this.whole = false;
  }

  #whole() {
    const [left, bottom, right, top] = this.#bounds;
    const room = (/** @type {number} */ size) => Math.max(40, size - 2 * MARGIN_PX);
    return Math.min(
      room(this.width) / (right - left || 1),
      room(this.height - TOP_PX - BOTTOM_PX) / (top - bottom || 1),
    );
  }
}

/** The canvas with the plan: moves and zooms the view, and turns clicks and drags into positions. */

import { prepared, readPalette } from "./map/palette.js";
import { View } from "./map/view.js";
import { distance_m } from "./words.js";

/** @import {Tool} from "./drafts.js" */
/** @import {Point} from "./types.js" */

/** A gesture counts as a click if the pointer moves less than this. */
const TAP_PX = 6;
const KEY_PX = 20;
/** The margin that is shown around the points in focus. It is the sum of both sides. */
const AROUND_M = 10;

/** The tangent of 2°. A wall within this angle of an axis snaps to that axis. */
const ASKEW = 0.035;

/** @type {Tool[]} The tools that draw by dragging. With other tools, dragging moves the view. */
const DRAGGED = ["wall", "door", "erase", "block", "clear", "lift"];
/** @type {Tool[]} The tools that need two points. */
const PAIRED = ["ruler", "wall", "erase", "block", "clear", "lift", "shift", "turn"];

/** @type {Record<string, Point>} the shift of each arrow key, with x to the right and y down */
const ARROWS = { ArrowLeft: [1, 0], ArrowRight: [-1, 0], ArrowUp: [0, 1], ArrowDown: [0, -1] };

export class Sheet {
  view = new View();
  colours = readPalette();
  /** @type {Tool} */
  tool = "move";
  /** @type {[Point, Point] | null} what is being drawn: its first point, and where the pointer is; metres */
  sketch = null;
  /** Whether the user works with the keyboard. A key then clicks at the centre of the view. */
  aims = false;
  /** @type {Map<number, Point>} pixels */
  #fingers = new Map();
  /** @type {"click" | "draw" | "pan"} */
  #gesture = "click";
  #asked = false;

  /**
   * @param {HTMLCanvasElement} canvas
   * @param {(context: CanvasRenderingContext2D) => void} draw
   * @param {(start: Point, end: Point) => void} marked is called with a finished gesture; a click has the same point twice
   */
  constructor(canvas, draw, marked) {
    this.canvas = canvas;
    this.draw = draw;
    this.marked = marked;
    new ResizeObserver(() => this.#change(() => this.view.resize(canvas.clientWidth, canvas.clientHeight))).observe(
      canvas,
    );
    matchMedia("(prefers-color-scheme: dark)").onchange = () => this.#change(() => (this.colours = readPalette()));
    canvas.onpointerdown = (event) => this.#press(event);
    canvas.onpointermove = (event) => this.#move(event);
    canvas.onpointerup = (event) => this.#lift(event);
    canvas.onpointercancel = (event) => this.#fingers.delete(event.pointerId);
    canvas.oncontextmenu = (event) => event.preventDefault();
    canvas.onkeydown = (event) => this.#type(event);
    canvas.addEventListener("wheel", (event) => this.#turn(event), { passive: false });
  }

  /** @param {Tool} tool */
  take(tool) {
    this.tool = this.canvas.dataset.tool = tool;
    this.#change(() => (this.sketch = null));
  }

  /** @param {number} factor @param {Point} [at] pixels */
  zoom(factor, at) {
    this.#change(() => this.view.zoom(factor, at));
  }

  /** Show some points with their surroundings. @param {Point[]} points metres */
  lookAt(points) {
    const [xs, ys] = [points.map(([x]) => x), points.map(([, y]) => y)];
    const [left, right, bottom, top] = [Math.min(...xs), Math.max(...xs), Math.min(...ys), Math.max(...ys)];
    const { view } = this;
    const scale = Math.min(view.width / (right - left + AROUND_M), view.height / (top - bottom + AROUND_M));
    view.fit();
    if (scale > 1.3 * view.scale) {
      view.zoom(scale / view.scale);
      view.center = [(left + right) / 2, (bottom + top) / 2];
    }
    this.touch();
  }

  fit() {
    this.#change(() => this.view.fit());
  }

  /** Draw again before the screen's next frame. */
  touch() {
    if (this.#asked) return;
    this.#asked = true;
    requestAnimationFrame(() => {
      this.#asked = false;
      this.draw(prepared(this.canvas));
    });
  }

  /** @param {() => unknown} change */
  #change(change) {
    change();
    this.touch();
  }

  /** @param {PointerEvent} event */
  #press(event) {
    this.canvas.setPointerCapture(event.pointerId);
    this.#fingers.set(event.pointerId, [event.offsetX, event.offsetY]);
    if (this.#gesture === "draw" && this.#fingers.size > 1) this.sketch = null;
    this.#gesture = this.#fingers.size > 1 || event.button !== 0 ? "pan" : "click";
    this.aims = false;
  }

  /** @param {PointerEvent} event */
  #move(event) {
    /** @type {Point} */
    const now = [event.offsetX, event.offsetY];
    const before = this.#fingers.get(event.pointerId);
    if (before && this.#gesture === "click" && distance_m(before, now) >= TAP_PX) {
      this.#gesture = DRAGGED.includes(this.tool) ? "draw" : "pan";
      if (this.#gesture === "draw") this.sketch = [this.view.toMap(before), this.view.toMap(now)];
    }
    if (!before || this.#gesture !== "pan") return this.#aim(this.view.toMap(now));
    this.#fingers.set(event.pointerId, now);
    const other = [...this.#fingers].find(([finger]) => finger !== event.pointerId)?.[1];
    if (other) this.zoom(distance_m(now, other) / Math.max(1, distance_m(before, other)), other);
    else this.#change(() => this.view.pan(now[0] - before[0], now[1] - before[1]));
  }

  /** @param {PointerEvent} event */
  #lift(event) {
    if (!this.#fingers.delete(event.pointerId) || this.#gesture === "pan") return;
    if (this.#gesture === "click" || this.sketch) this.#click(this.view.toMap([event.offsetX, event.offsetY]));
  }

  /** @param {Point} position metres */
  #click(position) {
    this.#aim(position);
    const [start, end] = this.sketch ?? [position, position];
    const begins = !this.sketch && PAIRED.includes(this.tool);
    this.#change(() => (this.sketch = begins ? [start, end] : null));
    if (!begins) this.marked(start, end);
  }

  /** @param {Point} position metres; of the sketch's second point */
  #aim([x, y]) {
    if (!this.sketch) return;
    const [x0, y0] = this.sketch[0];
    const snaps = (/** @type {number} */ across, /** @type {number} */ along) =>
      this.tool === "wall" && Math.abs(across) < ASKEW * Math.abs(along);
    this.sketch[1] = [snaps(x - x0, y - y0) ? x0 : x, snaps(y - y0, x - x0) ? y0 : y];
    this.touch();
  }

  /** @param {WheelEvent} event */
  #turn(event) {
    event.preventDefault();
    this.zoom(Math.exp(-0.0015 * event.deltaY), [event.offsetX, event.offsetY]);
  }

  /** @param {KeyboardEvent} event */
  #type(event) {
    const { key } = event;
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (key in ARROWS) {
      this.view.pan(KEY_PX * ARROWS[key][0], KEY_PX * ARROWS[key][1]);
      this.#aim(this.view.center);
      this.aims = true;
    } else if (key === "Enter") this.#click(this.view.center);
    else if (key === "Escape") this.sketch = null;
    else if (key === "+" || key === "-") this.zoom(key === "+" ? 1.5 : 1 / 1.5);
    else if (key === "0") this.fit();
    else return;
    event.preventDefault();
    this.touch();
  }
}

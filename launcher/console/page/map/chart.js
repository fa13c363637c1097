/** The map on the page: draws when something has changed, and turns hands into places. */

import { Rooms } from "../rooms.js";
import { distance_m } from "../words.js";
import { drawBox } from "./corrections.js";
import { Floor } from "./floor.js";
import { showLegend } from "./legend.js";
import { prepared, readPalette } from "./palette.js";
import { showScale } from "./scale.js";
import { drawScene, whoIsAt } from "./scene.js";
import { Gliding } from "./smooth.js";
import { Underlay } from "./underlay.js";
import { View } from "./view.js";

/** @import {Extras} from "./scene.js" */
/** @import {FloorMap, MapArea, Moment, Peer, PlanFrame, Point} from "../types.js" */

/** Time between two pictures. */
const PICTURE_MS = 30;

/** A finger that moves less has tapped. */
const TAP_PX = 8;

export class Chart {
  view = new View();
  colours = readPalette();
  /** @type {Moment | null} */
  moment = null;
  /** @type {string | null} */
  selected = null;
  /** @type {Point | null} */
  target = null;
  /** Whether dragging marks an area, and does not move the map. */
  marking = false;
  /** @type {[Point, Point] | null} opposite corners of the marked area, metres */
  box = null;
  following = false;
  showsTruth = false;
  rooms = new Rooms();
  /** @type {Underlay | null} */
  underlay = null;
  showsPlan = false;
  /** @type {Extras["radii_m"]} */
  radii_m = new Map();
  /** @type {Extras["trails"]} */
  trails = [];
  /** @type {Map<string, Point>} where the signs of peers are, pixels */
  #signs = new Map();
  #gliding = new Gliding();
  #floorDirty = true;
  #dirty = true;
  #asked = false;
  #drawn_ms = 0;
  /** @type {Map<number, Point>} */
  #fingers = new Map();
  #moved = false;
  /** Whether the present drag has marked an area. */
  #boxed = false;

  /**
   * @param {HTMLElement} frame
   * @param {(place: Point, peer: Peer | null, at: Point) => void} tapped at pixels of the window
   * @param {(box: [Point, Point]) => void} marked is called when a drag has marked an area
   */
  constructor(frame, tapped, marked) {
    this.marked = marked;
    this.frame = frame;
    this.tapped = tapped;
    const [floor, team] = frame.querySelectorAll("canvas");
    this.floor = new Floor(floor);
    this.canvas = team;
    this.scaleBar = /** @type {HTMLElement} */ (frame.querySelector("#scale"));
    this.legend = /** @type {HTMLElement} */ (frame.querySelector("#legend"));
    new ResizeObserver(() => {
      this.view.resize(frame.clientWidth, frame.clientHeight);
      this.redraw();
    }).observe(frame);
    team.addEventListener("pointerdown", (event) => this.#press(event));
    team.addEventListener("pointermove", (event) => this.#drag(event));
    team.addEventListener("pointerup", (event) => this.#lift(event));
    team.addEventListener("pointercancel", (event) => this.#fingers.delete(event.pointerId));
    team.addEventListener("click", (event) => this.#tap(event));
    team.addEventListener("wheel", (event) => this.#turn(event), { passive: false });
  }

  /** @param {FloorMap} map */
  setMap(map) {
    this.floor.setMap(map);
    this.rooms = new Rooms(map.rooms);
    this.scaleBar.hidden = false;
    this.view.whole = true;
    this.#reframe();
  }

  /** @param {PlanFrame | null} frame */
  setPlan(frame) {
    this.underlay = frame && new Underlay(frame, () => this.redraw());
  }

  /** @param {MapArea[]} areas in which the building differs from its plan */
  setAreas(areas) {
    if (areas === this.floor.areas) return;
    this.floor.setAreas(areas);
    this.#reframe();
  }

  #reframe() {
    const { corners, grows } = this.floor;
    if (corners.length) this.view.setBounds(corners, grows);
    this.redraw();
  }

  /**
   * @param {Moment} moment
   * @param {Extras["trails"]} trails
   * @param {boolean} still whether time stands
   */
  show(moment, trails, still) {
    [this.moment, this.trails] = [moment, trails];
    if (moment.coverage !== this.floor.coverage) {
      this.floor.setCoverage(moment.coverage);
      this.#floorDirty = true;
    }
    this.#gliding.aim(moment, performance.now(), still);
    this.touch();
  }

  /** Colours or view have changed. */
  redraw() {
    this.#floorDirty = true;
    this.touch();
  }

  /** Something has changed. */
  touch() {
    this.#dirty = true;
    if (!this.#asked) requestAnimationFrame(() => this.#draw());
    this.#asked = true;
  }

  /** @param {number} factor @param {Point} [at] pixels of the map */
  zoom(factor, at) {
    this.view.zoom(factor, at);
    this.redraw();
  }

  /** @param {number} right @param {number} down pixels */
  pan(right, down) {
    this.following = false;
    this.view.pan(right, down);
    this.redraw();
  }

  /** Show the whole map. */
  fit() {
    this.following = false;
    this.view.fit();
    this.redraw();
  }

  /** @param {Point} place metres @returns {Point} pixels of the window */
  toWindow(place) {
    const box = this.canvas.getBoundingClientRect();
    const [x, y] = this.view.toScreen(place);
    return [box.left + x, box.top + y];
  }

  #draw() {
    this.#asked = false;
    const now_ms = performance.now();
    const glides = now_ms < this.#gliding.until_ms;
    if (now_ms < this.#drawn_ms + PICTURE_MS) return this.touch();
    this.#drawn_ms = now_ms;
    if (!this.#dirty && !glides) return;
    const place = (/** @type {string} */ name) => this.#gliding.place(name, now_ms);
    if (this.following) this.#follow(place);
    if (this.#floorDirty) {
      this.floor.draw(this.view, this.colours, this.rooms.spaces, this.showsPlan ? this.underlay : null);
      showLegend(this.legend, this.floor.looks, this.colours);
      showScale(this.scaleBar, this.view.scale);
    }
    this.#floorDirty = false;
    const context = prepared(this.canvas);
    if (this.moment) {
      const { trails, selected, target, showsTruth: truth, radii_m } = this;
      const extras = { place, trails, selected, target, truth, radii_m };
      this.#signs = drawScene(context, this.view, this.colours, this.moment, extras);
    }
    if (this.box) drawBox(context, this.view.toScreen(this.box[0]), this.view.toScreen(this.box[1]), this.colours);
    this.#dirty = false;
    if (glides) this.touch();
  }

  /** @param {Extras["place"]} place */
  #follow(place) {
    const name = this.selected ?? this.moment?.persons.find(({ outside }) => !outside)?.name;
    const aim = name ? place(name) : null;
    if (!aim || distance_m(aim, this.view.center) < 0.02) return;
    this.view.follow(aim, 0.2);
    this.#floorDirty = true;
    this.touch();
  }

  /** @param {PointerEvent} event */
  #press(event) {
    this.canvas.setPointerCapture(event.pointerId);
    this.#fingers.set(event.pointerId, [event.offsetX, event.offsetY]);
    this.#moved = this.#fingers.size > 1;
    this.#boxed = false;
  }

  /** @param {PointerEvent} event */
  #drag(event) {
    const before = this.#fingers.get(event.pointerId);
    if (!before) return;
    /** @type {Point} */
    const now = [event.offsetX, event.offsetY];
    if (!this.#moved && distance_m(before, now) < TAP_PX) return;
    if (this.marking && this.#fingers.size === 1) {
      this.box = [this.view.toMap(before), this.view.toMap(now)];
      this.#moved = this.#boxed = true;
      return this.touch();
    }
    this.#moved = true;
    this.#fingers.set(event.pointerId, now);
    const other = [...this.#fingers.entries()].find(([finger]) => finger !== event.pointerId)?.[1];
    if (other) this.zoom(distance_m(now, other) / Math.max(1, distance_m(before, other)), other);
    else this.pan(now[0] - before[0], now[1] - before[1]);
  }

  /** @param {PointerEvent} event */
  #lift(event) {
    this.#fingers.delete(event.pointerId);
    const { box } = this;
    // Later, because the browser would take this very event for a click beside the menu that opens.
    if (this.#boxed && box) setTimeout(() => this.marked(box));
  }

  /** @param {MouseEvent} event */
  #tap(event) {
    if (this.#moved) return;
    /** @type {Point} */
    const at = [event.offsetX, event.offsetY];
    const peer = this.moment && whoIsAt(this.moment, this.#signs, at);
    this.tapped(this.view.toMap(at), peer, [event.clientX, event.clientY]);
  }

  /** @param {WheelEvent} event */
  #turn(event) {
    event.preventDefault();
    this.zoom(Math.exp(-0.0015 * event.deltaY), [event.offsetX, event.offsetY]);
  }
}

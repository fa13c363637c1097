/** The map on the page. It redraws when something has changed, and converts clicks and touches into positions. */

import { Building } from "../building.js";
import { Rooms } from "../rooms.js";
import { storeysOf } from "../whereabouts.js";
import { distance_m } from "../words.js";
import { drawBox } from "./corrections.js";
import { Floor } from "./floor.js";
import { Joints } from "./joints.js";
import { showLegend } from "./legend.js";
import { prepared, readPalette } from "./palette.js";
import { signsOf } from "./persons.js";
import { showScale } from "./scale.js";
import { drawScene, whoIsAt } from "./scene.js";
import { Gliding } from "./smooth.js";
import { StoreyView } from "./storey_view.js";
import { Underlay } from "./underlay.js";
import { View } from "./view.js";

/** @import {Space} from "../rooms.js" */
/** @import {Extras} from "./scene.js" */
/** @import {FloorMap, MapArea, Moment, Peer, PlanFrame, Point, Reach, Zone} from "../types.js" */

/** Time between two pictures. */
const PICTURE_MS = 30;

/** A finger that moves less has tapped. */
const TAP_PX = 8;

export class Chart {
  view = new View();
  /**
   * The view that is shown. `target`, `box` and all positions that are given to the chart are positions of its
   * building.
   */
  shown = new StoreyView(this.view, new Building(), 0);
  colours = readPalette();
  /** @type {Moment | null} */
  moment = null;
  /** @type {string | null} */
  selected = null;
  /** @type {Point | null} */
  target = null;
  /** Whether dragging marks an area, instead of moving the map. */
  marking = false;
  /** @type {[Point, Point] | null} opposite corners of the marked area, metres */
  box = null;
  following = false;
  showsTruth = false;
  rooms = new Rooms();
  /** @type {Map<number, Underlay>} by storey */
  underlays = new Map();
  showsPlan = false;
  /** @type {Extras["radii_m"]} */
  radii_m = new Map();
  /** @type {Extras["footprints"]} */
  footprints = new Map();
  /** @type {Extras["trails"]} */
  trails = [];
  /** @type {Map<string, Point>} where the signs of peers are, pixels */
  #signs = new Map();
  #gliding = new Gliding();
  /** @type {FloorMap | null} */
  #map = null;
  /** @type {MapArea[]} */
  #areas = [];
  /** @type {Zone[]} */
  #zones = [];
  #joints = new Joints(this.shown);
  /** @type {Space[]} for the names of this storey's rooms, in the frame */
  #spaces = [];
  /** @type {Point[]} points of all storeys, in the frame, so that the view does not move when the storey changes */
  #corners = [];
  /** @type {Reach | null} */
  #reach = null;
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
    const building = new Building(map.building);
    [this.#map, this.rooms] = [map, new Rooms(map.rooms, building)];
    this.#corners = [map, ...map.layers].flatMap(({ outer }) => outer.map((corner) => building.inFrame(corner)));
    this.scaleBar.hidden = false;
    this.view.whole = true;
    this.setStorey(this.shown.storey < building.storeys.length ? this.shown.storey : 0);
  }

  get building() {
    return this.rooms.building;
  }

  /**
   * Show another storey. The cursor, and an area that is being marked, move to that storey too.
   * @param {number} storey
   */
  setStorey(storey) {
    if (!this.#map) return;
    const shown = new StoreyView(this.view, this.building, storey);
    [this.shown, this.#joints] = [shown, new Joints(shown)];
    this.#spaces = this.rooms.spaces
      .filter(({ at }) => shown.shows(at))
      .map((space) => ({ ...space, at: this.building.inFrame(space.at) }));
    this.target &&= shown.bring(this.target);
    if (this.marking && this.box) this.box = [shown.bring(this.box[0]), shown.bring(this.box[1])];
    this.floor.setMap(shown.floorOf(this.#map));
    this.floor.setAreas(shown.areasOf(this.#areas));
    this.floor.zones = shown.zonesOf(this.#zones);
    this.#cover();
    this.#reframe();
  }

  /** @param {PlanFrame} frame */
  addPlan(frame) {
    this.underlays.set(frame.storey, new Underlay(frame, () => this.redraw()));
  }

  /** @param {MapArea[]} areas in which the building differs from its plan */
  setAreas(areas) {
    if (areas === this.#areas) return;
    this.#areas = areas;
    this.floor.setAreas(this.shown.areasOf(areas));
    this.#reframe();
  }

  /** @param {Zone[]} zones of all storeys */
  setZones(zones) {
    this.#zones = zones;
    this.floor.zones = this.shown.zonesOf(zones);
    this.redraw();
  }

  /** @param {Reach | null} reach */
  setReach(reach) {
    if (reach === this.#reach) return;
    this.#reach = reach;
    this.#cover();
    this.touch();
  }

  #reframe() {
    const { corners, grows } = this.floor;
    if (corners.length) this.view.setBounds([...corners, ...this.#corners], grows);
    this.redraw();
  }

  #cover() {
    const coverage = this.moment?.coverage ?? null;
    this.floor.setCoverage(this.shown.coverageOf(coverage), this.shown.reachOf(this.#reach));
    this.#joints.setCoverage(coverage, this.#reach);
    this.#floorDirty = true;
  }

  /**
   * @param {Moment} moment
   * @param {Extras["trails"]} trails
   * @param {boolean} still whether time stands
   */
  show(moment, trails, still) {
    const before = this.moment?.coverage ?? null;
    const legend = (/** @type {Moment | null} */ one) => one && String(signsOf(one).map(({ name }) => name));
    if (legend(moment) !== legend(this.moment)) this.#floorDirty = true;
    [this.moment, this.trails] = [moment, trails];
    if (moment.coverage !== before) this.#cover();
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
    const [x, y] = this.shown.toScreen(place);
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
      const underlay = this.showsPlan ? this.underlays.get(this.shown.storey) : null;
      this.floor.draw(this.view, this.colours, this.#spaces, underlay, this.#joints);
      showLegend(this.legend, [...(this.moment ? signsOf(this.moment) : []), ...this.floor.looks], this.colours);
      showScale(this.scaleBar, this.view.scale);
    }
    this.#floorDirty = false;
    const context = prepared(this.canvas);
    // The positions of a building mean nothing until its map has come.
    if (this.moment && (this.#map || !this.moment.persons.some((person) => storeysOf(person).length))) {
      const { trails, selected, target, showsTruth: truth, radii_m, footprints } = this;
      const extras = { place, trails, selected, target, truth, radii_m, footprints, roomNames: this.floor.roomNames };
      this.#signs = drawScene(context, this.shown, this.colours, this.moment, extras);
    }
    const { box, shown } = this;
    if (box && shown.shows(box[0])) drawBox(context, shown.toScreen(box[0]), shown.toScreen(box[1]), this.colours);
    this.#dirty = false;
    if (glides) this.touch();
  }

  /** @param {Extras["place"]} place */
  #follow(place) {
    const name = this.selected ?? this.moment?.persons.find(({ outside }) => !outside)?.name;
    const position = name ? place(name) : null;
    const aim = position && this.building.inFrame(position);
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
      this.box = [this.shown.toMap(before), this.shown.toMap(now)];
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
    // This is delayed. Otherwise the browser would take this event for a click outside the menu that opens.
    if (this.#boxed && box) setTimeout(() => this.marked(box));
  }

  /** @param {MouseEvent} event */
  #tap(event) {
    if (this.#moved) return;
    /** @type {Point} */
    const at = [event.offsetX, event.offsetY];
    const peer = this.moment && whoIsAt(this.moment, this.#signs, at);
    this.tapped(this.shown.toMap(at), peer, [event.clientX, event.clientY]);
  }

  /** @param {WheelEvent} event */
  #turn(event) {
    event.preventDefault();
    this.zoom(Math.exp(-0.0015 * event.deltaY), [event.offsetX, event.offsetY]);
  }
}

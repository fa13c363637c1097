/** Converts between positions and pixels for one storey and the flights that touch it. A single floor is storey 0. */

import { moveZone } from "./zones.js";

/** @import {Building} from "../building.js" */
/** @import {Coverage, FloorMap, MapArea, Point, Reach, Strip, Zone} from "../types.js" */
/** @import {View} from "./view.js" */

export class StoreyView {
  #view;

  /** @param {View} view of the building's frame @param {Building} building @param {number} storey */
  constructor(view, building, storey) {
    this.#view = view;
    this.building = building;
    this.storey = storey;
  }

  /** Pixels per metre. */
  get scale() {
    return this.#view.scale;
  }

  /** The position in the middle of the screen. */
  get center() {
    return this.building.place(this.#view.center, this.storey);
  }

  /** @param {Point} position */
  shows(position) {
    return this.building.touches(position, this.storey);
  }

  /**
   * "above" or "below" for a position that belongs to another storey; otherwise an empty text.
   * @param {Point} position
   */
  sideOf(position) {
    const [{ storeys }, own] = [this.building, this.building.storeyOf(position)];
    if (own === this.storey) return "";
    return storeys[own].elevation_m > storeys[this.storey].elevation_m ? "above" : "below";
  }

  /** Where a position of any layer is as seen from above, pixels. @param {Point} position */
  toScreen(position) {
    return this.#view.toScreen(this.building.inFrame(position));
  }

  /** The position on this storey. @param {Point} pixels */
  toMap(pixels) {
    return this.building.place(this.#view.toMap(pixels), this.storey);
  }

  /** The position on this storey that lies above or below a given position. @param {Point} position */
  bring(position) {
    return this.building.place(this.building.inFrame(position), this.storey);
  }

  /** The pieces of a path that are shown, pixels. @param {Point[]} path */
  pieces(path) {
    /** @type {Point[][]} */
    const pieces = [];
    for (const [i, position] of path.entries()) {
      if (!this.shows(position)) continue;
      if (!i || !this.shows(path[i - 1])) pieces.push([]);
      pieces[pieces.length - 1].push(this.toScreen(position));
    }
    return pieces;
  }

  /** This storey's floor, in the frame. @param {FloorMap} map @returns {FloorMap} */
  floorOf(map) {
    const own = map.layers.find(({ layer }) => layer === this.storey);
    if (!own) return map;
    const [[outer], holes, unexplored, unexplored_holes] = [
      [own.outer],
      own.holes,
      own.unexplored,
      own.unexplored_holes,
    ].map((rings) => this.#inFrame(rings));
    return { ...map, outer, holes, unexplored, unexplored_holes };
  }

  /** The areas that are shown, in the frame. @param {MapArea[]} areas @returns {MapArea[]} */
  areasOf(areas) {
    return areas
      .filter(({ outline }) => this.shows(outline[0]))
      .map((area) => {
        const [outline, ...holes] = this.#inFrame([area.outline, ...(area.holes ?? [])]);
        return { ...area, outline, holes };
      });
  }

  /** The zones that are shown, in the frame. @param {Zone[]} zones */
  zonesOf(zones) {
    return zones
      .filter(({ middle }) => this.shows(middle))
      .map((zone) => moveZone(zone, (position) => this.building.inFrame(position)));
  }

  /**
   * The part of a coverage that concerns one layer, in the frame.
   * @param {Coverage | null} coverage
   * @returns {Coverage | null}
   */
  coverageOf(coverage, layer = this.storey) {
    const { building } = this;
    if (!coverage || !building.hasStoreys) return coverage;
    const isOwn = (/** @type {number[]} */ [x]) => building.layerOf([x, 0]) === layer;
    const back = (/** @type {number} */ x) => building.place([x, 0], -layer)[0];
    return {
      ...coverage,
      covered: this.#stripsOf(coverage.covered, layer),
      learned: { places: coverage.learned.places.filter(isOwn).map(([x, y, loss_db]) => [back(x), y, loss_db]) },
    };
  }

  /** The part of a reach that concerns one layer, in the frame. @param {Reach | null} reach @returns {Reach | null} */
  reachOf(reach, layer = this.storey) {
    return reach && this.building.hasStoreys ? { ...reach, beyond: this.#stripsOf(reach.beyond, layer) } : reach;
  }

  /** @param {Strip[]} strips @param {number} layer @returns {Strip[]} */
  #stripsOf(strips, layer) {
    const [shift_m] = this.building.place([0, 0], -layer);
    return strips
      .filter(([left]) => this.building.layerOf([left, 0]) === layer)
      .map(([left, right, y]) => [left + shift_m, right + shift_m, y]);
  }

  /** @param {Point[][]} rings */
  #inFrame(rings) {
    return rings.map((ring) => ring.map((position) => this.building.inFrame(position)));
  }
}

/**
 * The storeys of a building, and the storey of each position, as in planning/building.py.
 *
 * Storeys and flights are layers that lie side by side in one plane. A *position* is a point of that plane, and nobody
 * is ever shown its x. Everything that is drawn or written is in the building's *frame*. On a single floor, the two are
 * the same.
 */

import { distance_m } from "./words.js";

/** @import {Flight, MapBuilding, Point} from "./types.js" */

/** Distance along x from one layer to the next. */
const PITCH_M = 1009;

/**
 * The number of layers by which one position in a building lies beyond another position.
 * @param {Point} position
 * @param {Point} other
 */
export function layersBeyond(position, other) {
  return Math.floor((position[0] - other[0]) / PITCH_M + 0.5);
}

/**
 * A position in a building, moved vertically into the layer of another position.
 * @param {Point} position
 * @param {Point} other
 * @returns {Point}
 */
export function beside(position, other) {
  return [position[0] - PITCH_M * layersBeyond(position, other), position[1]];
}

export class Building {
  /** @param {MapBuilding | null} said null for a single floor, which has no storeys */
  constructor(said = null) {
    this.storeys = said?.storeys ?? [];
    this.flights = said?.flights ?? [];
    this.lifts = said?.lifts ?? [];
    /** @type {Point} */
    this.middle = [said?.middle_x_m ?? 0, 0];
    /** The numbers of the storeys, the highest first. */
    this.downward = [...this.storeys.keys()].sort((a, b) => this.storeys[b].elevation_m - this.storeys[a].elevation_m);
  }

  get hasStoreys() {
    return this.storeys.length > 0;
  }

  /** @param {Point} position */
  layerOf(position) {
    return Math.max(0, Math.min(layersBeyond(position, this.middle), this.storeys.length + this.flights.length - 1));
  }

  /** @param {Point} position @returns {Point} */
  inFrame(position) {
    return this.place(position, -this.layerOf(position));
  }

  /** The position of a point of the frame in a layer. @param {Point} point @param {number} layer @returns {Point} */
  place([x, y], layer) {
    return [x + PITCH_M * layer, y];
  }

  /** The flight that a position is on; null on a storey. @param {Point} position @returns {Flight | null} */
  flightAt(position) {
    return this.flights[this.layerOf(position) - this.storeys.length] ?? null;
  }

  /** Whether a position is on a storey, or on a flight that touches it. @param {Point} position @param {number} storey */
  touches(position, storey) {
    const flight = this.flightAt(position);
    return flight ? flight.foot === storey || flight.head === storey : this.layerOf(position) === storey;
  }

  /** The storey of a position. On a flight, this is the storey at the nearer end. @param {Point} position */
  storeyOf(position) {
    const flight = this.flightAt(position);
    if (!flight) return this.layerOf(position);
    return climbed(flight, position) < 0.5 ? flight.foot : flight.head;
  }

  /** "first", or "stairs from ground to first". @param {Point} position */
  nameLayer(position) {
    const [flight, { storeys }] = [this.flightAt(position), this];
    if (!flight) return storeys[this.layerOf(position)].name;
    return `stairs from ${storeys[flight.foot].name} to ${storeys[flight.head].name}`;
  }

  /** "on storey first", or "on the stairs from ground to first"; empty on a single floor. @param {Point} position */
  describeLayer(position) {
    return this.hasStoreys ? `on ${this.flightAt(position) ? "the" : "storey"} ${this.nameLayer(position)}` : "";
  }
}

/** The share of a flight that lies below a position on it. @param {Flight} flight @param {Point} position */
export function climbed({ path }, position) {
  let [walked_m, least_m, along_m] = [0, Infinity, 0];
  for (let i = 1; i < path.length; i++) {
    const [[x, y], length_m] = [path[i - 1], distance_m(path[i - 1], path[i])];
    const [u, v] = [(path[i][0] - x) / length_m, (path[i][1] - y) / length_m];
    const on_m = Math.min(length_m, Math.max(0, (position[0] - x) * u + (position[1] - y) * v));
    const off_m = distance_m(position, [x + on_m * u, y + on_m * v]);
    if (off_m < least_m) [least_m, along_m] = [off_m, walked_m + on_m];
    walked_m += length_m;
  }
  return along_m / walked_m;
}

/**
 * Draws walls, unexplored space, zones, and what differs from the plan. It redraws only when the view or the map
 * changes, because maps can have many corners.
 *
 * Borders are stroked first, and the floor is filled over them. So only the strokes outside the floor stay visible,
 * and the seams between the floor's pieces are hidden.
 */

import { GAINED, LOOKS, paint, UNEXPLORED } from "./corrections.js";
import { LOSSY, markCoverage } from "./coverage.js";
import { drawLabels } from "./labels.js";
import { prepared } from "./palette.js";
import { drawRoomNames } from "./room_names.js";
import { drawZones, labelZones, looksOf } from "./zones.js";

/** @import {Look} from "./corrections.js" */
/** @import {Joints} from "./joints.js" */
/** @import {Palette} from "./palette.js" */
/** @import {Coverage, FloorMap, MapArea, Point, Reach, Zone} from "../types.js" */
/** @import {Space} from "../rooms.js" */
/** @import {Underlay} from "./underlay.js" */
/** @import {View} from "./view.js" */

/** Least thickness of a drawn wall. */
const WALL_PX = 2.5;
const WALL_M = 0.12;

/** Pieces of floor may be this far apart although they touch, because each outline is simplified separately. */
const SEAM_M = 0.05;

export class Floor {
  /** @type {import("./labels.js").Box[]} where the names of rooms and zones were last drawn, pixels */
  roomNames = [];
  /** @type {MapArea[]} */
  areas = [];
  /** @type {Zone[]} */
  zones = [];
  /** @type {Point[]} of all known floor */
  corners = [];
  /** @type {FloorMap | null} */
  #map = null;
  #free = new Path2D();
  #pillars = new Path2D();
  #unexplored = new Path2D();
  #added = new Path2D();
  #gained = new Path2D();
  #seenWalls = new Path2D();
  /** @type {[Look, Path2D][]} */
  #marks = [];
  /** @type {Look[]} */
  #looks = [];
  /** @type {[Look, Path2D][]} */
  #radio = [];

  /** @param {HTMLCanvasElement} canvas */
  constructor(canvas) {
    this.canvas = canvas;
  }

  /** Whether the map has unexplored space, into which the floor may grow. */
  get grows() {
    return Boolean(this.#map?.unexplored.length);
  }

  /** Those that the map has. */
  get looks() {
    return [...this.#looks, ...looksOf(this.zones), ...this.#radio.map(([look]) => look)];
  }

  /** @param {Coverage | null} coverage @param {Reach | null} reach */
  setCoverage(coverage, reach) {
    this.#radio = markCoverage(coverage, reach);
  }

  /** @param {FloorMap} map */
  setMap(map) {
    this.#map = map;
    this.#free = outlined([map.outer, ...map.holes]);
    this.#pillars = outlined(map.holes);
    this.#unexplored = outlined([...wound(map.unexplored, 1), ...wound(map.unexplored_holes, -1)]);
    this.setAreas(this.areas);
  }

  /** @param {MapArea[]} areas in which the building differs from the map */
  setAreas(areas) {
    this.areas = areas;
    const added = areas.filter(({ kind }) => kind === "floor" || kind === "opened");
    const gained = added.filter((area) => area.kind === "floor" && !this.#isDiscovered(area));
    [this.#added, this.#gained, this.#seenWalls] = [united(added), united(gained), wallsOf(added)];
    this.#marks = LOOKS.flatMap((look) => {
      const alike = areas.filter(({ kind }) => look.kinds.includes(kind));
      return alike.length ? [/** @type {[Look, Path2D]} */ ([look, united(alike)])] : [];
    });
    const marked = this.#marks.map(([look]) => look);
    this.#looks = [...(this.grows ? [UNEXPLORED] : []), ...(gained.length ? [GAINED] : []), ...marked];
    this.corners = [...(this.#map?.outer ?? []), ...added.flatMap(({ outline }) => outline)];
  }

  /**
   * @param {View} view
   * @param {Palette} colours
   * @param {Space[]} spaces for the names of rooms
   * @param {Underlay | null} underlay
   * @param {Joints | null} joints
   */
  draw(view, colours, spaces = [], underlay = null, joints = null) {
    const context = prepared(this.canvas);
    const [x, y] = view.toScreen([0, 0]);
    const pixel = 1 / view.scale;
    const stroke = (/** @type {Path2D} */ path, /** @type {string} */ colour, /** @type {number} */ width_m) => {
      [context.strokeStyle, context.lineWidth] = [colour, width_m];
      context.stroke(path);
    };
    const fill = (/** @type {Path2D} */ path, /** @type {string} */ colour) => {
      context.fillStyle = colour;
      context.fill(path, path === this.#free ? "evenodd" : "nonzero");
    };
    const [wall_m, seam_m] = [2 * Math.max(WALL_M, WALL_PX * pixel), Math.max(SEAM_M, 1.5 * pixel)];
    context.save();
    context.transform(view.scale, 0, 0, -view.scale, x, y);
    context.lineJoin = context.lineCap = "round";
    fill(this.#pillars, colours.pillar);
    stroke(this.#free, colours.wall, wall_m);
    fill(this.#unexplored, colours.page); // no wall stands where the floor borders on unexplored space
    paint(context, UNEXPLORED, this.#unexplored, pixel, colours);
    stroke(this.#unexplored, colours.unexplored, 2 * pixel);
    stroke(this.#added, colours.unexplored, seam_m + 2 * pixel);
    stroke(this.#seenWalls, colours.wall, wall_m + seam_m / 2);
    fill(this.#free, colours.floor);
    fill(this.#added, colours.floor);
    stroke(this.#added, colours.floor, seam_m);
    underlay?.draw(context, colours);
    context.lineCap = "butt";
    for (const [look, path] of this.#radio) {
      context.save();
      if (look !== LOSSY && !this.grows) context.clip(this.#free, "evenodd"); // strips reach into walls
      paint(context, look, path, pixel, colours);
      context.restore();
    }
    joints?.draw(context, pixel, colours);
    paint(context, GAINED, this.#gained, pixel, colours);
    for (const [look, path] of this.#marks) paint(context, look, path, pixel, colours);
    context.restore();

    drawZones(context, this.zones, view, colours);
    const names = drawRoomNames(context, [...(joints?.spaces ?? []), ...spaces], view, colours);
    this.roomNames = drawLabels(context, labelZones(this.zones, view, colours), colours, names);
  }

  /** Whether a piece of floor reaches into space that the map calls unexplored. @param {MapArea} area */
  #isDiscovered({ outline }) {
    if (!this.grows) return false;
    const context = /** @type {CanvasRenderingContext2D} */ (this.canvas.getContext("2d"));
    context.resetTransform();
    const inUnexplored = (/** @type {Point} */ point) => context.isPointInPath(this.#unexplored, ...point);
    return outline.some(inUnexplored) || outline.every((point) => context.isPointInPath(this.#free, ...point));
  }
}

/** @param {Point[][]} outlines */
export function outlined(outlines) {
  const path = new Path2D();
  for (const outline of outlines) {
    path.moveTo(...outline[0]);
    for (const point of outline) path.lineTo(...point);
    path.closePath();
  }
  return path;
}

/** One path of areas that may overlap, to be filled by the nonzero rule. @param {MapArea[]} areas */
function united(areas) {
  return outlined(areas.flatMap(({ outline, holes = [] }) => [...wound([outline], 1), ...wound(holes, -1)]));
}

/** @param {Point[][]} rings @param {1 | -1} sense 1: counter-clockwise */
function wound(rings, sense) {
  return rings.map((ring) => {
    const twice = ring.reduce((sum, [x, y], i) => {
      const [nextX, nextY] = ring[(i + 1) % ring.length];
      return sum + x * nextY - nextX * y;
    }, 0);
    return twice * sense < 0 ? [...ring].reverse() : ring;
  });
}

/** The edges along which scanners have seen walls. @param {MapArea[]} areas */
function wallsOf(areas) {
  const path = new Path2D();
  for (const { outline, holes = [], walls = [] } of areas) {
    const edges = [outline, ...holes].flatMap((ring) => ring.map((point, i) => [point, ring[(i + 1) % ring.length]]));
    for (const number of walls.filter((one) => one < edges.length)) {
      path.moveTo(...edges[number][0]);
      path.lineTo(...edges[number][1]);
    }
  }
  return path;
}

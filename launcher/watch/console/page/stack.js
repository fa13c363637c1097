/** Shows all storeys of a building in a small stack, with their members and the chain. A click chooses a storey. */

import { climbed } from "./building.js";
import { linesOf } from "./links.js";
import { fill, keep } from "./lists.js";
import { outlined } from "./map/floor.js";
import { spans } from "./map/joints.js";
import { linkColour } from "./map/marks.js";
import { prepared } from "./map/palette.js";
import { isThere, placeOf } from "./map/scene.js";
import { isLocated, isSpread, isSure, storeysOf } from "./whereabouts.js";
import { called, shortened } from "./words.js";

/** @import {Building} from "./building.js" */
/** @import {Palette} from "./map/palette.js" */
/** @import {FloorMap, Moment, Person, Point} from "./types.js" */

/** A storey is seen at a slant: its far side lies this far to the right, as a share of the picture's width. */
const SLANT = 0.22;

/**
 * Margin around the picture of a storey, and room for the words above it. `LOW_WORDS_PX` applies if the rows are low.
 */
const MARGIN_PX = 10;
const WORDS_PX = 42;
const LOW_WORDS_PX = 20;
const LOW_PX = 76;

export class Stack {
  /** @type {Path2D[]} the outer wall of each storey, in the frame */
  #walls = [];
  /** @type {number[][]} */
  #spans = [];
  #section;
  #choose;

  /** @param {HTMLElement} section @param {(storey: number) => void} choose */
  constructor(section, choose) {
    this.#section = section;
    this.#choose = choose;
  }

  /** @param {FloorMap} map @param {Building} building */
  setMap(map, building) {
    this.#section.hidden = !building.hasStoreys;
    const outers = [...building.storeys.keys()].map((storey) => {
      const { outer } = map.layers.find(({ layer }) => layer === storey) ?? map;
      return outer.map((position) => building.inFrame(position));
    });
    [this.#walls, this.#spans] = [outers.map((outer) => outlined([outer])), spans(outers.flat())];
  }

  /** @param {Building} building @param {number} shown @param {Moment | null} moment @param {Palette} colours */
  show(building, shown, moment, colours) {
    if (!building.hasStoreys) return;
    const list = /** @type {HTMLElement} */ (this.#section.querySelector("ol"));
    keep(list, building.downward, String, (entry, storey) => {
      if (!entry.children.length) entry.append(document.createElement("button"));
      const button = /** @type {HTMLButtonElement} */ (entry.children[0]);
      const [{ name, elevation_m }, who] = [building.storeys[storey], moment ? whoIsOn(building, storey, moment) : ""];
      fill(button, [
        ["b", name],
        ["small", who],
      ]);
      button.title = `${name}, at ${elevation_m.toFixed(1)} m${who && `: ${who}`}`;
      button.ariaPressed = String(storey === shown);
      button.onclick = () => this.#choose(storey);
    });
    const canvas = /** @type {HTMLCanvasElement} */ (this.#section.querySelector("canvas"));
    const row_px = canvas.clientHeight / building.storeys.length;
    list.classList.toggle("low", row_px > 0 && row_px < LOW_PX);
    if (row_px) this.#draw(prepared(canvas), building, moment, colours);
  }

  /** @param {CanvasRenderingContext2D} context @param {Building} building @param {Moment | null} moment @param {Palette} colours */
  #draw(context, building, moment, colours) {
    const slants = [...building.storeys.keys()].map((storey) => this.#slant(context.canvas, building, storey));
    /** @param {Point} position @param {number} storey @returns {Point} */
    const on = (position, storey) => {
      const { x, y } = slants[storey].transformPoint(new DOMPoint(...building.inFrame(position)));
      return [x, y];
    };
    /** @param {Point} position @returns {Point} */
    const screen = (position) => {
      const flight = building.flightAt(position);
      if (!flight) return on(position, building.layerOf(position));
      const [[x, low], [, high]] = [on(position, flight.foot), on(position, flight.head)];
      return [x, low + climbed(flight, position) * (high - low)];
    };
    /** @param {Point[]} points @param {string} colour @param {number} width @param {number[]} dashes */
    const line = (points, colour, width, dashes = []) => {
      context.beginPath();
      for (const point of points) context.lineTo(...point);
      [context.strokeStyle, context.lineWidth] = [colour, width];
      context.setLineDash(dashes);
      context.stroke();
      context.setLineDash([]);
    };
    context.lineJoin = "round";
    for (const [storey, slant] of slants.entries()) {
      const plate = new Path2D();
      plate.addPath(this.#walls[storey], slant);
      [context.fillStyle, context.strokeStyle, context.lineWidth] = [colours.floor, colours.wall, 1];
      context.fill(plate);
      context.stroke(plate);
    }
    for (const { path } of building.flights) line(path.map(screen), colours.unexplored, 4, [2, 1.5]);
    for (const { outline, storeys } of building.lifts) {
      const shaft = storeys.map((storey) => on(outline[0], storey));
      line(shaft, colours.unexplored, 1.5);
    }
    if (!moment) return;
    const where = (/** @type {string} */ name) => placeOf(moment, name) ?? moment.routers.get(name);
    for (const { ends, kind } of moment.chain ? linesOf(moment.chain) : []) {
      const [from, to] = ends.map(where);
      if (!from || !to || kind === "planned") continue;
      line([screen(from), screen(to)], linkColour(kind, colours), 2, kind === "sees" ? [] : [3, 3]);
    }
    for (const peer of moment.peers.values()) {
      if (!peer.place || peer.role === "tracked_agent") continue;
      const isBase = peer.role === "base_station";
      const colour = !isThere(peer) ? colours.soft : isBase ? colours.ink : colours.robot;
      drawDot(
        context,
        screen(peer.place),
        { radius: isBase ? 4.5 : 3.5, isSquare: isBase, isFull: isThere(peer) },
        colour,
        colours,
      );
    }
    for (const person of moment.persons) {
      const [place, storeys] = [placeOf(moment, person.name), possibleStoreys(building, person, moment)];
      if (!place) continue;
      const isFull = isLocated(person.track) ? isSure(person) : storeys.length === 1 && !isSpread(person);
      for (const storey of storeys) {
        const at =
          storey === building.storeyOf(place) ? screen(place) : on(partOn(building, person, storey) ?? place, storey);
        drawDot(context, at, { radius: 5.5, isSquare: false, isFull }, colours.person, colours);
      }
    }
  }

  /**
   * The transform from the frame to a storey's picture.
   * @param {HTMLCanvasElement} canvas
   * @param {Building} building
   * @param {number} storey
   */
  #slant({ clientWidth, clientHeight }, building, storey) {
    const [[left, right], [bottom, top]] = this.#spans;
    const row_px = clientHeight / building.storeys.length;
    const width = clientWidth - 2 * MARGIN_PX;
    const height = Math.max(4, row_px - (row_px < LOW_PX ? LOW_WORDS_PX + 3 : WORDS_PX + MARGIN_PX));
    const foot = row_px * (building.downward.indexOf(storey) + 1) - (row_px < LOW_PX ? 3 : MARGIN_PX);
    const square = new DOMMatrix([(1 - SLANT) * width, 0, SLANT * width, -height, MARGIN_PX, foot]);
    return square.scale(1 / (right - left), 1 / (top - bottom)).translate(-left, -bottom);
  }
}

/** The storeys on which a person may be. @param {Building} building @param {Person} person @param {Moment} moment */
function possibleStoreys(building, person, moment) {
  const [place, names] = [placeOf(moment, person.name), storeysOf(person)];
  if (!place) return [];
  const named = [...building.storeys.keys()].filter((storey) => names.includes(building.storeys[storey].name));
  return named.length > 1 ? named : [building.storeyOf(place)];
}

/** A corner of a person's region on a storey. @param {Building} building @param {Person} person @param {number} storey */
function partOn(building, { estimate }, storey) {
  return estimate?.outline.flat().find((corner) => building.storeyOf(corner) === storey);
}

/**
 * Such as "person, base, 2 robots". A person who may also be on another storey has a question mark.
 * @param {Building} building
 * @param {number} storey
 * @param {Moment} moment
 */
function whoIsOn(building, storey, moment) {
  const persons = moment.persons.flatMap((person) => {
    const storeys = possibleStoreys(building, person, moment);
    return storeys.includes(storey) ? [`${shortened(called(person.name), 12)}${storeys.length > 1 ? "?" : ""}`] : [];
  });
  const here = [...moment.peers.values()].filter(({ place }) => place && building.storeyOf(place) === storey);
  const robots = here.filter(({ role }) => role === "robot").length;
  const base = here.some(({ role }) => role === "base_station") ? ["base"] : [];
  return [...persons, ...base, ...(robots ? [`${robots} robot${robots > 1 ? "s" : ""}`] : [])].join(", ");
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Point} at pixels
 * @param {{radius: number, isSquare: boolean, isFull: boolean}} shape
 * @param {string} colour
 * @param {Palette} colours
 */
function drawDot(context, [x, y], { radius, isSquare, isFull }, colour, colours) {
  context.beginPath();
  context.roundRect(x - radius, y - radius, 2 * radius, 2 * radius, isSquare ? 1 : radius);
  [context.fillStyle, context.strokeStyle] = isFull ? [colour, colours.panel] : [colours.panel, colour];
  context.lineWidth = isFull ? 1 : 2;
  context.fill();
  context.stroke();
}

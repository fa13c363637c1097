/** Draws a draft over its plan. */

import { drawLabels } from "./map/labels.js";
import { drawBase, drawPerson, drawRobot, drawRouter, drawTarget, FONT } from "./map/marks.js";
import { hatching } from "./map/palette.js";
import { View } from "./map/view.js";
import { drawZones, labelZones, moveZone } from "./map/zones.js";
import { toPlan } from "./poses.js";
import { ORDER, showsTeam } from "./steps.js";
import { distance_m } from "./words.js";

/** @import {Building, Doubt, Draft, Mark, Rings, Room, Sizing, Step} from "./drafts.js" */
/** @import {Box, Label} from "./map/labels.js" */
/** @import {Palette} from "./map/palette.js" */
/** @import {Sheet} from "./sheet.js" */
/** @import {Point} from "./types.js" */

const DOUBTED = "#e8710a";
/** @type {Point} */
const SMALL_PX = [480, 360];
/** The room that the marker of the base station or of the person needs. */
const MARKER_PX = 28;
const NEEDED = { gap: 15, weight: 700, needed: true };
const TAG_FONT = `600 13px ${FONT}`;

/** @typedef {CanvasRenderingContext2D} Context */

/**
 * @typedef {object} Scene
 * @property {Draft} draft
 * @property {Step} step
 * @property {HTMLImageElement} picture of the plan; it may still be loading
 * @property {[Point, Point] | null} ruler
 * @property {Sizing | null} sizing
 * @property {Doubt | undefined} asked
 * @property {Point[]} flight the stairs that are being clicked, in the building's frame
 */

/** @param {Context} context @param {Sheet} sheet @param {Scene} scene */
export function drawDraft(context, sheet, { draft, step, picture, ruler, sizing, asked, flight }) {
  const { view, colours } = sheet;
  if (draft.bounds && picture.complete && picture.naturalWidth) {
    const [left, top] = view.toScreen([draft.bounds[0], draft.bounds[3]]);
    const [right, bottom] = view.toScreen([draft.bounds[2], draft.bounds[1]]);
    context.save();
    context.imageSmoothingQuality = "high";
    // The plan fades in later steps, so that its printed text does not distract from the names of the rooms.
    context.globalAlpha = ["plan", "scale"].includes(step) ? 1 : showsTeam(step) ? 0.3 : 0.6;
    if (matchMedia("(prefers-color-scheme: dark)").matches) context.filter = "invert(1) hue-rotate(180deg)";
    context.drawImage(picture, left, top, right - left, bottom - top);
    context.restore();
  }
  if (!draft.bounds || !["plan", "scale"].includes(step)) drawFloor(context, sheet, draft, step);
  if (step === "floor") drawDoubts(context, sheet, draft.doubts, asked);
  const leftOut = draft.doubts.filter(({ kind }) => kind === "flight" || kind === "lift");
  if (step === "stairs") drawDoubts(context, sheet, leftOut, undefined);
  const shown = draft.building?.storeys[draft.building.shown];
  const onPlan = (/** @type {Point} */ position) => (shown ? toPlan(shown.pose, position) : position);
  const zones = zonesOf(draft, step).map((zone) => moveZone(zone, onPlan));
  drawZones(context, zones, view, colours);
  const marks = ORDER.indexOf(step) >= ORDER.indexOf("floor") ? marksOf(draft, step) : [];
  const markers = marks.map(({ position }) => position);
  const isNamed = ORDER.indexOf(step) >= ORDER.indexOf("rooms");
  const written = isNamed ? drawRoomNames(context, sheet, draft.rooms, step, markers) : [];
  if (draft.building && !["plan", "scale"].includes(step)) drawBuilding(context, sheet, draft.building, step, flight);
  const labels = marks.map((mark) => drawMark(context, sheet, mark));
  if (showsTeam(step) && draft.team) {
    const { base } = draft.team;
    const better = step === "run" && sizing?.places.find(({ chosen, suggested }) => chosen && !suggested);
    if (better && better.storey === shown?.name && String(onPlan(better.position)) !== String(base)) {
      const at = view.toScreen(onPlan(better.position));
      drawBase(context, at, colours);
      labels.push({ ...NEEDED, text: "recommended base station", at, colour: colours.ink });
    }
  }
  for (const { number, position, storey } of (step === "run" && sizing?.weak_places) || []) {
    const at = view.toScreen(onPlan(position));
    if (storey === (shown?.name ?? "")) drawTag(context, String(number), at, colours.broken, colours["on-solid"]);
  }
  drawLabels(context, [...labels, ...labelZones(zones, view, colours)], colours, written);
  if (sheet.sketch) drawSketch(context, sheet, sheet.sketch, !draft.needs_scale);
  else if (step === "scale" && ruler) drawSketch(context, sheet, ruler, ruler === draft.ruler);
  if (sheet.aims) drawCross(context, view.toScreen(view.center), colours.ink);
}

/** The zones that a step shows. @param {Draft} draft @param {Step} step */
export function zonesOf({ scenario }, step) {
  return scenario && ORDER.indexOf(step) >= ORDER.indexOf("floor") ? scenario.zones : [];
}

/**
 * The positions that the user's scenario states, or else those of a new scenario.
 * @param {Draft} draft
 * @param {Step} step
 * @returns {Mark[]}
 */
function marksOf({ scenario, team }, step) {
  if (scenario) return scenario.marks;
  /** @type {Mark[]} */
  const marks = [];
  if (showsTeam(step) && team?.base) marks.push({ kind: "base", label: "base station", position: team.base });
  if (showsTeam(step) && team?.start) marks.push({ kind: "start", label: "person", position: team.start });
  return marks;
}

/** @param {Context} context @param {Sheet} sheet @param {Mark} mark @returns {Label} */
function drawMark(context, { view, colours }, { kind, label, position }) {
  const at = view.toScreen(position);
  const robot = { radius: 7, mode: null, heading_rad: null, relay: false, there: true };
  if (kind === "base") drawBase(context, at, colours);
  if (kind === "start") drawPerson(context, at, colours, true);
  if (kind === "goal") drawTarget(context, at, colours);
  if (kind === "robot") drawRobot(context, at, robot, colours);
  if (kind === "router") drawRouter(context, at, colours);
  const colour = kind === "start" ? colours.person : colours.ink;
  return { ...NEEDED, needed: kind === "base" || kind === "start", text: label, at, colour };
}

/** @param {Context} context @param {Sheet} sheet @param {Draft} draft @param {Step} step */
function drawFloor(context, { view, colours }, { floor, strokes, rooms, bounds }, step) {
  /** @param {Rings} rings @param {string | CanvasPattern} fill @param {number} opacity @param {string} [line] */
  const paint = (rings, fill, opacity, line) => {
    const path = pathOf(rings, (point) => view.toScreen(point));
    context.save();
    [context.fillStyle, context.globalAlpha] = [fill, opacity];
    context.fill(path, "evenodd");
    [context.strokeStyle, context.globalAlpha, context.lineWidth] = [line ?? "transparent", 1, 1.5];
    context.stroke(path);
    context.restore();
  };
  if (!floor) return;
  if (!bounds) paint([floor.rings[0]], colours.pillar, 1);
  paint(floor.unexplored, colours.unexplored, 0.7);
  // The picture still shows the walls that the user has opened.
  const opened = strokes.filter(([tool]) => tool === "door" || tool === "erase").map(([, area]) => area);
  for (const area of bounds ? opened : [floor.rings]) paint(area, colours.floor, bounds ? 0.9 : 1);
  const isChecked = step === "floor" || step === "lay";
  paint(floor.rings, colours.held, isChecked ? 0.22 : 0.1, isChecked ? colours.held : colours.wall);
  paint(floor.cut_off, hatching(context, colours.broken), 0.7, colours.broken);
  for (const [tool, area] of strokes) {
    if (tool === "keep" || tool === "clear") continue;
    const isSolid = tool === "wall" || tool === "block";
    if (step === "floor") paint(area, colours.ordered, isSolid ? 0.8 : 0.2, colours.ordered);
    else if (isSolid) paint(area, colours.wall, 0.5);
  }
  paint(floor.see_through, colours.robot, 0.3, colours.robot);
  for (const { outline } of step === "rooms" ? rooms : []) paint([outline], colours.robot, 0.2, colours.robot);
}

/**
 * Draw the rooms' names. A name moves above any marker that would cover it.
 * @param {Context} context
 * @param {Sheet} sheet
 * @param {Room[]} rooms
 * @param {Step} step
 * @param {Point[]} markers metres
 * @returns {Box[]} where the names stand
 */
function drawRoomNames(context, { view, colours }, rooms, step, markers) {
  const [fill, ink] = step === "rooms" ? [colours.robot, colours["on-solid"]] : [colours.panel, colours.ink];
  const upwards = markers.map((at) => view.toScreen(at)).sort((one, other) => other[1] - one[1]);
  return rooms.flatMap(({ name, outline, middle }) => {
    const xs = outline.map(([x]) => x);
    // On a large floor, names appear as one zooms in.
    if ((Math.max(...xs) - Math.min(...xs)) * view.scale < 40) return [];
    const at = view.toScreen(middle);
    const reach = (widthOfTag(context, name) + MARKER_PX) / 2;
    for (const [x, y] of upwards) {
      if (Math.abs(x - at[0]) < reach && Math.abs(y - at[1]) < MARKER_PX) at[1] = y - MARKER_PX;
    }
    return [drawTag(context, name, at, fill, ink)];
  });
}

/**
 * While the shown storey is being aligned, draw the storey beneath. Otherwise draw the shown storey's stairs and lifts.
 * @param {Context} context
 * @param {Sheet} sheet
 * @param {Building} building
 * @param {Step} step
 * @param {Point[]} flight
 */
function drawBuilding(context, { view, colours }, { storeys, shown, pin, floor_beneath, stairs, lifts }, step, flight) {
  const toScreen = (/** @type {Point} */ point) => view.toScreen(toPlan(storeys[shown].pose, point));
  /** @param {Rings} rings @param {number} opacity of the area */
  const paint = (rings, opacity) => {
    const path = pathOf(rings, toScreen);
    context.save();
    [context.fillStyle, context.strokeStyle, context.lineWidth] = [colours.ordered, colours.ordered, 1.5];
    context.globalAlpha = opacity;
    context.fill(path, "evenodd");
    context.globalAlpha = 0.7;
    context.stroke(path);
    context.restore();
  };
  if (step === "lay") {
    paint(floor_beneath, 0.08);
    if (pin) drawCross(context, view.toScreen(pin), colours.person);
    return;
  }
  paint(lifts, 0.3);
  for (const [index, { path, rings, storeys: ends }] of stairs.entries()) {
    if (!ends.includes(shown)) continue;
    const [end, other] = ends[0] === shown ? [path[0], storeys[ends[1]]] : [path[path.length - 1], storeys[ends[0]]];
    const text = `${index + 1} ${other.elevation_m > storeys[shown].elevation_m ? "up" : "down"}`;
    paint(rings, 0.3);
    drawTag(context, text, toScreen(end), colours.ordered, colours["on-solid"]);
  }
  for (const [index, point] of flight.entries()) {
    if (index) paint([[flight[index - 1], point]], 0);
    drawCross(context, toScreen(point), colours.ordered);
  }
}

/** @param {Context} context @param {Sheet} sheet @param {Doubt[]} doubts @param {Doubt | undefined} asked */
function drawDoubts(context, { view, colours }, doubts, asked) {
  context.save();
  for (const doubt of doubts) {
    const path = pathOf(doubt.rings, (point) => view.toScreen(point));
    [context.fillStyle, context.strokeStyle, context.lineWidth] = [DOUBTED, DOUBTED, doubt === asked ? 4 : 1.5];
    context.globalAlpha = 0.25;
    context.fill(path, "evenodd");
    context.globalAlpha = 1;
    context.stroke(path);
  }
  context.restore();
  if (!asked) return;
  const [x, y] = asked.rings.flat().reduce((highest, point) => (point[1] > highest[1] ? point : highest));
  const [left, top] = view.toScreen([x, y]);
  drawTag(context, `${asked.number}?`, [left, top - 16], colours.shaky, colours["on-solid"]);
}

/**
 * Draw the floor of another reading over the plan, as a small picture.
 * @param {HTMLCanvasElement} canvas
 * @param {Draft} draft
 * @param {HTMLImageElement} picture
 * @param {Rings} rings
 * @param {Palette} colours
 */
export function drawSmall(canvas, { bounds, floor }, picture, rings, colours) {
  const context = canvas.getContext("2d");
  if (!context || !bounds) return;
  const corners = [...rings.flat(), ...(floor?.rings[0] ?? []), ...(floor?.cut_off.flat() ?? [])];
  const view = new View();
  view.setBounds(corners, false);
  view.resize(...SMALL_PX);
  view.zoom(1.1);
  view.center[1] -= 14 / view.scale; // no buttons lie over this map
  [canvas.width, canvas.height] = SMALL_PX;
  const [[left, top], [right, bottom]] = [view.toScreen([bounds[0], bounds[3]]), view.toScreen([bounds[2], bounds[1]])];
  [context.imageSmoothingQuality, context.globalAlpha] = ["high", 0.4];
  if (picture.complete && picture.naturalWidth) context.drawImage(picture, left, top, right - left, bottom - top);
  [context.fillStyle, context.globalAlpha] = [colours.held, 0.65];
  context.fill(
    pathOf(rings, (point) => view.toScreen(point)),
    "evenodd",
  );
}

/** @param {Rings} rings @param {(point: Point) => Point} toScreen */
function pathOf(rings, toScreen) {
  const path = new Path2D();
  for (const ring of rings) {
    path.moveTo(...toScreen(ring[0]));
    for (const corner of ring) path.lineTo(...toScreen(corner));
    path.closePath();
  }
  return path;
}

/**
 * @param {Context} context
 * @param {Sheet} sheet
 * @param {[Point, Point]} ends metres
 * @param {boolean} isToScale
 */
function drawSketch(context, { view, colours, tool }, [start, end], isToScale) {
  const [[x0, y0], [x1, y1]] = [view.toScreen(start), view.toScreen(end)];
  const isBox = tool === "erase" || tool === "block" || tool === "clear" || tool === "lift";
  const colour = tool === "ruler" ? colours.person : colours.ordered;
  context.save();
  [context.strokeStyle, context.lineWidth] = [colour, 3];
  context.beginPath();
  context.moveTo(x0, y0);
  if (isBox) context.rect(x0, y0, x1 - x0, y1 - y0);
  else context.lineTo(x1, y1);
  context.stroke();
  context.restore();
  drawCross(context, [x0, y0], colour);
  drawCross(context, [x1, y1], colour);
  if (isBox || !isToScale || start === end) return;
  const length = `${Number(distance_m(start, end).toFixed(2))} m`;
  drawTag(context, length, [(x0 + x1) / 2, (y0 + y1) / 2 - 22], colour, colours["on-solid"]);
}

/** @param {Context} context @param {Point} at pixels @param {string} colour */
function drawCross(context, [x, y], colour) {
  context.save();
  context.fillStyle = colour;
  context.fillRect(x - 10, y - 1, 20, 2);
  context.fillRect(x - 1, y - 10, 2, 20);
  context.restore();
}

/** @param {Context} context @param {string} text @returns {number} pixels */
function widthOfTag(context, text) {
  context.font = TAG_FONT;
  return Math.max(24, context.measureText(text).width + 14);
}

/**
 * @param {Context} context
 * @param {string} text
 * @param {Point} at pixels
 * @param {string} fill
 * @param {string} ink
 * @returns {Box}
 */
function drawTag(context, text, [x, y], fill, ink) {
  context.save();
  [context.font, context.textAlign, context.textBaseline] = [TAG_FONT, "center", "middle"];
  const width = widthOfTag(context, text);
  context.beginPath();
  context.roundRect(x - width / 2, y - 12, width, 24, 12);
  context.fillStyle = fill;
  context.fill();
  context.fillStyle = ink;
  context.fillText(text, x, y + 0.5);
  context.restore();
  return [x - width / 2, y - 12, x + width / 2, y + 12];
}

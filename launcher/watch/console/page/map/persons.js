/** Draws where the persons are: the likely position of those with steps, the guaranteed region, and their signs. */

import { priorityOf, standingOf } from "../crew.js";
import { isRobot } from "../naming.js";
import { FRESH_S, isLocated, isSpread, isSure, storeysOf } from "../whereabouts.js";
import { called, lasting, shortened, within } from "../words.js";
import { answerOf, drawAnswer, ESTIMATOR } from "./estimator_answer.js";
import { outlined } from "./floor.js";
import { drawCircle, drawWalked, likelySignsOf } from "./likely_place.js";
import { drawPerson, drawRing } from "./marks.js";
import { hatching } from "./palette.js";

/** @import {Label} from "./labels.js" */
/** @import {Sign} from "./likely_place.js" */
/** @import {Palette} from "./palette.js" */
/** @import {Estimate, Moment, Person, Point, Track} from "../types.js" */
/** @import {StoreyView} from "./storey_view.js" */

/** Opacity of a person's region while their likely position is shown too. The likely position has to stand out. */
const BEHIND_TRACK = 0.45;

/** A room with a lower probability than this is not named, as in the team's sentences. */
const LEAST_STATED_CHANCE = 0.2;

/** @type {Sign} */
export const REGION = {
  name: "guaranteed region",
  meaning: "the region in which the person must be, by the ranges",
  draw: (context, [x, y], colours) => {
    const path = new Path2D();
    path.rect(x - 10, y - 6, 20, 12);
    paintRegion(context, path, colours, BEHIND_TRACK, false);
  },
};

/**
 * The legend's entries for persons and routers. A region needs an entry only if a circle is shown too.
 * @param {Moment} moment
 */
export function signsOf(moment) {
  const hasBoth = moment.persons.some(({ track, estimate }) => isLocated(track) && estimate?.outline.length);
  const hasAnswer = moment.persons.some(answerOf);
  return [...likelySignsOf(moment), ...(hasBoth ? [REGION] : []), ...(hasAnswer ? [ESTIMATOR] : [])];
}

/**
 * Draw an estimator's answer, and a person's path, circle and region. The context draws each of them below what is
 * already there.
 * @param {CanvasRenderingContext2D} context
 * @param {StoreyView} view
 * @param {Palette} colours
 * @param {Person} person
 * @param {Point | null} place of their sign just now
 * @param {number} share of the full opacity
 */
export function drawWhereabouts(context, view, colours, person, place, share) {
  const { track, estimate } = person;
  drawAnswer(context, view, colours, person);
  if (isLocated(track)) {
    context.save();
    context.globalAlpha = share;
    const at = place ?? track.position;
    for (const piece of view.pieces([...track.path.slice(0, -1), at])) drawWalked(context, piece, colours);
    const radius = track.radius_m * view.scale;
    if (view.shows(at)) drawCircle(context, view.toScreen(at), radius, colours.person, track.age_s < FRESH_S);
    context.restore();
  }
  if (!estimate) return;
  drawRegion(context, view, colours, estimate, isLocated(track) ? BEHIND_TRACK * share : share, isSpread(person));
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {StoreyView} view
 * @param {Palette} colours
 * @param {Estimate} estimate
 * @param {number} share of the full opacity
 * @param {boolean} isAlone whether no sign stands for the person, so that the region has to catch the eye
 */
function drawRegion(context, view, colours, { outline }, share, isAlone) {
  const rings = outline.filter(([corner]) => view.shows(corner));
  // Layers overlap at the end of a flight. A single path would draw that overlap as a hole.
  for (const layer of new Set(rings.map(([corner]) => view.building.layerOf(corner)))) {
    const own = rings.filter(([corner]) => view.building.layerOf(corner) === layer);
    paintRegion(
      context,
      outlined(own.map((ring) => ring.map((point) => view.toScreen(point)))),
      colours,
      share,
      isAlone,
    );
  }
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Path2D} path pixels
 * @param {Palette} colours
 * @param {number} share
 * @param {boolean} isAlone
 */
function paintRegion(context, path, colours, share, isAlone) {
  context.save();
  context.globalAlpha = (isAlone ? 0.4 : 0.16) * share;
  context.fillStyle = colours.person;
  context.fill(path, "evenodd");
  context.globalAlpha = 0.35 * share;
  context.fillStyle = hatching(context, colours.person, 6);
  context.fill(path, "evenodd");
  context.globalAlpha = share;
  context.strokeStyle = colours.person;
  context.lineWidth = 2;
  context.stroke(path);
  context.restore();
}

/**
 * The label for a person who may be on this storey, but whose sign is on another storey.
 * @param {StoreyView} view
 * @param {Palette} colours
 * @param {Person} person
 * @returns {Label[]}
 */
export function noteStorey(view, colours, person) {
  const [{ name, estimate, track }, storey] = [person, view.building.storeys[view.storey]?.name];
  const ring = estimate?.storeys.includes(storey) && estimate.outline.find(([corner]) => view.shows(corner));
  const places = isLocated(track) && storeysOf(person).includes(storey) ? [track.position] : ring;
  if (!places) return [];
  const corners = places.map((corner) => view.toScreen(corner));
  const at = /** @type {Point} */ (
    [0, 1].map((axis) => corners.reduce((sum, one) => sum + one[axis], 0) / corners.length)
  );
  const text = `${shortened(called(name), 18)} · may be on this storey`;
  return [{ text, at, gap: 8, colour: colours.person, weight: 700, needed: true }];
}

/**
 * Draw a person's sign, unless the region is too large for a sign. In a crew, a ring and a word mark the persons who
 * need attention.
 * @param {CanvasRenderingContext2D} context
 * @param {Palette} colours
 * @param {Moment} moment
 * @param {Person} person
 * @param {Point} at pixels
 * @returns {Label}
 */
export function markPerson(context, colours, moment, person, at) {
  const spread = isSpread(person);
  if (!spread) drawPerson(context, at, colours, isSure(person), isRobot(person.name));
  const words = [shortened(called(person.name), 18), ...describePlace(person, moment.isCrew)];
  let colour = colours.person;
  if (moment.isCrew) {
    const [{ standing, note }, hasCalled] = [standingOf(person), priorityOf(moment, person.name) === "mayday"];
    words.push(hasCalled ? "MAYDAY" : "", note);
    if (hasCalled || standing === "broken" || standing === "shaky") {
      colour = hasCalled || standing === "broken" ? colours.broken : colours.shaky;
      if (!spread) drawRing(context, at, 18, colour);
    }
  }
  return { text: words.filter((word) => word).join(" · "), at, gap: 18, colour, weight: 700, needed: true };
}

/**
 * The words beside a person's sign that say where they are, and how sure that is.
 * @param {Person} person
 * @param {boolean} isCrew in a crew, labels are short, because the list of persons says the rest
 */
function describePlace(person, isCrew) {
  const { track, estimate, within_m } = person;
  const storey = storeysOf(person).length > 1 ? "storey uncertain" : "";
  const ago = (/** @type {number} */ age_s) => (age_s >= FRESH_S ? `${lasting(age_s)} ago` : "");
  if (isLocated(track)) {
    const steps = track.age_s >= FRESH_S ? `steps ${lasting(track.age_s)} old` : "";
    return [describeTrack(track, isCrew || steps !== ""), storey, steps];
  }
  const spread = isSpread(person);
  const words = [track ? "track lost" : "", spread ? "somewhere in this region" : "", storey];
  if (isCrew || (isSure(person) && !spread)) return words;
  return [...words, spread ? "" : `within ${within(within_m ?? 0)}`, ago(estimate?.age_s ?? 0)];
}

/** Such as "probably in Laboratory, within 2.1 m". @param {Track} track @param {boolean} isShort */
function describeTrack({ likely: [first], radius_m, age_s }, isShort) {
  const isNamed = first?.name && first.chance >= LEAST_STATED_CHANCE;
  const near = age_s < FRESH_S ? "in" : "near";
  const room = !isNamed ? "" : first.is_flight ? "on the stairs" : `${near} ${shortened(first.name, 24)}`;
  return `probably ${[room, isShort && room ? "" : `within ${within(radius_m)}`].filter(Boolean).join(", ")}`;
}

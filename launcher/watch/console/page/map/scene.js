/** Draws the team on the map. In a building, only the members on the shown storey and on its flights are drawn. */

import { dutyOf, LOW } from "../batteries.js";
import { escortOf } from "../driving.js";
import { absenceOf, closingOf, indispensableOf } from "../gap.js";
import { linesOf } from "../links.js";
import { describeNearness, statusOf } from "../routers.js";
import { instructionsOf } from "../standing_orders.js";
import { hasTrail, isLocated, isSpread, storeysOf } from "../whereabouts.js";
import { distance_m, MODES, shortened } from "../words.js";
import { placeSigns } from "./apart.js";
import { drawLinkAway } from "./elsewhere.js";
import { drawFootprint } from "./footprint.js";
import { drawGapMark } from "./gap_marks.js";
import { drawGround, drawIntention } from "./intentions.js";
import { drawLabels } from "./labels.js";
import { drawCircle } from "./likely_place.js";
import { drawBase, drawCharge, drawLink, drawRing, drawRobot, drawRouter, drawTarget, drawTether } from "./marks.js";
import { markUnconfirmedAreas } from "./order_marks.js";
import { drawWhereabouts, markPerson, noteStorey } from "./persons.js";
import { uncoverNames } from "./room_names.js";

/** @import {GapMark} from "./gap_marks.js" */
/** @import {Box, Label} from "./labels.js" */
/** @import {Palette} from "./palette.js" */
/** @import {Capsule, Moment, Peer, Person, Point} from "../types.js" */
/** @import {StoreyView} from "./storey_view.js" */

/**
 * Least radii of robots on a map that is zoomed out. The smallest robot has the first radius. Larger robots have up to
 * the second radius.
 */
const ROBOT_PX = 9;
const LARGE_ROBOT_PX = 14;

/** Opacity of everything that does not concern the selected person. */
const FADED = 0.25;

/**
 * What is drawn besides the moment.
 * @typedef {object} Extras
 * @property {(name: string) => Point | null} place of a peer just now, metres
 * @property {{name: string, points: Point[]}[]} trails
 * @property {string | null} selected
 * @property {Point | null} target
 * @property {boolean} truth whether to show where the person really is
 * @property {ReadonlyMap<string, number>} radii_m of each robot
 * @property {ReadonlyMap<string, Point[]>} footprints of the robots that are not round: metres ahead and to the left
 * @property {Box[]} roomNames where the names of rooms stand, pixels
 */

/**
 * @param {CanvasRenderingContext2D} context
 * @param {StoreyView} view
 * @param {Palette} colours
 * @param {Moment} moment
 * @param {Extras} extras
 * @returns {Map<string, Point>} where the signs of peers are, pixels
 */
export function drawScene(context, view, colours, moment, extras) {
  const inside = moment.persons.filter(({ outside }) => !outside);
  const position = (/** @type {string} */ name) => extras.place(name) ?? moment.routers.get(name) ?? null;
  const shown = (/** @type {Point | null} */ point) => (point && view.shows(point) ? view.toScreen(point) : null);
  const screen = (/** @type {string} */ name) => shown(position(name));
  const chosen = inside.find(({ name }) => name === extras.selected);
  const without = new Set(inside.filter((person) => !hasTrail(person)).map(({ name }) => name));
  const trails = extras.trails.map(({ name, points }) => ({
    name,
    points: [...points, without.has(name) ? null : extras.place(name)],
  }));
  drawTrails(context, view, colours, trails, moment);
  for (const peer of moment.peers.values()) {
    drawWay(context, view, colours, peer, extras.place(peer.name));
    drawSteering(context, view, colours, peer, extras.place(peer.name));
  }
  if (!moment.chain?.holds) uncoverNames(context, extras.roomNames); // a broken link matters more than a name
  const notes = drawChain(context, view, colours, moment, position, chosen);
  if (moment.chain?.holds) uncoverNames(context, extras.roomNames);
  context.globalCompositeOperation = "destination-over"; // regions lie below the lines, and stay whole
  for (const person of inside) {
    const share = person === chosen || !moment.isCrew ? 1 : chosen ? FADED : 0.6;
    drawWhereabouts(context, view, colours, person, extras.place(person.name), share);
  }
  for (const [name, error_m] of moment.routerErrors_m) {
    const at = screen(name);
    if (at) drawCircle(context, at, error_m * view.scale, colours.soft, false);
  }
  context.globalCompositeOperation = "source-over";
  notes.unshift(...inside.flatMap((person) => (screen(person.name) ? [] : noteStorey(view, colours, person))));
  for (const [name, router] of moment.routers) {
    const at = shown(router);
    if (at) notes.push(markRouter(context, colours, moment, name, at));
  }
  for (const at of instructionsOf(moment).map(({ place }) => shown(place))) {
    if (at) drawFlag(context, at, colours);
  }
  notes.unshift(...markUnconfirmedAreas(context, view, colours, moment));
  const smallest_m = Math.min(...extras.radii_m.values());
  const radius = (/** @type {string} */ name) => {
    const radius_m = extras.radii_m.get(name) ?? smallest_m;
    const true_px = extras.footprints.has(name) ? 0 : radius_m * view.scale;
    return Math.max(Math.min((ROBOT_PX * radius_m) / smallest_m, LARGE_ROBOT_PX), true_px);
  };
  const signs = placeSigns(moment, screen, radius);
  const labels = drawPeers(context, view, colours, moment, extras, { signs, screen, radius });
  drawLabels(context, [...labels, ...notes], colours, extras.roomNames);
  for (const at of extras.truth ? inside.map(({ truth }) => shown(truth)) : []) if (at) drawTruth(context, at, colours);
  if (extras.target) drawTarget(context, view.toScreen(extras.target), colours);
  return signs;
}

/**
 * Draw a router. Only its label says that it is nearest to a person, because a ring could be mistaken for the person's
 * position.
 * @param {CanvasRenderingContext2D} context
 * @param {Palette} colours
 * @param {Moment} moment
 * @param {string} name
 * @param {Point} at pixels
 * @returns {Label}
 */
function markRouter(context, colours, moment, name, at) {
  const [isSilent, near] = [statusOf(moment, name)?.is_heard === false, describeNearness(moment, name)];
  drawRouter(context, at, colours);
  if (isSilent) drawGapMark(context, at, 8, "silent", colours);
  else if (indispensableOf(moment.chain).includes(name)) drawGapMark(context, at, 7, "indispensable", colours);
  const text = [shortened(name, 18), isSilent ? "no contact" : "", near].filter(Boolean).join(" · ");
  const [needed, colour] = [isSilent || near !== "", isSilent ? colours.broken : near ? colours.person : colours.soft];
  return { text, at, gap: 15, colour, weight: needed ? 700 : 450, needed };
}

/**
 * Where a peer or a person is, or probably is; null: unknown, or the person is outside.
 * @param {Moment} moment
 * @param {string} name
 */
export function placeOf({ peers, persons }, name) {
  const person = persons.find((one) => one.name === name);
  const estimated = isLocated(person?.track) ? person.track.position : person?.estimate?.center;
  return person?.outside ? null : (peers.get(name)?.place ?? estimated ?? null);
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {StoreyView} view
 * @param {Palette} colours
 * @param {{name: string, points: (Point | null)[]}[]} trails
 * @param {Moment} moment
 */
function drawTrails(context, view, colours, trails, { persons, isCrew }) {
  context.save();
  for (const { name, points } of trails) {
    const own = persons.some((person) => person.name === name);
    context.strokeStyle = own ? colours.person : colours.robot;
    context.lineWidth = own && !isCrew ? 3 : 2;
    const known = points.filter((point) => point !== null);
    for (let i = 1; i < known.length; i++) {
      if (!view.shows(known[i - 1]) || !view.shows(known[i])) continue;
      context.globalAlpha = (own && !isCrew ? 0.7 : 0.35) * (i / known.length);
      context.beginPath();
      context.moveTo(...view.toScreen(known[i - 1]));
      context.lineTo(...view.toScreen(known[i]));
      context.stroke();
    }
  }
  context.restore();
}

/**
 * Where somebody is going.
 * @param {CanvasRenderingContext2D} context
 * @param {StoreyView} view
 * @param {Palette} colours
 * @param {Peer} peer
 * @param {Point | null} place
 */
function drawWay(context, view, colours, peer, place) {
  if (!place || peer.path.length < 2 || peer.absence) return;
  const goal = peer.path[peer.path.length - 1];
  const colour = peer.role === "tracked_agent" ? colours.person : colours.robot;
  context.save();
  context.strokeStyle = context.fillStyle = colour;
  context.lineWidth = 1.5;
  context.globalAlpha = peer.driving ? 0.45 : 1; // the robot's intention is more informative
  context.setLineDash([5, 4]);
  for (const piece of view.pieces([place, ...peer.path.slice(1)])) {
    context.beginPath();
    for (const point of piece) context.lineTo(...point);
    context.stroke();
  }
  context.beginPath();
  if (view.shows(goal)) context.arc(...view.toScreen(goal), 3, 0, 2 * Math.PI);
  context.fill();
  context.restore();
}

/**
 * The ground and the intention of a robot that steers itself. The robot keeps its ground while it is silent.
 * @param {CanvasRenderingContext2D} context
 * @param {StoreyView} view
 * @param {Palette} colours
 * @param {Peer} peer
 * @param {Point | null} place
 */
function drawSteering(context, view, colours, peer, place) {
  const held = peer.ground.filter(([x, y]) => view.shows([x, y]));
  /** @type {Capsule[]} */
  const capsules = held.map(([x0, y0, x1, y1, radius_m]) => {
    return [...view.toScreen([x0, y0]), ...view.toScreen([x1, y1]), radius_m * view.scale];
  });
  drawGround(context, capsules, colours.robot);
  if (!place || !isThere(peer) || !peer.driving?.intention) return;
  for (const piece of view.pieces([place, ...peer.driving.intention])) drawIntention(context, piece, colours.robot);
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {StoreyView} view
 * @param {Palette} colours
 * @param {Moment} moment
 * @param {(name: string) => Point | null} position
 * @param {Person | undefined} chosen the person whose chain is highlighted in the tree
 * @returns {Label[]} for the links that lead to another storey
 */
function drawChain(context, view, colours, { chain, persons }, position, chosen) {
  if (!chain) return [];
  /** @type {Label[]} */
  const labels = [];
  const who = (/** @type {string} */ name) => {
    return { name, storeys: storeysOf(persons.find((person) => person.name === name)) };
  };
  context.save();
  for (const link of linesOf(chain)) {
    context.globalAlpha = !chosen || !chain.persons.length || link.persons.includes(chosen.name) ? 1 : FADED;
    const [[from, to], kind] = [link.ends.map(position), link.kind];
    if (!from || !to) continue;
    if (view.shows(from) && view.shows(to)) drawLink(context, view.toScreen(from), view.toScreen(to), kind, colours);
    else if (kind === "planned") continue;
    else if (view.shows(from)) labels.push(drawLinkAway(context, view, [from, to], who(link.ends[1]), kind, colours));
    else if (view.shows(to)) labels.push(drawLinkAway(context, view, [to, from], who(link.ends[0]), kind, colours));
  }
  context.restore();
  return labels;
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {StoreyView} view
 * @param {Palette} colours
 * @param {Moment} moment
 * @param {Extras} extras
 * @param {{signs: Map<string, Point>, screen: (name: string) => Point | null, radius: (name: string) => number}} places pixels
 * @returns {Label[]} their names, the most important first
 */
function drawPeers(context, view, colours, moment, extras, { signs, screen, radius: radiusOf }) {
  /** @type {Label[]} */
  const labels = [];
  const robots = [...moment.peers.values()].filter((peer) => peer.role === "robot");
  robots.sort((one, other) => importance(one) - importance(other));
  function importance(/** @type {Peer} */ peer) {
    return (peer.name === extras.selected ? 4 : 0) + (moment.relays.has(peer.name) ? 2 : 0);
  }
  for (const { name, heading_rad } of robots) {
    const [at, corners] = [screen(name), extras.footprints.get(name)];
    if (at && corners && heading_rad !== null) drawFootprint(context, at, corners, heading_rad, view.scale, colours);
  }
  for (const { name } of robots) drawTether(context, screen(name), signs.get(name), colours.robot);
  for (const robot of robots) {
    const at = signs.get(robot.name);
    if (!at) continue;
    const [relay, there, chosen] = [moment.relays.has(robot.name), isThere(robot), robot.name === extras.selected];
    const [{ mode, heading_rad, battery }, radius] = [robot, radiusOf(robot.name)];
    if (chosen) drawRing(context, at, radius + 8, colours.ink);
    const [mark, closing] = [markOf(moment, robot), closingOf(moment.chain, robot.name)];
    if (mark) drawGapMark(context, at, radius, mark, colours);
    drawRobot(context, at, { radius, mode, heading_rad, relay, there }, colours);
    if (battery && there) {
      const colour = battery.charge < LOW ? colours.broken : colours.held;
      drawCharge(context, [at[0], at[1] + radius + 5], battery.charge, colour, colours);
    }
    const doing = mode === "retreating" ? MODES[mode] : battery?.duty === "ready" ? "" : dutyOf(robot);
    const note = robot.driving?.activity === "stuck" ? "stuck" : closing || doing || escortOf(robot);
    const odd = [note, robot.place && view.sideOf(robot.place)].map((word) => (word ? ` · ${word}` : "")).join("");
    const text = `${shortened(robot.name, 18)}${there ? odd : ` · ${closing || absenceOf(robot)}`}`;
    const needed = Boolean(mark) || chosen || (relay && robot.absence !== "cut_off");
    const colour = mark === "silent" ? colours.broken : needed ? colours.ink : colours.soft;
    labels.unshift({ text, at, gap: radius + (mark ? 8 : 5), colour, weight: needed ? 600 : 450, needed });
  }
  for (const base of moment.peers.values()) {
    const at = base.role === "base_station" && signs.get(base.name);
    if (!at) continue;
    drawBase(context, at, colours);
    const note = isThere(base) ? describeNearness(moment, base.name) : "no contact";
    const text = `${shortened(base.name, 18)}${note && ` · ${note}`}`;
    labels.unshift({ text, at, gap: 15, colour: colours.ink, weight: 600, needed: true });
  }
  for (const person of moment.persons) {
    const at = signs.get(person.name);
    if (!at) continue;
    if (!isSpread(person)) drawTether(context, screen(person.name), at, colours.person);
    if (person.name === extras.selected && !isSpread(person)) drawRing(context, at, 23, colours.ink);
    labels.unshift(markPerson(context, colours, moment, person, at));
  }
  return labels;
}

/**
 * @param {Moment} moment
 * @param {Peer} robot
 * @returns {GapMark | null}
 */
function markOf({ chain }, { name, absence }) {
  if (absence === "silent") return "silent";
  if (closingOf(chain, name)) return chain?.gap?.is_assumed ? "should close" : "closes";
  return indispensableOf(chain).includes(name) ? "indispensable" : null;
}

/** @param {Peer} peer */
export function isThere(peer) {
  return peer.up && !peer.lost;
}

/**
 * Where operators have sent somebody.
 * @param {CanvasRenderingContext2D} context
 * @param {Point} at
 * @param {Palette} colours
 */
function drawFlag(context, [x, y], colours) {
  context.save();
  context.strokeStyle = context.fillStyle = colours.ink;
  context.lineWidth = 2;
  context.beginPath();
  context.moveTo(x, y);
  context.lineTo(x, y - 22);
  context.stroke();
  context.beginPath();
  context.moveTo(x, y - 22);
  context.lineTo(x + 14, y - 17);
  context.lineTo(x, y - 12);
  context.fill();
  context.restore();
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Point} at
 * @param {Palette} colours
 */
function drawTruth(context, at, colours) {
  drawRing(context, at, 4, colours.person);
}

/**
 * The peer whose sign is at a point of the screen. A single person has no sign that can be touched.
 * @param {Moment} moment
 * @param {Map<string, Point>} signs pixels
 * @param {Point} at pixels
 */
export function whoIsAt({ peers, isCrew }, signs, at) {
  const near = [...signs]
    .map(([name, sign]) => ({ peer: peers.get(name), away: distance_m(sign, at) }))
    .filter(({ peer }) => peer && (isCrew || peer.role !== "tracked_agent"))
    .sort((one, other) => one.away - other.away)[0];
  return near?.peer && near.away < 20 ? near.peer : null;
}

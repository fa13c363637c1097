/** Draws the team on the map. */

import { linkHolds, linkKind } from "../links.js";
import { distance_m, lasting, MODES, shortened, within } from "../words.js";
import { placeSigns } from "./apart.js";
import { outlined } from "./floor.js";
import { drawLabels } from "./labels.js";
import { drawBase, drawLink, drawPerson, drawRobot, drawRouter, drawTarget, drawTether } from "./marks.js";
import { hatching } from "./palette.js";

/** @import {Label} from "./labels.js" */
/** @import {Palette} from "./palette.js" */
/** @import {Estimate, Moment, Peer, Point} from "../types.js" */
/** @import {View} from "./view.js" */

const ROBOT_PX = 9;

/** A region that is older, or larger, is not a place any more. */
const FRESH_S = 2;
const PLACE_M = 3;

/**
 * What is drawn besides the moment.
 * @typedef {object} Extras
 * @property {(name: string) => Point | null} place of a peer just now, metres
 * @property {{name: string, points: Point[]}[]} trails
 * @property {string | null} selected
 * @property {Point | null} target
 * @property {boolean} truth whether to show where the person really is
 * @property {number} radius_m of a robot
 */

/**
 * @param {CanvasRenderingContext2D} context
 * @param {View} view
 * @param {Palette} colours
 * @param {Moment} moment
 * @param {Extras} extras
 * @returns {Map<string, Point>} where the signs of peers are, pixels
 */
export function drawScene(context, view, colours, moment, extras) {
  const agent = personOf(moment);
  const screen = (/** @type {string} */ name) => {
    const point = extras.place(name) ?? moment.routers.get(name) ?? null;
    return point && view.toScreen(point);
  };
  if (moment.estimate) drawRegion(context, view, colours, moment.estimate);
  const trails = extras.trails.map(({ name, points }) => ({ name, points: [...points, extras.place(name)] }));
  drawTrails(context, view, colours, trails, agent?.name);
  for (const peer of moment.peers.values()) drawWay(context, view, colours, peer, extras.place(peer.name));
  drawChain(context, colours, moment, screen);
  for (const place of moment.routers.values()) drawRouter(context, view.toScreen(place), colours);
  for (const order of moment.chain?.instructions ?? []) {
    if (order.place) drawFlag(context, view.toScreen(order.place), colours);
  }
  const radius = Math.max(ROBOT_PX, extras.radius_m * view.scale);
  const signs = placeSigns(moment, screen, agent?.name, radius);
  drawPeers(context, colours, moment, extras, { signs, screen, radius }, agent);
  if (extras.truth && moment.truth) drawTruth(context, view.toScreen(moment.truth), colours);
  if (extras.target) drawTarget(context, view.toScreen(extras.target), colours);
  return signs;
}

/**
 * The person as the team knows it.
 * @param {Moment} moment
 */
export function personOf({ estimate, within_m, peers }) {
  const peer = [...peers.values()].find((one) => one.role === "tracked_agent");
  const name = peer?.name ?? estimate?.agent;
  const place = peer?.place ?? estimate?.center;
  if (!name || !place) return null;
  const fresh = (estimate?.age_s ?? 0) < FRESH_S && (within_m ?? 0) < PLACE_M;
  return { name, place, fresh };
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {View} view
 * @param {Palette} colours
 * @param {Estimate} estimate
 */
function drawRegion(context, view, colours, { outline }) {
  if (!outline.length) return;
  const path = outlined(outline.map((ring) => ring.map((point) => view.toScreen(point))));
  context.save();
  context.globalAlpha = 0.16;
  context.fillStyle = colours.person;
  context.fill(path, "evenodd");
  context.globalAlpha = 0.35;
  context.fillStyle = hatching(context, colours.person, 6);
  context.fill(path, "evenodd");
  context.globalAlpha = 1;
  context.strokeStyle = colours.person;
  context.lineWidth = 2;
  context.stroke(path);
  context.restore();
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {View} view
 * @param {Palette} colours
 * @param {{name: string, points: (Point | null)[]}[]} trails
 * @param {string | undefined} person
 */
function drawTrails(context, view, colours, trails, person) {
  context.save();
  for (const { name, points } of trails) {
    const own = name === person;
    context.strokeStyle = own ? colours.person : colours.robot;
    context.lineWidth = own ? 3 : 2;
    const shown = points.filter((point) => point !== null).map((point) => view.toScreen(point));
    for (let i = 1; i < shown.length; i++) {
      context.globalAlpha = (own ? 0.7 : 0.35) * (i / shown.length);
      context.beginPath();
      context.moveTo(...shown[i - 1]);
      context.lineTo(...shown[i]);
      context.stroke();
    }
  }
  context.restore();
}

/**
 * Where somebody is going.
 * @param {CanvasRenderingContext2D} context
 * @param {View} view
 * @param {Palette} colours
 * @param {Peer} peer
 * @param {Point | null} place
 */
function drawWay(context, view, colours, peer, place) {
  if (!place || peer.path.length < 2) return;
  const points = [place, ...peer.path.slice(1)].map((point) => view.toScreen(point));
  const colour = peer.role === "tracked_agent" ? colours.person : colours.robot;
  context.save();
  context.strokeStyle = context.fillStyle = colour;
  context.lineWidth = 1.5;
  context.setLineDash([5, 4]);
  context.beginPath();
  for (const point of points) context.lineTo(...point);
  context.stroke();
  context.beginPath();
  context.arc(...points[points.length - 1], 3, 0, 2 * Math.PI);
  context.fill();
  context.restore();
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Palette} colours
 * @param {Moment} moment
 * @param {(name: string) => Point | null} screen
 */
function drawChain(context, colours, { chain }, screen) {
  if (!chain) return;
  for (const link of chain.links) {
    const [from, to] = link.ends.map(screen);
    if (from && to) drawLink(context, from, to, linkKind(linkHolds(link), chain), colours);
  }
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Palette} colours
 * @param {Moment} moment
 * @param {Extras} extras
 * @param {{signs: Map<string, Point>, screen: (name: string) => Point | null, radius: number}} places pixels
 * @param {ReturnType<typeof personOf>} person
 */
function drawPeers(context, colours, moment, extras, { signs, screen, radius }, person) {
  /** @type {Label[]} */
  const labels = [];
  const robots = [...moment.peers.values()].filter((peer) => peer.role === "robot");
  robots.sort((one, other) => importance(one) - importance(other));
  function importance(/** @type {Peer} */ peer) {
    return (peer.name === extras.selected ? 4 : 0) + (moment.relays.has(peer.name) ? 2 : 0);
  }
  for (const { name } of robots) drawTether(context, screen(name), signs.get(name), colours.robot);
  for (const robot of robots) {
    const at = signs.get(robot.name);
    if (!at) continue;
    const [relay, there, chosen] = [moment.relays.has(robot.name), isThere(robot), robot.name === extras.selected];
    if (chosen) drawRing(context, at, radius + 8, colours.ink);
    const { mode, heading_rad } = robot;
    drawRobot(context, at, { radius, mode, heading_rad, relay, there }, colours);
    const odd = mode === "retreating" ? ` · ${MODES[mode]}` : "";
    const text = `${shortened(robot.name, 18)}${there ? odd : robot.lost ? " · not localised" : " · no contact"}`;
    const colour = relay || chosen ? colours.ink : colours.soft;
    labels.unshift({ text, at, gap: radius + 5, colour, weight: relay || chosen ? 600 : 450, needed: relay || chosen });
  }
  for (const base of moment.peers.values()) {
    const at = base.role === "base_station" && signs.get(base.name);
    if (!at) continue;
    drawBase(context, at, colours);
    const text = `${shortened(base.name, 18)}${isThere(base) ? "" : " · no contact"}`;
    labels.unshift({ text, at, gap: 15, colour: colours.ink, weight: 600, needed: true });
  }
  const at = person && signs.get(person.name);
  if (at) {
    drawPerson(context, at, colours, person.fresh);
    const age_s = moment.estimate?.age_s ?? 0;
    const old = age_s >= FRESH_S ? ` · ${lasting(age_s)} ago` : "";
    const size = person.fresh ? "" : ` · within ${within(moment.within_m ?? 0)}`;
    const text = `${shortened(person.name, 18)}${size}${old}`;
    labels.unshift({ text, at, gap: 18, colour: colours.person, weight: 700, needed: true });
  }
  drawLabels(context, labels, colours);
}

/** @param {Peer} peer */
export function isThere(peer) {
  return peer.up && !peer.lost;
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Point} at
 * @param {number} radius
 * @param {string} colour
 */
function drawRing(context, at, radius, colour) {
  context.save();
  context.beginPath();
  context.arc(...at, radius, 0, 2 * Math.PI);
  context.strokeStyle = colour;
  context.lineWidth = 2.5;
  context.stroke();
  context.restore();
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
 * Whose sign is at a point of the screen; the person has none of their own to touch.
 * @param {Moment} moment
 * @param {Map<string, Point>} signs pixels
 * @param {Point} at pixels
 */
export function whoIsAt({ peers }, signs, at) {
  const near = [...signs]
    .map(([name, sign]) => ({ peer: peers.get(name), away: distance_m(sign, at) }))
    .filter(({ peer }) => peer && peer.role !== "tracked_agent")
    .sort((one, other) => one.away - other.away)[0];
  return near?.peer && near.away < 20 ? near.peer : null;
}

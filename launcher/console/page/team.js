/** What the team has said, as one moment after the other. */

import { distance_m } from "./words.js";

/** @import {Advice, Alarms, Chain, Deployment, Envelope, Estimate, Mission, MessagesFrame, Moment, Peer, Point} from "./types.js" */

/** Somebody who speaks for the team with an earlier epoch counts only after such a silence. */
const SILENCE_S = 2;

/** A peer that says nothing for longer is not there, whatever its process does. */
const SILENT_S = 2;

/** Reports come twice a second, and an election takes a second or two: what is older may not be true any more. */
const OLD_S = 4;

/** A body that is slower than this has no heading of its own. */
const STANDS_M_S = 0.05;

export class Team {
  /** @type {Map<string, Peer>} */
  #peers = new Map();
  /** @type {Set<string> | null} whose processes are up; null: nobody has said it yet */
  #up = null;
  /** @type {Map<string, number>} when somebody was heard last */
  #heard_s = new Map();
  /** @type {{body: Chain, time_s: number} | null} */
  #chain = null;
  /** @type {{body: Estimate, time_s: number} | null} */
  #estimate = null;
  /** @type {{body: Alarms, time_s: number} | null} */
  #alarms = null;
  /** @type {Map<boolean, {body: Advice, time_s: number}>} the latest of the person's peer (true), and of a leader */
  #advice = new Map();
  /** @type {Deployment | null} */
  #deployment = null;
  /** @type {Point | null} */
  #truth = null;
  #time_s = 0;
  /** @type {ReadonlyMap<string, Point>} */
  #routers;
  #person_m_s;

  /** @param {Mission} mission */
  constructor(mission) {
    this.#routers = new Map(Object.entries(mission.routers));
    this.#person_m_s = mission.agent_speed_m_s;
    for (const { name, role, start } of mission.roster) {
      const place = role === "tracked_agent" ? null : start;
      this.#peers.set(name, { name, role, up: false, lost: false, mode: null, place, heading_rad: null, path: [] });
    }
  }

  /** @param {string[]} names of those whose processes are up */
  setUp(names) {
    this.#up = new Set(names);
  }

  /** @param {Point} place of the agent in truth */
  setTruth(place) {
    this.#truth = place;
  }

  /** @param {MessagesFrame} frame */
  take(frame) {
    if (frame.time_s < this.#time_s) {
      this.#chain = this.#estimate = this.#alarms = this.#deployment = null; // wound back
      this.#advice.clear();
    }
    this.#time_s = frame.time_s;
    for (const envelope of frame.messages) this.#hear(envelope);
  }

  /** @returns {Moment} */
  moment() {
    const untold_s = this.#chain && this.#time_s - this.#chain.time_s;
    const placements = this.#deployment?.placements ?? [];
    const nodes = this.#deployment?.nodes ?? [];
    return {
      time_s: this.#time_s,
      peers: new Map([...this.#peers].map(([name, peer]) => [name, { ...peer, up: this.#isUp(name) }])),
      relays: new Set(placements.filter((placement) => !placement.spare).map((placement) => placement.robot)),
      routers: new Map([
        ...this.#routers,
        ...nodes.map(({ name, position }) => /** @type {const} */ ([name, position])),
      ]),
      chain: untold_s !== null && untold_s < OLD_S ? (this.#chain?.body ?? null) : null,
      untold_s,
      estimate: this.#aged(),
      within_m: this.#within_m(),
      alarms: this.#alarms?.body.alarms ?? [],
      over: this.#alarms?.body.over ?? [],
      truth: this.#truth,
      advice: this.#adviceInForce(),
    };
  }

  /** On several hosts the person's peer may be out of the console's reach. Then the leader's word is all there is. */
  #adviceInForce() {
    for (const onDevice of [true, false]) {
      const said = this.#advice.get(onDevice);
      if (said && this.#time_s < said.time_s + said.body.valid_for_s) return { body: said.body, onDevice };
    }
    return null;
  }

  /** The last word on where the person is, as old as it is by now. @returns {Estimate | null} */
  #aged() {
    if (!this.#estimate) return null;
    const { body, time_s } = this.#estimate;
    return { ...body, age_s: body.age_s === null ? null : body.age_s + this.#time_s - time_s };
  }

  /** The distance to the farthest corner of the person's region, and what the person can have walked since. */
  #within_m() {
    if (!this.#estimate) return null;
    const { center, outline, age_s } = this.#estimate.body;
    if (!center) return null;
    const farthest_m = outline.flat().reduce((most_m, corner) => Math.max(most_m, distance_m(center, corner)), 0);
    // The team lets a region grow until it reports it. An announced position stays a point.
    const walked_s = this.#time_s - this.#estimate.time_s + (outline.length ? 0 : (age_s ?? 0));
    return farthest_m + this.#person_m_s * walked_s;
  }

  /** @param {Envelope} envelope */
  #hear({ sender, body }) {
    const peer = this.#peers.get(sender);
    if (!peer) return;
    this.#heard_s.set(sender, this.#time_s);
    if (body.kind === "state" || body.kind === "intent") {
      const [x, y] = body.velocity;
      const driven = Math.hypot(x, y) > STANDS_M_S ? Math.atan2(y, x) : peer.heading_rad;
      const said = body.kind === "state" ? body.heading_rad : null;
      const lost = body.kind === "state" && body.lost;
      const { position: place, mode, path } = body;
      this.#peers.set(sender, { ...peer, lost, mode, place, path, heading_rad: said ?? driven });
    } else if (body.kind === "heartbeat") {
      this.#peers.set(sender, { ...peer, mode: body.mode });
    } else if (body.kind === "deployment") {
      if (!this.#deployment || isLater(body, this.#deployment)) this.#deployment = body;
    } else if (body.kind === "chain") {
      if (this.#speaks(body, this.#chain)) this.#chain = { body, time_s: this.#time_s };
    } else if (body.kind === "estimate") {
      if (this.#speaks(body, this.#estimate)) this.#estimate = { body, time_s: this.#time_s };
    } else if (body.kind === "advice") {
      this.#advice.set(peer.role === "tracked_agent", { body, time_s: this.#time_s });
    } else if (body.kind === "alarm") {
      if (this.#speaks(body, this.#alarms)) this.#alarms = { body, time_s: this.#time_s };
    }
  }

  /** @param {string} name */
  #isUp(name) {
    const silent_s = this.#time_s - (this.#heard_s.get(name) ?? -Infinity);
    return silent_s < SILENT_S && (this.#up?.has(name) ?? true);
  }

  /**
   * Whether a report counts, given the one before.
   * @param {{epoch: number}} body
   * @param {{body: {epoch: number}, time_s: number} | null} before
   */
  #speaks(body, before) {
    return !before || body.epoch >= before.body.epoch || this.#time_s > before.time_s + SILENCE_S;
  }
}

/**
 * @param {Deployment} one
 * @param {Deployment} other
 */
function isLater({ authority: one }, { authority: other }) {
  return one.epoch === other.epoch ? one.sequence > other.sequence : one.epoch > other.epoch;
}

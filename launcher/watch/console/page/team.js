/** Collects the team's messages into a sequence of moments. */

import { Contacts } from "./contacts.js";
import { LinkReports } from "./link_reports.js";
import { reconcile } from "./one_state.js";
import { OrderReports } from "./order_reports.js";
import { PersonNews } from "./person_news.js";

/** @import {Alarms, Battery, Chain, Coverage, Deployment, Envelope, FaultFrame, Mission, MessagesFrame, Moment, Peer, Point, Relief} from "./types.js" */

/** A report for the team with an earlier epoch counts only after a silence of this length. */
const SILENCE_S = 2;

/** A peer that is silent for longer than this counts as absent, even if its process runs. */
const SILENT_S = 2;

/**
 * Reports come twice a second, and an election takes a second or two. A report that is older than this may be out of
 * date.
 */
const OLD_S = 4;

/** A body that is slower than this has no heading of its own. */
const STANDS_M_S = 0.05;

/** A leader publishes the coverage every two seconds. After this time, the robots may be elsewhere. */
const COVERS_S = 7;

/**
 * A console may hear both sides of a gap. It then keeps to the leader's report for this long, which is until the next
 * report.
 */
const LEADER_FIRST_S = 0.8;

export class Team {
  contacts = new Contacts();
  /** @type {FaultFrame[]} */
  faults = [];
  #orders = new OrderReports();
  /** @type {Map<string, Peer>} */
  #peers = new Map();
  /** @type {Set<string> | null} the peers whose processes are up; null: not reported yet */
  #up = null;
  /** @type {Map<string, number>} when each peer was last heard */
  #heard_s = new Map();
  /** @type {{body: Chain, time_s: number, sender: string} | null} */
  #chain = null;
  /** @type {Map<string, PersonNews>} */
  #persons = new Map();
  /** @type {{body: Alarms, time_s: number} | null} */
  #alarms = null;
  /** @type {Map<string, {body: Battery, time_s: number}>} */
  #batteries = new Map();
  /** @type {{body: Relief, time_s: number} | null} */
  #relief = null;
  /** @type {{body: Coverage, time_s: number} | null} */
  #coverage = null;
  /** @type {Deployment | null} */
  #deployment = null;
  #time_s = 0;
  /** @type {ReadonlyMap<string, Point>} */
  #routers;
  #isCrew;
  #isByRadio;
  #signalScale;
  #links = new LinkReports();
  #epoch_unix_s;

  /** @param {Mission} mission */
  constructor(mission) {
    this.#routers = new Map(Object.entries(mission.routers));
    this.#isCrew = Object.keys(mission.crew).length > 0;
    this.#epoch_unix_s = mission.epoch_unix_s;
    this.#isByRadio = mission.links === "radio";
    this.#signalScale = mission.signal_scale;
    for (const { name, role, start } of mission.roster) {
      const place = role === "tracked_agent" || role === "router" ? null : start;
      const unknown = { mode: null, heading_rad: null, driving: null, ground: [], battery: null };
      this.#peers.set(name, { name, role, up: false, lost: false, place, path: [], ...unknown });
      if (role === "tracked_agent") {
        this.#persons.set(name, new PersonNews(this.#isCrew ? mission.crew[name].speed_m_s : mission.agent_speed_m_s));
      }
    }
  }

  /** @param {string[]} names of the peers whose processes are up */
  setUp(names) {
    this.#up = new Set(names);
  }

  /** @param {{agent: Point, crew: {[name: string]: Point}}} truth where the persons really are */
  setTruth({ agent, crew }) {
    for (const [name, news] of this.#persons) {
      if (!this.#isCrew) news.truth = agent;
      else if (Object.hasOwn(crew, name)) news.truth = crew[name];
    }
  }

  /** @param {MessagesFrame} frame */
  take(frame) {
    if (frame.time_s < this.#time_s) {
      // The playback has jumped back.
      this.#chain = this.#relief = this.#coverage = this.#alarms = this.#deployment = null;
      this.#batteries.clear();
      this.#orders = new OrderReports();
      this.#links.latest.clear();
      for (const news of this.#persons.values()) news.forget();
    }
    this.#time_s = frame.time_s;
    const { messages, is_recap, time_s } = frame;
    for (const envelope of is_recap ? [...messages].sort((one, other) => one.sent_at_s - other.sent_at_s) : messages) {
      this.#hear(envelope, is_recap ? Math.min(time_s, envelope.sent_at_s - this.#epoch_unix_s) : time_s);
    }
  }

  /** The one state that all panels show. @returns {Moment} */
  moment() {
    return reconcile(this.#heard(), this.contacts.at(this.#time_s));
  }

  /** The latest message of each source. @returns {Moment} */
  #heard() {
    const untold_s = this.#chain && this.#time_s - this.#chain.time_s;
    const placements = this.#deployment?.placements ?? [];
    const nodes = [...(this.#deployment?.nodes ?? []), ...(this.#chain?.body.routers ?? [])];
    const chain = this.#chain && this.#time_s < this.#chain.time_s + OLD_S ? this.#chain.body : null;
    const relief = this.#relief && this.#time_s < this.#relief.time_s + OLD_S ? this.#relief.body : null;
    const peers = [...this.#peers.values()].map((peer) => {
      return { ...peer, up: this.#isUp(peer.name), battery: this.#batteryOf(peer.name, relief) };
    });
    const persons = [...this.#persons].map(([name, news]) => {
      return { name, ...news.at(this.#time_s), contact: null, outside: false };
    });
    return {
      time_s: this.#time_s,
      peers: new Map(peers.map((peer) => [peer.name, peer])),
      relays: new Set(placements.filter((placement) => !placement.spare).map((placement) => placement.robot)),
      routers: new Map([
        ...this.#routers,
        ...nodes.flatMap(({ name, position }) => (position ? [/** @type {const} */ ([name, position])] : [])),
      ]),
      routerErrors_m: new Map(nodes.flatMap(({ name, error_m }) => (error_m ? [[name, error_m]] : []))),
      contact: null,
      chain,
      orders: this.#orders.at(this.#time_s),
      untold_s,
      persons,
      isCrew: this.#isCrew,
      alarms: this.#alarms?.body.alarms.filter(({ cause }) => cause !== "mayday") ?? [], // mayday.js shows those
      over: this.#alarms?.body.over ?? [],
      relief,
      coverage: this.#coverage && this.#time_s < this.#coverage.time_s + COVERS_S ? this.#coverage.body : null,
      signals: this.#links.at(this.#time_s, this.#signalScale),
      signalScale: this.#signalScale,
      isByRadio: this.#isByRadio,
    };
  }

  /**
   * A robot's own report of its charge takes precedence. For a robot out of the console's reach, only the leader's
   * report is known.
   * @param {string} name
   * @param {Relief | null} relief
   * @returns {Peer["battery"]}
   */
  #batteryOf(name, relief) {
    const [own, led] = [this.#batteries.get(name), relief?.robots.find(({ robot }) => robot === name)];
    const known = own && (!led || this.#time_s < own.time_s + OLD_S) ? own.body : led;
    if (!known) return null;
    const duty = led?.duty ?? (own?.body.charging ? "charging" : null);
    return { charge: known.charge, endurance_s: known.endurance_s, duty };
  }

  /** @param {Envelope} envelope @param {number} time_s the time from which the message counts */
  #hear({ sender, body }, time_s) {
    const peer = this.#peers.get(sender);
    if (peer && body.kind === "links") this.#links.latest.set(sender, { body, time_s });
    if (!peer || peer.role === "router") return; // all else about routers comes from the report of the chain
    this.#heard_s.set(sender, time_s);
    if (body.kind === "state" || body.kind === "intent") {
      const [x, y] = body.velocity;
      const driven = Math.hypot(x, y) > STANDS_M_S ? Math.atan2(y, x) : peer.heading_rad;
      const said = body.kind === "state" ? body.heading_rad : null;
      const lost = body.kind === "state" && body.lost;
      const { position: place, mode, path } = body;
      const steering = body.kind === "state" ? { driving: body.driving ?? null, ground: body.ground?.holds ?? [] } : {};
      this.#peers.set(sender, { ...peer, ...steering, lost, mode, place, path, heading_rad: said ?? driven });
    } else if (body.kind === "heartbeat") {
      this.#peers.set(sender, { ...peer, mode: body.mode });
    } else if (body.kind === "deployment") {
      if (!this.#deployment || isLater(body, this.#deployment)) this.#deployment = body;
    } else if (body.kind === "chain") {
      if (this.#speaks(body, this.#chain)) this.#hearChain(sender, body, time_s);
    } else if (body.kind === "estimate") {
      const news = this.#persons.get(body.agent);
      const counts = news && this.#speaks(body, news.estimate) && !this.#isSecondVoice(sender, body);
      if (counts) news.estimate = { body, time_s };
    } else if (body.kind === "advice") {
      this.#persons.get(body.agent)?.advice.set(sender === body.agent, { body, time_s });
    } else if (body.kind === "order_reply") {
      this.#orders.hearReply(body);
    } else if (body.kind === "ledger") {
      this.#orders.hearRobot(sender, body.orders, time_s);
    } else if (body.kind === "battery") {
      this.#batteries.set(sender, { body, time_s });
    } else if (body.kind === "relief") {
      if (this.#speaks(body, this.#relief)) this.#relief = { body, time_s };
    } else if (body.kind === "coverage") {
      if (body.epoch && this.#speaks(body, this.#coverage)) this.#coverage = { body, time_s };
    } else if (body.kind === "alarm") {
      const counts = this.#speaks(body, this.#alarms) && !this.#isSecondVoice(sender, body);
      if (counts) this.#alarms = { body, time_s };
    }
  }

  /**
   * A report from a second sender never replaces the leader. Its news of a break counts if the leader may be beyond the
   * gap.
   * @param {string} sender
   * @param {Chain} body
   * @param {number} time_s
   */
  #hearChain(sender, body, time_s) {
    const last = this.#chain;
    if (!last || !this.#isSecondVoice(sender, body)) {
      this.#chain = { body, time_s, sender };
      this.#orders.hearChain(body, time_s);
    } else if (last.body.holds && !body.holds && this.#peers.get(last.sender)?.role !== "base_station") {
      this.#chain = { ...last, body: { ...body, leader: last.body.leader, acting: null } };
    }
  }

  /** @param {string} name */
  #isUp(name) {
    const silent_s = this.#time_s - (this.#heard_s.get(name) ?? -Infinity);
    return silent_s < SILENT_S && (this.#up?.has(name) ?? true);
  }

  /**
   * Whether a report comes from the side of a gap without the leader, while the console hears the leader too.
   * @param {string} sender
   * @param {{epoch: number}} body
   */
  #isSecondVoice(sender, { epoch }) {
    const last = this.#chain;
    if (!last?.body.leader || last.sender === sender || epoch > last.body.epoch) return false;
    return this.#time_s < last.time_s + LEADER_FIRST_S;
  }

  /**
   * Whether a report counts, given the previous report.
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

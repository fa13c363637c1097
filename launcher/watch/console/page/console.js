/** Puts together the parts of the console: all that the operator sees and can do. */

import { showAttention } from "./attention.js";
import { describeBasis } from "./basis.js";
import {
  choicesAt,
  choicesFor,
  choicesForArea,
  choicesForPerson,
  choicesToLocate,
  ending,
  goingOn,
  HOLD_ALL,
  locating,
  restarting,
  sending,
} from "./choices.js";
import { askFirst } from "./confirmation.js";
import { showBadges, showPersons } from "./crew.js";
import { Feed } from "./feed.js";
import { History } from "./history.js";
import { listen } from "./keys.js";
import { showCapacity, showLinks } from "./links.js";
import { part, setText } from "./lists.js";
import { Chart } from "./map/chart.js";
import { placeOf } from "./map/scene.js";
import { MaydayBanner } from "./mayday.js";
import { Menu } from "./menu.js";
import { noun, setNaming, theAgent } from "./naming.js";
import { Notes } from "./notes.js";
import { isGone } from "./one_state.js";
import { showFacts, showPeers } from "./panel.js";
import { setPlaying, showPlayer } from "./player.js";
import { Questions } from "./questions.js";
import { Revisions } from "./revisions.js";
import { showRoute } from "./route.js";
import { showSignals } from "./signal_curves.js";
import { Stack } from "./stack.js";
import { describeHold, findTeamOrder, instructionsOf, OrderedAreas, showOrders } from "./standing_orders.js";
import { StoreyChoice } from "./storey_choice.js";
import { Strip } from "./strip.js";
import { Talk } from "./talk/talk.js";
import { Team } from "./team.js";
import { judge, judgePast, judgeUnheard } from "./verdict.js";
import { hasTrail } from "./whereabouts.js";
import { called, clock, lasting } from "./words.js";

/** @import {Choice} from "./choices.js" */
/** @import {Askable, FloorMap, Frame, Mission, MissionFrame, Moment, Peer, Playing, Point, Source, TextLine} from "./types.js" */

/** Time between two updates of the texts and lists. The map is updated more often. */
const WORDS_MS = 250;

/** The page shows a notice if a running team is silent for longer than this. */
const SILENT_MS = 3000;

/** Delay with which the base station's probes show that contact is back. */
const PROBED_S = 3;

const PERSON_TRAIL_S = 45;
const ROBOT_TRAIL_S = 12;
const STRIP_S = 300;

/** @param {TextLine} line */
const sender = (line) => line.agents[0] ?? called(line.sender, "the");

export class OperatorConsole {
  feed = new Feed(
    (frame) => this.take(frame),
    (connected) => this.setConnected(connected),
    (packet) => this.talk.speaker.play(packet),
  );
  talk = new Talk(this.feed, {
    near: "the base station",
    get far() {
      return `${theAgent()}’s device`;
    },
    unlinked: "this console has no direct link to the base station",
    sender,
  });
  mayday = new MaydayBanner(this.talk, sender, this);
  menu = new Menu(part("menu"), (choice) => this.choose(choice));
  chart = new Chart(
    part("map"),
    (place, peer, at) => this.tap(place, peer, at),
    (box) => this.offerArea(box),
  );
  stack = new Stack(part("storeys"), (storey) => this.chooseStorey(storey));
  notes = new Notes(part("notes"));
  storeys = new StoreyChoice();
  revisions = new Revisions();
  /** @type {import("./types.js").Reach | null} the team's reach, which is known only for the present */
  reach = null;
  ordered = new OrderedAreas();
  questions = new Questions(
    part("asking"),
    (choice) => this.choose(choice),
    (box) => this.pointOut(box),
  );
  strip = new Strip(/** @type {HTMLCanvasElement} */ (part("strip")), (time_s) => this.lookAt(time_s));
  history = new History();
  /** @type {Team | null} */
  team = null;
  /** @type {Mission | null} */
  mission = null;
  /** @type {Source} */
  source = "live";
  /** @type {Askable[]} */
  may = [];
  /** @type {Playing | null} */
  playing = null;
  /** @type {Moment | null} the latest one */
  latest = null;
  /** @type {Moment | null} the earlier moment that the operator looks at */
  past = null;
  /** @type {string | null} robot or person whose goal the operator points at next */
  sends = null;
  /** @type {string | null} person at whose position the operator points next */
  locates = null;
  connected = false;
  ended = "";
  simulatorStands = false;
  heard_ms = 0;

  begin() {
    this.feed.connect();
    setInterval(() => this.write(), WORDS_MS);
    // "toggle" comes some time after the menu has closed, and would remove a cursor that was set meanwhile.
    part("menu").addEventListener("beforetoggle", (event) => {
      if (/** @type {ToggleEvent} */ (event).newState === "closed") this.setTarget(null);
    });
    part("menu").addEventListener("toggle", (event) => {
      if (/** @type {ToggleEvent} */ (event).newState === "closed") this.unmark();
    });
    part("confirmation").addEventListener("close", () => this.unmark());
    part("now").onclick = () => this.backToNow();
    part("hold").onclick = () => this.choose(HOLD_ALL);
    part("go-on").onclick = () => this.choose(goingOn(this.latest));
    const to = /** @type {HTMLSelectElement} */ (part("to"));
    to.onchange = () => this.talk.address(to.value || null);
    listen(this);
    showPlayer(this);
  }

  /** What the map shows. */
  get shown() {
    return this.past ?? this.latest;
  }

  /** @param {boolean} connected */
  setConnected(connected) {
    this.connected = connected;
    if (!connected) this.talk.leave();
    this.write();
  }

  /** @param {Frame} frame */
  take(frame) {
    if (frame.kind === "mission") return this.start(frame);
    if (frame.kind === "texts" || frame.kind === "capacity") {
      this.talk.take(frame);
      return this.write(); // the timers of a hidden page are slow, and a mayday must not wait for them
    }
    if (frame.kind === "map") return this.setMap(frame.map);
    if (frame.kind === "plan") return this.chart.addPlan(frame);
    if (frame.kind === "revision") return this.revisions.add(frame);
    if (frame.kind === "reach") {
      this.reach = frame;
      return this.showReach();
    }
    if (frame.kind === "calls") this.mayday.whereCalled = frame.where;
    if (frame.kind === "playing") {
      this.playing = frame;
      setPlaying(frame);
    }
    if (frame.kind === "simulator") [this.simulatorStands, this.heard_ms] = [frame.stands, performance.now()];
    if (frame.kind === "ended") this.setEnded(frame.text);
    if (!this.team) return;
    if (frame.kind === "contact") this.team.contacts.changes.push(frame);
    if (frame.kind === "fault") this.team.faults.push(frame);
    if (frame.kind === "peers") this.team.setUp(frame.up);
    if (frame.kind === "truth") this.team.setTruth(frame);
    if (frame.kind === "past") {
      const [first, second] = frame.frames;
      if (second) this.history.step_s = Math.ceil(second.time_s - first.time_s);
      for (const earlier of frame.frames) {
        this.team.take(earlier);
        this.history.add(this.team.moment());
      }
    }
    if (frame.kind === "messages") {
      this.team.take(frame);
      this.latest = this.team.moment();
      this.history.add(this.latest);
      this.heard_ms = performance.now();
      this.setEnded("");
      if (!this.past) this.show(this.latest, false);
    }
  }

  /** @param {string} why the mission is over; empty: it goes on */
  setEnded(why) {
    this.ended = why;
    this.talk.isOver = Boolean(why) && this.source === "live";
  }

  /** @param {FloorMap} map */
  setMap(map) {
    this.chart.setMap(map);
    this.stack.setMap(map, this.chart.building);
    document.body.classList.toggle("building", this.chart.building.hasStoreys);
  }

  /** @param {MissionFrame} frame the first frame of a connection */
  start({ mission, source, orders }) {
    const before = this.mission;
    setNaming(mission.naming);
    // All simulations start at the same time, so the start time identifies only a live run.
    const run = source === "live" ? `${mission.team}/${mission.epoch_unix_s}` : null;
    if (before?.team !== mission.team || before.epoch_unix_s !== mission.epoch_unix_s) {
      this.history = new History();
      this.questions.begin(run);
      this.storeys.resume();
      this.latest = null;
    }
    this.talk.join(run);
    const hasRobots = mission.roster.some(({ role }) => role === "robot");
    const may = orders.filter((kind) => hasRobots || kind !== "order");
    if (orders.includes("order")) may.push("locate");
    [this.mission, this.source, this.may, this.playing] = [mission, source, may, null];
    [this.team, this.past, this.ended] = [new Team(mission), null, ""];
    [this.revisions, this.reach, this.simulatorStands] = [new Revisions(), null, false];
    this.chart.underlays.clear();
    this.chart.radii_m = new Map(Object.entries(mission.radii_m));
    this.chart.footprints = new Map(Object.entries(mission.footprints ?? {}));
    this.chart.setZones(mission.zones);
    this.startCrew(mission.crew);
    this.heard_ms = performance.now();
    part("player").hidden = true;
    part("team-tools").hidden = !this.may.includes("order");
    part("linked").hidden = !hasRobots;
  }

  /** Show the parts of the page that only a crew has, or hide them. @param {Mission["crew"]} crew */
  startCrew(crew) {
    const names = Object.keys(crew);
    this.talk.isCrew = document.body.classList.toggle("crew", names.length > 0);
    const reached = names.filter((name) => crew[name].has_peer);
    const to = /** @type {HTMLSelectElement} */ (part("to"));
    to.replaceChildren(new Option(`all ${noun()}s`, ""), ...reached.map((name) => new Option(name)));
    if (this.talk.to && !reached.includes(this.talk.to)) this.talk.address(null);
    to.value = this.talk.to ?? "";
    this.strip.setPersons(names);
  }

  /** @param {Moment} moment @param {boolean} still */
  show(moment, still) {
    const [{ time_s }, { hasStoreys }] = [moment, this.chart.building];
    const trails = [...moment.peers.values()].map(({ name, role }) => {
      const own = role === "tracked_agent";
      const place = (/** @type {Moment} */ then) =>
        then.persons.some((one) => one.name === name && !hasTrail(one)) ? null : placeOf(then, name);
      return {
        name,
        points: this.history.trail(place, time_s - (own ? PERSON_TRAIL_S : ROBOT_TRAIL_S), time_s, hasStoreys),
      };
    });
    this.chart.setAreas(this.ordered.add(this.revisions.at(time_s), moment));
    this.showReach();
    this.chart.show(moment, trails, still);
    this.followStorey();
  }

  showReach() {
    this.chart.setReach(this.past ? null : this.reach);
  }

  /**
   * Go to the storey of whoever is kept in the centre. Failing that, follow the selected person, a caller, or the first
   * person.
   * The map stays on its storey while the operator is about to give an order on it.
   */
  followStorey() {
    const { chart, shown } = this;
    const isOrdering = chart.marking || chart.target || this.sends || this.locates || this.menu.isOpen;
    if (!shown || !chart.building.hasStoreys || isOrdering) return;
    const inside = shown.persons.filter(({ outside }) => !outside).map(({ name }) => name);
    const person = [chart.selected, ...this.mayday.callers, ...inside].find((name) => name && inside.includes(name));
    const name = (chart.following && chart.selected) || person;
    const storey = name ? this.storeys.next(chart.building, shown, name, chart.shown.storey) : chart.shown.storey;
    if (storey !== chart.shown.storey) chart.setStorey(storey);
  }

  /** Show a storey, and stay there. @param {number} storey */
  chooseStorey(storey) {
    this.storeys.follows = false;
    this.chart.setStorey(storey);
    this.write();
  }

  toggleWithPerson() {
    if (this.storeys.follows) return this.chooseStorey(this.chart.shown.storey);
    this.storeys.resume();
    this.write();
  }

  /** Bring words and lists up to date. */
  write() {
    const { latest, shown, past, playing, source } = this;
    const now = this.verdict();
    const { standing, title, detail, remedy = "" } = past ? judgePast(past, now) : now;
    const headline = this.mayday.show() ? "MAYDAY" : now.title;
    document.title = `${headline} · ${this.mission?.team ?? "Sightline"}`; // visible while another page is in front
    if (document.hidden) return;
    this.writeTalk();
    this.notes.show(latest);
    document.body.dataset.standing = standing;
    part("title").textContent = title;
    part("detail").textContent = detail;
    const hold = past || !this.isHeard ? "" : describeHold(latest);
    part("on-hold").hidden = !hold;
    setText(part("on-hold"), hold);
    part("remedy").textContent = remedy;
    const known = past || this.isHeard ? shown : null;
    document.body.classList.toggle("outdated", !known);
    showRoute(part("route"), known);
    showBadges(part("badges"), known);
    part("clock").textContent = shown ? clock(shown.time_s) : "";
    const kind = { live: "Live", simulation: "Simulation", recording: "Recording" }[source];
    const phase = past ? "earlier" : this.ended ? "ended" : playing?.paused ? "paused" : "";
    part("source").textContent = phase ? `${kind}, ${phase}` : kind;
    part("now").hidden = !past;
    part("follow").ariaPressed = String(this.chart.following);
    this.followStorey();
    const { building, storey } = this.chart.shown;
    this.stack.show(building, storey, shown, this.chart.colours);
    part("with-person").ariaPressed = String(this.storeys.follows);
    part("plan").hidden = !this.chart.underlays.has(storey);
    part("plan").ariaPressed = String(this.chart.showsPlan);
    part("area").ariaPressed = String(this.chart.marking);
    this.offerLocating();
    this.hint(this.hintText());
    setText(part("basis"), describeBasis(source, this.mission, shown, this.chart.showsTruth));
    if (!latest || !shown || !this.team) return;
    const isFree = !findTeamOrder(latest, "hold") && !findTeamOrder(latest, "meet");
    /** @type {HTMLButtonElement} */ (part("go-on")).disabled = isFree && Boolean(latest.chain); // else it is unknown
    const [{ rooms }, calling] = [this.chart, past ? [] : this.mayday.persons];
    showFacts(part("facts"), shown, this.ledFor(shown), calling);
    showSignals(part("signals"), shown, this.history);
    showAttention(part("alarms"), shown, past ? judge(past) : now, this.mayday.calls);
    this.offerRestart();
    this.questions.show(this.may.includes("order") ? this.revisions.at(latest.time_s) : [], rooms);
    showLinks(part("links"), shown);
    const mayOrder = this.source !== "recording" && !this.ended;
    showOrders(part("standing"), shown, rooms, mayOrder ? (listed) => this.choose(ending(listed)) : null);
    const pick = (/** @type {Peer} */ peer, /** @type {HTMLElement} */ button) => {
      const box = button.getBoundingClientRect();
      this.tap(null, peer, [box.left, box.bottom - 10]);
    };
    showPersons(part("persons"), shown, calling, this.chart.selected, pick);
    showPeers(part("peers"), shown, rooms, this.mission?.hold_ups ?? {}, this.chart.selected, pick);
    const span = playing
      ? { from_s: 0, to_s: playing.duration_s }
      : { from_s: Math.max(this.history.span?.from_s ?? 0, latest.time_s - STRIP_S), to_s: latest.time_s };
    this.strip.draw(this.history, this.team, span, shown.time_s, this.chart.colours);
  }

  /** No robot can replace the base station, so a button above the alarms restarts it while it is silent. */
  offerRestart() {
    const peers = this.may.includes("fault") && !this.past && this.isHeard ? this.latest?.peers : null;
    const base = [...(peers?.values() ?? [])].find((peer) => peer.role === "base_station" && isGone(peer));
    part("restart").hidden = !base;
    if (!base) return;
    const choice = restarting(base.name);
    setText(part("restart"), choice.label);
    part("restart").onclick = () => this.choose(choice);
  }

  /** While a person's track is lost, a button lets the next click on the map say where they are. */
  offerLocating() {
    const persons = this.may.includes("locate") && !this.past && this.isHeard ? (this.latest?.persons ?? []) : [];
    const lost = persons.filter(({ track, outside }) => track?.is_lost && !outside).map(({ name }) => name);
    const name = this.locates ?? lost.find((one) => one === this.chart.selected) ?? lost[0];
    part("lost-tools").hidden = !name;
    if (!name) return;
    const label = `Say where ${called(name, "the")} is`;
    setText(part("locate"), label);
    part("locate").ariaPressed = String(this.locates !== null);
    part("locate").onclick = () => {
      const locates = this.locates ? undefined : name;
      this.setMarking(false);
      this.choose({ key: "", label, locates });
    };
  }

  /** Simulations and recordings show their messages, but the operator cannot answer. */
  writeTalk() {
    const { talk } = this;
    part("talk").hidden = !talk.chain && !talk.lines.length;
    part("answering").hidden = !talk.chain;
    const persons = this.isHeard ? (this.latest?.persons ?? []) : [];
    const regained = persons.filter(({ contact }) => contact?.holds && contact.since_s < PROBED_S);
    talk.regained = new Set(regained.map(({ name }) => name));
    talk.pinned = this.mayday.lines;
    talk.show();
    showCapacity(talk, this.isHeard && !this.past ? this.latest : null);
  }

  /** Whether the latest moment is the present, as far as the page can tell. */
  get isHeard() {
    const isSilent = this.ended || performance.now() - this.heard_ms > SILENT_MS;
    return this.connected && !(this.source === "live" && isSilent);
  }

  verdict() {
    const { latest, source, ended } = this;
    const silent_ms = performance.now() - this.heard_ms;
    if (source === "live" && ended) return judgeUnheard(latest, "The mission is over", ended);
    if (!this.connected) return judgeUnheard(latest, "No connection", "The console cannot be reached; trying again.");
    if (this.simulatorStands) return judgeUnheard(latest, "The simulator stands still", "The team waits for it.");
    if (source === "live" && latest && silent_ms > SILENT_MS) {
      return judgeUnheard(latest, "No data from the team", `No message for ${lasting(silent_ms / 1000)}.`);
    }
    return judge(latest);
  }

  hintText() {
    const { chart, sends, past, shown } = this;
    if (chart.marking) return chart.box ? "Click on the opposite corner" : "Drag over the area to close or open";
    if (this.locates) return `Click where ${called(this.locates, "the")} is now, or press T`;
    if (sends) return `Click on the goal for ${sends}, or press T`;
    return shown && (past || !this.isHeard) ? `The map and the lists as they were at ${clock(shown.time_s)}` : "";
  }

  /** @param {string} text */
  hint(text) {
    part("hint").hidden = !text;
    if (part("hint").textContent !== text) part("hint").textContent = text;
  }

  /** How long the leader, or the acting leader, had been in office at a moment. @param {Moment} moment */
  ledFor({ time_s, chain }) {
    let since_s = Math.floor(time_s);
    const isSame = (/** @type {Moment | null} */ then) =>
      then?.chain?.leader === chain?.leader && then?.chain?.acting === chain?.acting;
    while (since_s > 0 && isSame(this.history.at(since_s - 1))) since_s--;
    return time_s - since_s;
  }

  /**
   * Somebody points at a place or a peer.
   * @param {Point | null} place
   * @param {Peer | null} peer
   * @param {Point} at pixels of the window
   * @param {boolean} isTyped whether a plain key has pointed. It may be meant for a message, so it only opens a menu.
   */
  tap(place, peer, at, isTyped = false) {
    if (this.chart.marking && place) return this.markCorner(place);
    const begun = place && this.completeOrder(place);
    if (begun) return isTyped ? this.menu.open(this.chart.rooms.at(place) || "Here", [begun], at) : this.choose(begun);
    if (peer) this.select(peer.name);
    if (this.past || !this.shown) return;
    const choices = this.choices(this.shown, place, peer);
    if (!choices.length) return;
    if (!peer) this.setTarget(place);
    this.menu.open(peer ? peer.name : (place && this.chart.rooms.at(place)) || "Here", choices, at);
  }

  /** The order that has waited for a position, if there is one. @param {Point} place */
  completeOrder(place) {
    const there = this.chart.rooms.describe(place);
    if (this.locates && this.latest) return locating(this.locates, this.latest.isCrew, place, there);
    const sent = this.latest?.peers.get(this.sends ?? "");
    return sent ? sending(sent, place, there) : null;
  }

  /**
   * The orders that can be given for a peer or, without a peer, at a position.
   * @param {Moment} moment
   * @param {Point | null} place
   * @param {Peer | null} peer
   */
  choices(moment, place, peer) {
    const { peers, persons, isCrew } = moment;
    const standing = instructionsOf(moment);
    const crew = this.mission?.crew ?? {};
    if (peer?.role === "tracked_agent") {
      if (!isCrew) return []; // orders for a person only concern their role in a crew
      return choicesForPerson(peer, crew[peer.name], standing, this.may, Boolean(this.talk.chain));
    }
    if (peer || !place) return peer ? choicesFor(peer, standing, this.may) : [];
    const walkers = isCrew ? persons.filter(({ name, outside }) => crew[name].simulated && !outside) : null;
    const chosen = peers.get(this.chart.selected ?? "") ?? null;
    const there = this.chart.rooms.describe(place);
    return [
      ...choicesAt(place, there, chosen, this.may, walkers?.map(({ name }) => name) ?? null),
      ...(this.may.includes("locate") ? choicesToLocate(moment, this.chart.selected, place, there) : []),
    ];
  }

  /** Switch the marking of an area on or off. Orders always refer to the present map. @param {boolean} on */
  setMarking(on) {
    this.chart.marking = on && this.may.includes("order");
    [this.chart.box, this.sends, this.locates] = [null, null, null];
    if (this.chart.marking && this.past) this.backToNow();
    this.chart.touch();
    this.write();
  }

  /** An area can also be marked with two clicks, or with the keyboard's cursor. @param {Point} place */
  markCorner(place) {
    if (this.chart.box) return this.offerArea([this.chart.box[0], place]);
    this.chart.box = [place, place];
    this.chart.touch();
    this.write();
  }

  /** @param {[Point, Point]} box opposite corners of the marked area */
  offerArea(box) {
    this.setMarking(false);
    if (this.past) return;
    this.chart.box = box;
    const { title, choices } = choicesForArea(box, this.chart.building.describeLayer(box[0]));
    this.menu.open(title, choices, this.chart.toWindow(box[1]));
  }

  /**
   * Draw a frame on the map around the place that a question is about. With null, remove the frame.
   * @param {[Point, Point] | null} box
   */
  pointOut(box) {
    if (this.chart.marking || part("confirmation").matches("[open]")) return;
    this.chart.box = box;
    this.chart.touch();
  }

  /** Remove a menu's area from the map. The area stays while the operator is asked about it. */
  unmark() {
    if (!this.chart.marking && !part("confirmation").matches("[open]")) this.chart.box = null;
    this.chart.touch();
  }

  /** @param {Choice} choice */
  choose(choice) {
    if (!choice.question || this.source !== "live") return this.carryOut(choice);
    askFirst(/** @type {HTMLDialogElement} */ (part("confirmation")), choice.question, () => this.carryOut(choice));
  }

  /** @param {Choice} choice */
  carryOut({ label, wish, sends, addresses, locates }) {
    if (addresses) {
      /** @type {HTMLSelectElement} */ (part("to")).value = addresses;
      this.talk.address(addresses);
      part("text").focus();
    }
    [this.sends, this.locates] = [sends ?? null, locates ?? null];
    if (wish) this.notes.add(label, (waits) => this.feed.ask(wish, waits));
    this.write();
  }

  /** @param {string | null} peer */
  select(peer) {
    this.chart.selected = peer;
    this.chart.touch();
    this.write();
  }

  /** @param {Point | null} place */
  setTarget(place) {
    this.chart.target = place;
    if (place && this.chart.marking && this.chart.box) this.chart.box[1] = place;
    this.chart.touch();
  }

  /** Show the map as it was at a time. Simulations and recordings continue from that time. @param {number} time_s */
  lookAt(time_s) {
    if (this.playing) {
      this.feed.play({ at_s: Math.min(this.playing.duration_s, Math.max(0, time_s)) });
      return;
    }
    const moment = this.history.at(time_s);
    if (!moment || !this.latest || time_s >= Math.floor(this.latest.time_s)) return this.backToNow();
    this.past = moment;
    this.show(moment, true);
    this.write();
  }

  backToNow() {
    this.past = null;
    if (this.latest) this.show(this.latest, true);
    this.write();
  }
}

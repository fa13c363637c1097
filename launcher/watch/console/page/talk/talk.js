/** Messages and push-to-talk, the same at both ends of the chain. The page has the elements that are named here. */

import { fill, keep, part, setText } from "../lists.js";
import { clock, listed, sentence } from "../words.js";
import { whileHeld } from "./held.js";
import { Microphone } from "./microphone.js";
import { Outbox } from "./outbox.js";
import { Scroll } from "./scroll.js";
import { isMuted, signal } from "./sound.js";
import { Speaker } from "./speaker.js";

/** @import {Feed} from "../feed.js" */
/** @import {CapacityFrame, Frame, Sending, TextLine, TextState} from "../types.js" */
/** @import {Unsent} from "./outbox.js" */
/** @import {Tune} from "./sound.js" */

/**
 * @typedef {object} Ends a page's names for the two ends of the chain
 * @property {string} near
 * @property {string} far
 * @property {string} unlinked says that the near end does not answer the page's server
 * @property {(line: TextLine) => string} sender
 */

/** @type {Tune} */
const ARRIVED = [
  [1320, 0.09],
  [1760, 0.14],
];

/** Whether a text of this end has yet to reach the other end. @param {TextLine} line */
export function isOnItsWay({ state }) {
  return state === "sending" || state === "waiting";
}

/** The texts among some entries of the outbox. @param {[string, Unsent][]} entries @returns {TextLine[]} */
function asLines(entries) {
  return entries.flatMap(([id, { sending, refusal }]) => {
    if (sending.kind !== "write") return [];
    const { channel, text, agent } = sending;
    const state = refusal ? "refused" : "sending";
    const unknown = { sender: "", at_s: null, acknowledgement: null, ending: null, waits_for: [] };
    return [{ id, channel, text, state, reason: refusal, agents: agent ? [agent] : [], ...unknown }];
  });
}

export class Talk {
  /** @type {CapacityFrame | null} null: the server has offered no talk */
  chain = null;
  speaker = new Speaker();
  /** Whether the lines include all texts that the near end keeps. */
  isWhole = false;
  /** Whether the other end is a crew. */
  isCrew = false;
  /** @type {string | null} the person of a crew whom texts and voice are for; null: all */
  to = null;
  /** @type {Set<string>} the persons whose contact has just come back, which the probes do not show yet */
  regained = new Set();
  /** @type {string[] | null} ids of the lines that stand above the others, and never scroll; null: the page has none */
  pinned = null;
  /** @type {TextLine[]} this end's texts that were still on their way when the last mission ended */
  leftOver = [];
  /** @type {TextLine[] | null} null: the server has sent no lines yet */
  #told = null;
  /** Whether the server has said that the mission is over. Nothing is delivered then. */
  isOver = false;
  #outbox = new Outbox();
  /** @type {string | null} identifies the mission that the texts belong to; null: none is known */
  #mission = null;
  /** Whether the server has named its mission since the connection was opened. Nothing is sent before that. */
  #hasJoined = false;
  #scroll = new Scroll(part("lines"));
  #feed;
  #ends;
  microphone;

  /** @param {Feed} feed @param {Ends} ends */
  constructor(feed, ends) {
    this.#feed = feed;
    this.#ends = ends;
    this.microphone = new Microphone((packet) => feed.speak(packet));
    whileHeld(
      part("speak"),
      () => this.microphone.press().then(() => this.show()),
      () => this.microphone.release(),
    );
    part("compose").onsubmit = (event) => {
      event.preventDefault();
      const field = /** @type {HTMLInputElement} */ (part("text"));
      if (field.value.trim()) this.write("text", field.value.trim().replace(/\p{Surrogate}/gu, "\ufffd"));
      field.value = "";
      field.focus();
    };
  }

  /** The server's texts, followed by the texts that the server does not have. @returns {TextLine[]} */
  get lines() {
    const own = this.#outbox.entries.filter(([, { mission }]) => mission === this.#mission);
    const unsent = own.flatMap(([, { sending, refusal }]) => (refusal ? [] : [sending]));
    const lines = (this.#told ?? []).map((line) => {
      for (const one of unsent) {
        if (one.kind !== "acknowledge" || one.at_s !== line.at_s || one.agent !== (line.agents[0] ?? null)) continue;
        const answer = one.ends ? "ending" : "acknowledgement";
        line = { ...line, [answer]: line[answer] ?? "sending" };
      }
      return line;
    });
    return [...lines, ...asLines(own.filter(([token]) => !lines.some(({ id }) => id === token)))];
  }

  /** What the chain carries to the chosen person, or to all persons in reach; null if the near end is silent. */
  get capacity() {
    if (!this.#feed.isOpen || !this.chain || this.isOver) return null;
    return this.to ? (this.chain.crew[this.to] ?? null) : this.chain.capacity;
  }

  /** Why nothing reaches the other end at present; empty if messages get through. */
  get obstacle() {
    const { capacity, to, isCrew } = this;
    if (!capacity) return this.#ends.unlinked;
    if (capacity.route.length || (to ? this.regained.has(to) : this.regained.size)) return "";
    return isCrew && !to ? "no device answers" : `${to ? `the device of ${to}` : this.#ends.far} does not answer`;
  }

  /** Choose the person who gets texts and voice. @param {string | null} person of a crew; null: all */
  address(person) {
    this.to = person;
    this.#feed.speakTo(person);
    this.show();
  }

  /** @param {Frame} frame */
  take(frame) {
    if (frame.kind === "capacity") this.chain = frame;
    if (frame.kind !== "texts") return;
    const before = this.isWhole && this.#told && new Set(this.#told.map(({ id }) => id));
    [this.#told, this.isWhole] = [frame.lines, frame.is_whole];
    // A server that ends forgets the texts that its peer has not taken. The page then gives them to the next server.
    for (const { id, state } of frame.lines) if (state !== "sending") this.#outbox.remove(id);
    if (before && frame.lines.some(({ id, state }) => state === "received" && !before.has(id))) signal(ARRIVED);
    this.show();
  }

  /**
   * The server has named its mission. Send what has waited for it, and give up what was meant for another mission.
   * @param {string | null} mission null: a simulation or a recording, which takes no texts
   */
  join(mission) {
    const stale = this.#outbox.entries.filter(([, unsent]) => unsent.mission && unsent.mission !== mission);
    if (!mission || stale.length || (this.#mission && mission !== this.#mission)) {
      const lost = [...(this.#mission === mission ? [] : this.lines), ...asLines(stale)].filter(isOnItsWay);
      this.leftOver = [...new Map(lost.map((line) => [line.id, line])).values()];
      for (const [token] of mission ? stale : this.#outbox.entries) this.#outbox.remove(token);
      this.#told = null;
      this.chain = null;
      this.isWhole = false;
    }
    this.#mission = mission;
    this.isOver = false;
    if (this.#hasJoined) return;

    this.#hasJoined = true;
    if (this.to) this.#feed.speakTo(this.to);
    for (const [token, unsent] of this.#outbox.entries) {
      this.#outbox.put(token, { ...unsent, mission });
      if (!unsent.refusal) this.#offer(token, { ...unsent, mission });
    }
  }

  /** The connection has broken. The next server at this address may belong to another mission. */
  leave() {
    this.#hasJoined = false;
  }

  /** @param {"text" | "mayday"} channel @param {string} text */
  write(channel, text, written_ms = Date.now()) {
    this.send({ kind: "write", channel, text, agent: this.to }, written_ms);
  }

  /** Send something now, or as soon as there is a connection. @param {Sending} sending */
  send(sending, written_ms = Date.now()) {
    const token = crypto.getRandomValues(new Uint32Array(3)).join("-");
    const unsent = { sending, written_ms, refusal: "", mission: this.#mission };
    this.#outbox.put(token, unsent);
    if (this.#hasJoined) this.#offer(token, unsent);
    this.show();
  }

  /** Whether a text was still on its way when its mission ended. @param {TextLine} line */
  isLost(line) {
    return this.leftOver.includes(line) || (this.isOver && isOnItsWay(line));
  }

  /** Bring the elements up to date. */
  show() {
    const { lines, pinned } = this;
    if (pinned)
      this.#list(
        part("pinned"),
        lines.filter(({ id }) => pinned.includes(id)),
      );
    this.#list(part("lines"), [...this.leftOver, ...lines.filter(({ id }) => !pinned?.includes(id))]);
    const [speaks, hears] = [this.microphone.isSending, this.speaker.isHearing];
    const unheard = this.obstacle && (speaks || part("speak").matches(".held"));
    part("speak").dataset.state = unheard ? "unheard" : speaks ? "speaking" : hears ? "hearing" : "";
    const heard = this.chain?.speaker ? `${this.chain.speaker} speaks` : "Receiving voice";
    const idle = this.isCrew ? `Hold to talk to ${this.to ?? "all"}` : "Hold to talk";
    setText(part("speak"), unheard ? "Nobody hears you" : speaks ? "Speak now" : hears ? heard : idle);
    const fault = this.speaker.fault || this.chain?.voice_refusal;
    const silent = Object.entries(this.to ? {} : (this.chain?.crew ?? {})).filter(
      ([name, { route }]) => !route.length && !this.regained.has(name),
    );
    const gap = this.obstacle || (silent.length ? `no answer from ${listed(silent.map(([name]) => name))}` : "");
    const waits = gap && `${sentence(gap)} Messages wait; voice is lost.`;
    const blocked = this.isOver ? "The mission is over. Nothing is delivered any more." : waits;
    setText(part("talk-fault"), this.microphone.fault || blocked || (fault ? sentence(fault) : ""));
    part("muted").hidden = !this.chain || !isMuted();
    this.#scroll.follow();
  }

  /** @param {HTMLElement} list @param {TextLine[]} lines */
  #list(list, lines) {
    keep(
      list,
      lines,
      ({ id }) => id,
      (entry, line) => {
        entry.className = `${this.isLost(line) ? "refused" : line.state} ${line.channel}`;
        entry.classList.toggle("aside", Boolean(this.to && line.agents.length && !line.agents.includes(this.to)));
        fill(entry, [
          ["span", line.text],
          ["small", this.#describe(line)],
        ]);
      },
    );
  }

  /** @param {string} token @param {Unsent} unsent */
  async #offer(token, unsent) {
    const { sending, written_ms } = unsent;
    const age = sending.kind === "write" ? { age_s: Math.max(Date.now() - written_ms, 0) / 1000 } : {};
    const { accepted, text, unanswered } = await this.#feed.request({ ...sending, ...age, token });
    if (accepted && sending.kind === "acknowledge") this.#outbox.remove(token);
    if (!accepted && !unanswered) this.#outbox.put(token, { ...unsent, refusal: text });
  }

  /** @param {TextLine} line */
  #describe(line) {
    const { at_s, state, reason, channel, acknowledgement, ending, agents, waits_for } = line;
    if (this.isLost(line)) {
      const missed = agents.length ? agents : waits_for; // the others of a crew have got it
      return `✕ not delivered${this.isCrew && missed.length ? ` to ${listed(missed)}` : ""}: its mission has ended`;
    }
    const states = {
      sending: `not sent yet: waiting for ${this.#ends.near}`,
      waiting: `waiting for ${agents.length || !waits_for.length ? "the chain" : listed(waits_for)}`,
      delivered: "✓ delivered",
      refused: `✕ refused: ${reason}`,
      received: this.#ends.sender(line),
    };
    /** @type {Partial<Record<TextState, string>>} */
    const delays = { sending: " (not sent yet)", waiting: " (waits for the chain)" };
    const last = ending ?? acknowledgement;
    const delay = last && delays[last] && (this.isOver ? " (not delivered)" : delays[last]);
    const answer = last && `${ending ? "ended" : "acknowledged"}${delay ?? ""}`;
    const to = this.isCrew && state !== "received" ? `to ${listed(agents) || "all"}` : "";
    const words = [at_s === null ? "" : clock(at_s), to, channel === "mayday" ? "mayday" : "", states[state], answer];
    return words.filter((word) => word).join(" · ");
  }
}

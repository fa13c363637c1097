/**
 * A mayday stands above the map, makes the window's edge flash, and sounds, until an operator acknowledges it. The
 * banner then keeps saying where the caller is, until an operator ends the mayday.
 */

import { takingBack } from "./choices.js";
import { askFirst } from "./confirmation.js";
import { fill, keep, part, setText } from "./lists.js";
import { isMuted, playTune } from "./talk/sound.js";
import { whereIs } from "./whereabouts.js";
import { called, clock, listed } from "./words.js";

/** @import {OperatorConsole} from "./console.js" */
/** @import {Tune} from "./talk/sound.js" */
/** @import {Talk} from "./talk/talk.js" */
/** @import {TextLine} from "./types.js" */

/** @type {Tune} */
const SIREN = [
  [960, 0.25],
  [720, 0.25],
  [960, 0.25],
  [720, 0.25],
];

/** Time from one siren to the next. The siren pauses while voice arrives. */
const AGAIN_MS = 2500;

export class MaydayBanner {
  /** @type {{[line: string]: string}} where the caller of each open mayday was at the call */
  whereCalled = {};
  #sounded_ms = -Infinity;
  #talk;
  #sender;
  #page;

  /** @param {Talk} talk @param {(line: TextLine) => string} sender @param {OperatorConsole} page */
  constructor(talk, sender, page) {
    this.#talk = talk;
    this.#sender = sender;
    this.#page = page;
  }

  /** The persons whose mayday no operator has ended. */
  get callers() {
    return this.#lastCalls.map(([caller]) => caller);
  }

  /** The same by the names of the persons. */
  get persons() {
    return this.#lastCalls.map(([, call]) => this.#personOf(call));
  }

  /** The ids of their last calls. */
  get lines() {
    return this.#lastCalls.map(([, { id }]) => id);
  }

  /** Each caller, and where the team believed them to be at their last call. @returns {[string, string][]} */
  get calls() {
    return this.#lastCalls.map(([caller, { id, at_s }]) => [
      caller,
      `At the call, ${clock(at_s ?? 0)}: ${this.whereCalled[id] ?? "Position unknown."}`,
    ]);
  }

  get #lastCalls() {
    return [...new Map(this.#open.map((call) => [this.#sender(call), call]))];
  }

  /** @param {TextLine} call */
  #personOf(call) {
    return call.agents[0] ?? (this.#talk.isCrew ? this.#sender(call) : "agent");
  }

  get #open() {
    return this.#talk.lines.filter(
      ({ channel, state, ending }) => channel === "mayday" && state === "received" && !ending,
    );
  }

  /** Bring banner and siren up to date. Return whether a mayday waits for an operator. */
  show() {
    const [talk, open] = [this.#talk, this.#open];
    // A simulation or a recording cannot be answered.
    const waiting = talk.chain ? open.filter(({ acknowledgement }) => !acknowledgement) : [];
    const calls = waiting.length ? waiting : open;
    const last = calls.at(-1);
    part("mayday").hidden = !document.body.classList.toggle("called", Boolean(last));
    if (!last) return false;
    part("mayday").classList.toggle("answered", !waiting.length);
    const latest = new Map(calls.map((call) => [this.#sender(call), call.text]));
    const more = calls.length > latest.size ? ` (${calls.length} calls)` : "";
    setText(part("mayday-title"), `Mayday from ${listed([...latest.keys()])} at ${clock(last.at_s ?? 0)}${more}`);
    const texts = [...latest].map(([caller, text]) => `${caller}: ${text}`);
    setText(part("mayday-text"), latest.size > 1 ? texts.join(" · ") : last.text);
    this.#showCallers(open, Boolean(talk.chain) && !waiting.length);
    part("acknowledge").hidden = !waiting.length;
    part("acknowledge").onclick = () => this.#answer(waiting, false);
    if (waiting.length && !isMuted() && !talk.speaker.isHearing && performance.now() > this.#sounded_ms + AGAIN_MS) {
      this.#sounded_ms = performance.now();
      playTune(SIREN);
    }
    return waiting.length > 0;
  }

  /** Say where each caller is. @param {TextLine[]} open @param {boolean} mayEnd */
  #showCallers(open, mayEnd) {
    const { latest, isHeard } = this.#page;
    keep(
      part("callers"),
      this.#lastCalls,
      ([caller]) => caller,
      (entry, [caller, call]) => {
        const person = latest?.persons.find(({ name }) => name === this.#personOf(call));
        const when = isHeard || !latest ? "" : ` at ${clock(latest.time_s)}`;
        fill(entry, [
          ["b", `${called(this.#personOf(call), "The")}${when}: ${person ? whereIs(person) : "Position unknown."}`],
          ["button", "End the mayday"],
        ]);
        const button = /** @type {HTMLElement} */ (entry.lastElementChild);
        const own = open.filter((call) => this.#sender(call) === caller);
        button.hidden = !mayEnd;
        button.onclick = () => this.#askToEnd(caller, own);
      },
    );
  }

  /** @param {string} caller @param {TextLine[]} calls */
  #askToEnd(caller, calls) {
    const detail = "The caller’s page will say that the mayday is over, and TAK will cancel the emergency.";
    const question = { title: `Is ${caller} safe?`, detail, yes: "End the mayday" };
    askFirst(/** @type {HTMLDialogElement} */ (part("confirmation")), question, () => {
      this.#answer(calls, true);
      const precedence = this.#page.latest?.orders.find(
        ({ order }) => order.what === "mayday" && order.agent === caller,
      );
      if (precedence) this.#page.choose(takingBack(precedence.order));
    });
  }

  /** @param {TextLine[]} calls @param {boolean} ends */
  #answer(calls, ends) {
    for (const { at_s, agents } of calls) {
      this.#talk.send({ kind: "acknowledge", at_s: at_s ?? 0, agent: agents[0] ?? null, ends });
    }
  }
}

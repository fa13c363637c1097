/**
 * Sends the phone's raw readings to the person's radio, which finds the steps in them (agents/peer/phone_inlet.py).
 *
 * One batch is under way at a time, and the page keeps the batch until the radio has taken it. So a stalled connection
 * loses nothing.
 */

import { askForMotion, MotionSensors } from "./motion_sensors.js";

/** @import {Feed} from "./feed.js" */
/** @import {Reading} from "./motion_sensors.js" */

const SEND_MS = 200;

/** Time until a refused batch is sent again. */
const AGAIN_MS = 1000;

const MOST_READINGS = 120;

/** The radio waits no longer than this for readings (LATE_S in agents/belief/locating/step_counter.py). */
const KEPT_S = 20;

/** Sensors that have been silent for this long give no readings. */
const SILENT_MS = 1500;

export class StepReadings {
  /** Whether the team locates the person by this phone. */
  isWanted = false;
  #sensors = new MotionSensors((reading) => this.#keep(reading));
  /** Distinguishes this page from the page on another phone, and from the same page before a reload. */
  #page = Math.random().toString(36).slice(2);
  /** @type {Reading[]} the readings that the radio has not taken yet, the oldest first */
  #kept = [];
  #read_ms = -Infinity;
  #isDenied = false;
  /** @type {string | null} why the radio has not taken the last batch; null: none was sent */
  #refusal = null;
  #feed;

  /** @param {Feed} feed */
  constructor(feed) {
    this.#feed = feed;
    this.#send();
  }

  /** Ask for access to the sensors. Call this during a touch. */
  async ask() {
    this.#isDenied = await askForMotion();
  }

  /** Why no steps are counted; empty if steps are counted, and null while that is unknown. */
  get fault() {
    if (this.#sensors.lacksGyroscope)
      return "This phone has no gyroscope, so the team cannot follow you. Take another.";
    if (performance.now() <= this.#read_ms + SILENT_MS) return this.#refusal;
    // Safari remembers a refusal until Safari is closed, and has no setting to undo it.
    if (this.#isDenied)
      return "The motion sensors were refused, so the team cannot follow you. Quit the browser, open this page again, and allow them.";
    return "The phone gives no readings, so the team cannot follow you. Allow motion sensors for this page.";
  }

  /** @param {Reading} reading */
  #keep(reading) {
    if (!this.isWanted) return;
    this.#read_ms = performance.now();
    this.#kept.push(reading);
    while ((this.#kept[0]?.[0] ?? Infinity) < reading[0] - KEPT_S) this.#kept.shift();
  }

  async #send() {
    const sent = this.#kept.slice(0, MOST_READINGS);
    if (sent.length) {
      const readings = sent.map((one) => this.#sensors.signed(one));
      const batch = { page: this.#page, sent_s: Math.ceil(performance.now()) / 1000, readings };
      const { accepted, unanswered, text } = await this.#feed.request({ kind: "motion", batch });
      this.#refusal = unanswered ? "This phone cannot reach your radio." : text;
      if (accepted) this.#kept = this.#kept.filter((one) => !sent.includes(one));
    }
    setTimeout(() => this.#send(), this.#refusal ? AGAIN_MS : this.#kept.length > MOST_READINGS ? 0 : SEND_MS);
  }
}

/** Puts together the parts of the person's page. The page shows an advice only while that advice is valid. */

import { showAdvice, showMayday, showRouterRequest } from "./advice.js";
import { Building } from "./building.js";
import { Checks } from "./checks.js";
import { Feed } from "./feed.js";
import { LeavingButton } from "./leaving_button.js";
import { part, setText } from "./lists.js";
import { MaydayButton } from "./mayday_button.js";
import { showMeter } from "./meter.js";
import { RouterButton } from "./router_button.js";
import { Signals } from "./signals.js";
import { StepReadings } from "./step_readings.js";
import { Stillness } from "./stillness.js";
import { Talk } from "./talk/talk.js";
import { counselOf } from "./words.js";

/** @import {Advice, Frame, SignalFrame} from "./types.js" */

const SHOW_MS = 200;

/** The server sends a frame at least once a second. A browser may need minutes to notice that a connection is dead. */
const SILENT_MS = 4000;

class Phone {
  feed = new Feed(
    (frame) => this.take(frame),
    (connected) => this.setConnected(connected),
    (packet) => this.talk.speaker.play(packet),
  );
  talk = new Talk(this.feed, {
    near: "your radio",
    far: "the base station",
    unlinked: "your radio does not answer",
    sender: ({ sender }) => (["base", "launcher"].includes(sender) ? "base station" : sender),
  });
  mayday = new MaydayButton(this.talk);
  router = new RouterButton(this.talk);
  leaving = new LeavingButton(this.talk);
  stillness = new Stillness();
  steps = new StepReadings(this.feed);
  checks = new Checks(this.talk, this.steps);
  signals = new Signals();
  building = new Building();
  /** @type {Advice | null} */
  advice = null;
  /** @type {SignalFrame | null} */
  signal = null;
  /** When the advice came, by two clocks. One clock stops while a phone sleeps, and the other clock can be set. */
  advised = { steady_ms: 0, wall_ms: 0 };
  heard_ms = performance.now();
  wasAdvised = false;
  ended = "";

  begin() {
    this.feed.connect();
    this.show();
    setInterval(() => this.show(), SHOW_MS);
    for (const button of part("phrases").querySelectorAll("button")) {
      button.onclick = () => this.talk.write("text", button.textContent);
    }
    document.addEventListener("visibilitychange", () => this.show());
  }

  /** @param {boolean} connected */
  setConnected(connected) {
    this.heard_ms = performance.now();
    if (!connected) {
      this.talk.leave();
      this.advice = null;
      this.signal = null;
    }
    this.show();
  }

  /** @param {Frame} frame */
  take(frame) {
    this.heard_ms = performance.now();
    if (frame.kind === "owner") {
      this.ended = "";
      this.talk.join(frame.mission);
      this.mayday.open.begin(frame.mission);
      this.steps.isWanted = frame.counts_steps;
    }
    this.talk.take(frame);
    if (frame.kind === "building") this.building = new Building(frame.building);
    if (frame.kind === "ended") {
      this.ended = frame.text;
      this.advice = null;
      this.signal = null;
      this.talk.isOver = true;
    }
    if (frame.kind === "signal") this.signal = frame;
    if (frame.kind === "messages") {
      const body = frame.messages[0]?.body;
      this.advice = body?.kind === "advice" ? body : null;
      this.wasAdvised ||= Boolean(this.advice);
      this.advised = { steady_ms: performance.now(), wall_ms: Date.now() };
      if (this.advice && this.advice.agent !== "agent") showOwner(this.advice.agent);
    }
    this.show();
  }

  show() {
    if (this.feed.isOpen && performance.now() > this.heard_ms + SILENT_MS) return this.feed.hangUp();
    const age_ms = Math.max(performance.now() - this.advised.steady_ms, Date.now() - this.advised.wall_ms);
    const advice = this.advice && age_ms < 1000 * this.advice.valid_for_s ? this.advice : null;
    const why = this.feed.isOpen ? "Your radio is silent." : "This phone cannot reach your radio.";
    const { progress, isAcknowledged, outcome } = this.mayday.look();
    let note = "";
    const asks = this.router.show(progress ? "" : (advice?.put_down ?? ""));
    if (advice && asks) showRouterRequest(advice);
    else if (!progress) showAdvice(advice, `${this.ended || why} Do not go on.`, this.building);
    else note = showMayday(progress, isAcknowledged, advice, this.building) || (advice ? "" : this.ended || why);
    setText(part("call"), outcome || note);
    part("call").hidden = !outcome && !note;
    part("call").classList.toggle("over", outcome.startsWith("✓"));
    const talks = this.talk.microphone.isSending || this.talk.speaker.isHearing;
    this.signals.tell(
      asks ? "router" : advice ? counselOf(advice) : "none",
      this.stillness.isStill,
      talks,
      Boolean(progress),
    );
    const hasFallenSilent = this.wasAdvised && !advice; // the radio's last signal is out of date then
    showMeter(hasFallenSilent ? null : this.signal, this.talk.capacity?.route.length === 0);
    this.leaving.show(advice);
    this.checks.show();
    this.talk.show();
  }
}

/** The phones of a crew look alike, so each phone shows its owner's name. @param {string} name */
function showOwner(name) {
  setText(part("owner"), name);
  document.title = `${name} · Sightline`;
}

new Phone().begin();

/** Tests at the start everything that the person will rely on, and says what does not work. */

import { fill, keep, part, setText } from "./lists.js";
import { ScreenLock } from "./screen.js";
import { canSpeak, say } from "./speech.js";
import { audio, isMuted, signal } from "./talk/sound.js";
import { listed } from "./words.js";

/** @import {Tune} from "./talk/sound.js" */
/** @import {Talk} from "./talk/talk.js" */
/** @import {StepReadings} from "./step_readings.js" */

/** @typedef {{name: string, works: boolean | null, text: string}} Finding `works` is null during the test */

/** @type {Tune} */
const TEST = [[880, 0.4]];

/** The loudspeaker must have begun to play within this time. */
const PLAYS_MS = 3000;

export class Checks {
  #screen = new ScreenLock();
  #isBegun = false;
  #isOpen = false;
  /** @type {boolean | null} whether the browser has played the test's tone; null: not known yet */
  #played = null;
  /** @type {string | null} why the microphone cannot be used; null: not known yet */
  #deafness = null;
  #lines = 0;
  #talk;
  #steps;

  /** @param {Talk} talk @param {StepReadings} steps */
  constructor(talk, steps) {
    this.#talk = talk;
    this.#steps = steps;
    canSpeak();
    part("check").onclick = () => this.#run();
    part("checked").onclick = () => {
      this.#isOpen = false;
      this.show();
    };
  }

  /** Update the elements. A failed check stays visible, even if it fails only later. */
  show() {
    const lines = this.#talk.lines.length;
    if (lines > this.#lines) this.#isOpen = false; // the findings cover the messages
    this.#lines = lines;
    const findings = this.#isBegun ? this.#findings() : [];
    const failed = findings.filter(({ works }) => works === false).map(({ name }) => name.toLowerCase());
    part("check").hidden = this.#isOpen || (this.#isBegun && !failed.length);
    const summary = `Not working: ${listed(failed)}. Tap to check again.`;
    setText(part("check"), this.#isBegun ? summary : invitation(this.#steps.isWanted));
    part("check").classList.toggle("begun", this.#isBegun);
    document.body.classList.toggle("checking", this.#isOpen);
    keep(
      part("findings"),
      findings,
      ({ name }) => name,
      (entry, { name, works, text }) => {
        entry.className = works === null ? "" : works ? "works" : "fails";
        fill(entry, [
          ["b", `${works === null ? "…" : works ? "✓" : "✕"} ${name} `],
          ["span", works === null ? "is being checked." : text],
        ]);
      },
    );
  }

  /** Browsers allow all of this only during a touch. */
  async #run() {
    [this.#isBegun, this.#isOpen, this.#played, this.#deafness] = [true, true, null, null];
    say("Sound check.");
    const asked = Promise.all([this.#steps.ask(), this.#screen.keepAwake()]);
    this.show();
    this.#played = await plays();
    await asked; // one question at a time
    this.#deafness = await this.#talk.microphone.check();
  }

  /** @returns {Finding[]} the failed checks first */
  #findings() {
    const sounds = this.#played && !isMuted();
    const [screen, deafness] = [this.#screen.fault, this.#deafness];
    const findings = [
      {
        name: "Sound",
        works: sounds,
        text: sounds ? "If you heard no tone, turn the volume up." : "The browser plays none. Watch the screen.",
      },
      { name: "Screen", works: !screen, text: screen || "It stays on. Do not lock it." },
      { name: "Microphone", works: deafness === null ? null : !deafness, text: deafness || "It picks up sound." },
      {
        name: "Speech",
        works: canSpeak(),
        text: canSpeak() ? "Advice is spoken." : "This browser has no voice. Advice comes as tones.",
      },
    ];
    if (this.#steps.isWanted) {
      const fault = this.#steps.fault;
      const text = fault || "They are counted while this page is on the screen.";
      findings.push({ name: "Steps", works: fault === null ? null : !fault, text });
    }
    if (!("vibrate" in navigator)) findings.push({ name: "Vibration", works: false, text: "This browser has none." });
    return findings.sort((one, other) => Number(other.works === false) - Number(one.works === false));
  }
}

/**
 * The page's text before the first touch. At that time, the page knows only which features the browser lacks.
 * @param {boolean} steps
 */
function invitation(steps) {
  const lacks = [!navigator.wakeLock && "keep the screen on", !("AudioEncoder" in window) && "carry voice"];
  const known = lacks.some(Boolean) ? ` This browser cannot ${lacks.filter(Boolean).join(" or ")}.` : "";
  return `Tap here to turn on and check ${steps ? "steps, " : ""}sound, screen and microphone.${known}`;
}

/** Play a tone, and return whether the loudspeaker's clock runs. A page cannot know the volume. */
async function plays() {
  const [before_s, until_ms] = [audio.currentTime, performance.now() + PLAYS_MS];
  audio.resume().catch(() => {});
  while (isMuted() || audio.currentTime === before_s) {
    if (performance.now() > until_ms) return false;
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
  signal(TEST);
  return true;
}

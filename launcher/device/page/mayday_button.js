/** The person's call for help, and what has become of it. */

import { part, setText } from "./lists.js";
import { say } from "./speech.js";
import { whileHeld } from "./talk/held.js";
import { signal } from "./talk/sound.js";

/** @import {Tune} from "./talk/sound.js" */
/** @import {Talk} from "./talk/talk.js" */

/** So long must the button be held. A touch by accident is shorter. */
const HOLD_MS = 2000;

/** The end of a mayday stays under the advice for so long, and then among the messages only. */
const SHOWN_MS = 60000;

/** @type {Tune} */
const CALLED = [[1200, 0.5]];

/** @type {Tune} */
// biome-ignore format: one tune a line
const ANSWERED = [[660, 0.15], [830, 0.15], [990, 0.15], [1320, 0.4]];

export class MaydayButton {
  #talk;
  #timer = 0;
  /** The last answer to a mayday, and since when this page knows it. */
  #answered = { id: "", text: "", at_ms: 0 };

  /** @param {Talk} talk */
  constructor(talk) {
    this.#talk = talk;
    whileHeld(
      part("mayday"),
      () => {
        this.#timer = setTimeout(() => this.#call(), HOLD_MS);
      },
      () => clearTimeout(this.#timer),
    );
  }

  /** Say how far the last mayday has come. */
  show() {
    const call = this.#talk.lines.filter(({ channel, state }) => channel === "mayday" && state !== "received").pop();
    const done = call?.ending ? "ended" : call?.acknowledgement ? "acknowledged" : "";
    const answer = done && `An operator has ${done} your mayday.`;
    if (call && answer && (call.id !== this.#answered.id || answer !== this.#answered.text)) {
      this.#answered = { id: call.id, text: answer, at_ms: performance.now() };
      signal(ANSWERED);
      say(answer);
    }
    part("call").hidden = !call || (done === "ended" && performance.now() > this.#answered.at_ms + SHOWN_MS);
    if (!call) return;
    const states = {
      sending: "Mayday not sent yet: your radio does not answer. Trying again.",
      waiting: "Mayday not delivered yet. It goes as soon as you are in contact.",
      delivered: "Mayday delivered. No acknowledgement has come yet.",
      refused: `Mayday refused: ${call.reason}.`,
      received: "",
    };
    part("call").classList.toggle("acknowledged", Boolean(answer));
    setText(part("call"), answer ? `✓ ${answer}` : states[call.state]);
  }

  #call() {
    this.#talk.write("mayday", "I need help.");
    signal(CALLED);
    this.show();
  }
}

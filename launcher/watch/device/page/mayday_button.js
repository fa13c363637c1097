/** The person's call for help, and what has become of it. */

import { part } from "./lists.js";
import { OpenCall } from "./open_call.js";
import { say } from "./speech.js";
import { whileHeld } from "./talk/held.js";
import { signal } from "./talk/sound.js";

/** @import {Tune} from "./talk/sound.js" */
/** @import {Talk} from "./talk/talk.js" */
/** @import {TextLine, TextState} from "./types.js" */

/** Time for which the button must be held. An accidental touch is shorter. */
const HOLD_MS = 2000;

/** The end of a mayday is shown under the advice for this long. After that, it is shown only among the messages. */
const SHOWN_MS = 60000;

/** @type {Tune} */
const CALLED = [[1200, 0.5]];

/** @type {Tune} */
// biome-ignore format: one tune a line
const ANSWERED = [[660, 0.15], [830, 0.15], [990, 0.15], [1320, 0.4]];

/** @type {Partial<Record<TextState, string>>} */
const PROGRESS = {
  sending: "Not sent yet: your radio does not answer. Trying again.",
  waiting: "Not delivered yet. It goes as soon as you are in contact.",
  delivered: "Delivered to the base station. Not acknowledged yet.",
};

const UNDELIVERED = "Not delivered: the mission is over. Call for help by other means.";
const UNANSWERED = "Delivered, but the mission ended without an answer. Call for help by other means.";

const LEFT_OVER = "Your mayday of the last mission was not delivered. If you need help, call again.";

export class MaydayButton {
  open;
  #talk;
  #timer = 0;
  /** The last answer to a mayday, and the time at which this page learned of it. */
  #answered = { at_s: /** @type {number | null} */ (null), text: "", at_ms: 0 };

  /** @param {Talk} talk */
  constructor(talk) {
    this.#talk = talk;
    this.open = new OpenCall(talk);
    whileHeld(
      part("mayday"),
      () => {
        this.#timer = setTimeout(() => this.#call(), HOLD_MS);
      },
      () => clearTimeout(this.#timer),
    );
  }

  /**
   * Two texts: the progress of the open mayday, and the outcome of an ended mayday. Each is empty if there is no such
   * mayday.
   * @returns {{progress: string, isAcknowledged: boolean, outcome: string}}
   */
  look() {
    const [open, last] = [this.open.follow(), this.open.calls.pop()];
    const call = open ?? last;
    const done = call?.ending ? "ended" : call?.acknowledgement ? "acknowledged" : "";
    const answer = done && `An operator has ${done} your mayday.`;
    if (call && answer && (call.at_s !== this.#answered.at_s || answer !== this.#answered.text)) {
      this.#answered = { at_s: call.at_s, text: answer, at_ms: performance.now() };
      signal(ANSWERED);
      setTimeout(() => say(answer)); // after the advice, which returns when the mayday ends
    }
    const ended = done === "ended" && performance.now() < this.#answered.at_ms + SHOWN_MS ? `✓ ${answer}` : "";
    const refused = last?.state === "refused" ? `Mayday refused: ${last.reason}.` : "";
    const isLeftOver = !call && this.#talk.leftOver.some(({ channel }) => channel === "mayday");
    return {
      progress: open ? (answer ? `✓ ${answer}` : this.#describeProgress(open)) : "",
      isAcknowledged: Boolean(open && answer),
      outcome: isLeftOver ? LEFT_OVER : refused || ended,
    };
  }

  /** How far a call has come that no operator has answered. @param {TextLine} call */
  #describeProgress(call) {
    if (this.#talk.isOver) return this.#talk.isLost(call) ? UNDELIVERED : UNANSWERED;
    return PROGRESS[call.state] ?? "";
  }

  #call() {
    this.#talk.write("mayday", "I need help.");
    signal(CALLED);
  }
}

/** A mayday fills the top of the page, and sounds, until an operator acknowledges it. */

import { part, setText } from "./lists.js";
import { isMuted, playTune } from "./talk/sound.js";
import { clock, listed } from "./words.js";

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

/** Time from one siren to the next. It rests while voice arrives. */
const AGAIN_MS = 2500;

export class MaydayBanner {
  #sounded_ms = -Infinity;
  #talk;
  #sender;

  /** @param {Talk} talk @param {(line: TextLine) => string} sender */
  constructor(talk, sender) {
    this.#talk = talk;
    this.#sender = sender;
  }

  /** Bring banner and siren up to date. Return whether a mayday waits for an operator. */
  show() {
    const talk = this.#talk;
    const calls = (talk.chain ? talk.lines : []).filter(
      ({ channel, state, acknowledgement }) => channel === "mayday" && state === "received" && !acknowledgement,
    );
    const last = calls.at(-1);
    part("mayday").hidden = !last;
    if (!last) return false;
    const more = calls.length > 1 ? ` (${calls.length} calls)` : "";
    const latest = new Map(calls.map((call) => [this.#sender(call), call.text]));
    setText(part("mayday-title"), `Mayday from ${listed([...latest.keys()])} at ${clock(last.at_s ?? 0)}${more}`);
    const texts = [...latest].map(([caller, text]) => `${caller}: ${text}`);
    setText(part("mayday-text"), latest.size > 1 ? texts.join("\n") : last.text);
    part("acknowledge").onclick = () => {
      for (const { at_s, agents } of calls)
        talk.send({ kind: "acknowledge", at_s: at_s ?? 0, agent: agents[0] ?? null });
    };
    if (!isMuted() && !talk.speaker.isHearing && performance.now() > this.#sounded_ms + AGAIN_MS) {
      this.#sounded_ms = performance.now();
      playTune(SIREN);
    }
    return true;
  }
}

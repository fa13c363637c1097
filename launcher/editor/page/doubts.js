/** Leads from doubt to doubt, also from storey to storey, and sends the user's answers. */

import { field } from "./controls.js";
import { part, setText } from "./lists.js";
import { sentence } from "./words.js";

/** @import {Doubt} from "./drafts.js" */
/** @import {Editor} from "./editor.js" */

/** @type {Record<Doubt["kind"], {ask: string, wall?: string, floor?: string, clear?: string, draw?: string}>} */
const WORDS = {
  line: { ask: "Wall or not?", wall: "Wall", floor: "No wall", clear: "Glass or rail" },
  obstacle: { ask: "Wall or not?", wall: "Wall", floor: "No wall", clear: "Glass or rail" },
  thing: { ask: "Pillar or not?", wall: "Pillar", floor: "Floor", clear: "Low furniture" },
  stairs: { ask: "Stairs or not?", wall: "Solid", floor: "Floor", clear: "Stairs" },
  shade: { ask: "Floor or not?", wall: "Solid", floor: "Floor", clear: "Void" },
  swing: { ask: "Wall or door?", wall: "Wall", floor: "Door" },
  thin: { ask: "Wall or door?", wall: "Wall", floor: "Door" },
  door: { ask: "Wall or door?", wall: "Wall", floor: "Door" },
  gap: { ask: "Does the floor end here? If not, draw it with “Erase”.", wall: "It ends here" },
  area: { ask: "Floor or not?", wall: "No floor", floor: "Floor" },
  unsupported: { ask: "Floor or not?", wall: "No floor", floor: "Floor", clear: "Void" },
  drop: { ask: "Floor or not?", wall: "No floor", floor: "Floor", clear: "Void" },
  element: { ask: "Solid or not?", wall: "Solid", floor: "Floor", clear: "Glass or rail" },
  apart: { ask: "Do you need it? Then draw its doors.", wall: "Leave it out" },
  storey: { ask: "How does one get here?", floor: "Not at all", draw: "Draw stairs or a lift" },
  flight: { ask: "Do you need these stairs?", wall: "Leave them out", draw: "Draw them" },
  entrance: { ask: "Are these stairs right?", wall: "Yes", draw: "Change them" },
  lift: { ask: "Do you need this lift?", wall: "Leave it out", draw: "Draw it" },
};

export class Doubts {
  /** The doubts before this number are answered or skipped. */
  #from = 0;

  /** @param {Editor} editor */
  constructor(editor) {
    this.editor = editor;
  }

  /** The doubt that the user is being asked about. @returns {Doubt | undefined} */
  get asked() {
    const doubts = this.editor.draft?.doubts ?? [];
    return doubts.find(({ number }) => number >= this.#from) ?? doubts[0];
  }

  listen() {
    for (const button of answerButtons()) button.onclick = () => this.#answer(button.dataset.answer);
    part("show-doubt").onclick = () => this.#look();
    part("skip-doubt").onclick = () => this.#goOn((this.asked?.number ?? 0) + 1);
    part("other-doubts").onclick = () => this.#goOn(Infinity);
    part("draw-joint").onclick = () => {
      const { asked } = this;
      this.editor.goTo("stairs", asked?.kind === "lift" ? "lift" : "stairs");
      if (asked && asked.kind !== "storey") this.editor.sheet.lookAt(asked.rings.flat());
    };
  }

  /** The number of the next other storey that has doubts. */
  get #nextStorey() {
    const { storeys = [], shown = 0 } = this.editor.draft?.building ?? {};
    const others = [...storeys.keys()].map((step) => (shown + step) % storeys.length).slice(1);
    return others.find((number) => storeys[number].doubts);
  }

  restart() {
    this.#from = 0;
  }

  show() {
    const { asked } = this;
    const { draft, work } = this.editor;
    part("doubt").hidden = !asked;
    const next = draft?.building?.storeys[this.#nextStorey ?? -1];
    part("other-doubts").hidden = Boolean(asked) || !next;
    setText(part("other-doubts"), `Go on to the doubts of “${next?.name}”`);
    if (!asked || !draft) return;
    const [words, alike] = [WORDS[asked.kind], this.#alike().length];
    setText(part("doubt-title"), `${words.ask} ${draft.doubts.length} open`);
    setText(part("doubt-text"), `${asked.number}: ${sentence(asked.text)}`);
    for (const button of answerButtons()) {
      const label = words[/** @type {"wall" | "floor" | "clear"} */ (button.dataset.answer)];
      setText(button, label ?? "");
      [button.hidden, button.disabled] = [!label, Boolean(work?.busy)];
    }
    setText(part("draw-joint"), words.draw ?? "");
    part("draw-joint").hidden = !words.draw || !draft.building;
    part("alike").hidden = alike < 2;
    setText(part("alike-text"), `Answer all ${alike} of this kind alike`);
    part("skip-doubt").hidden = draft.doubts.length < 2 && !next;
  }

  #alike() {
    return this.editor.draft?.doubts.filter(({ kind }) => kind === this.asked?.kind) ?? [];
  }

  /** @param {string | undefined} answer */
  async #answer(answer) {
    const { asked } = this;
    if (!asked) return;
    const numbers = (field("for-all").checked ? this.#alike() : [asked]).map(({ number }) => number);
    if (await this.editor.send({ kind: "doubts", numbers, answer })) this.#goOn(asked.number);
  }

  /** @param {number} number */
  async #goOn(number) {
    [this.#from, field("for-all").checked] = [number, false];
    const isThrough = !this.editor.draft?.doubts.some((doubt) => doubt.number >= number);
    if (isThrough && this.#nextStorey !== undefined) await this.editor.send({ kind: "show", number: this.#nextStorey });
    this.show();
    this.#look();
  }

  #look() {
    if (this.asked) this.editor.sheet.lookAt(this.asked.rings.flat());
    else this.editor.sheet.fit();
  }
}

function answerButtons() {
  return /** @type {NodeListOf<HTMLButtonElement>} */ (document.querySelectorAll("button[data-answer]"));
}

/** Leads from doubt to doubt, and sends the user's answers. */

import { field } from "./controls.js";
import { part, setText } from "./lists.js";
import { sentence } from "./words.js";

/** @import {Doubt} from "./drafts.js" */
/** @import {Editor} from "./editor.js" */

/** @type {Record<Doubt["kind"], {ask: string, wall: string, floor: string, clear?: string}>} */
const WORDS = {
  line: { ask: "Wall or not?", wall: "Wall", floor: "No wall", clear: "Glass or rail" },
  obstacle: { ask: "Wall or not?", wall: "Wall", floor: "No wall", clear: "Glass or rail" },
  thing: { ask: "Pillar or not?", wall: "Pillar", floor: "Floor", clear: "Low furniture" },
  stairs: { ask: "Stairs or not?", wall: "Solid", floor: "Floor", clear: "Stairs" },
  shade: { ask: "Floor or not?", wall: "Solid", floor: "Floor", clear: "Void" },
  swing: { ask: "Wall or door?", wall: "Wall", floor: "Door" },
  thin: { ask: "Wall or door?", wall: "Wall", floor: "Door" },
  door: { ask: "Wall or door?", wall: "Wall", floor: "Door" },
  area: { ask: "Floor or not?", wall: "No floor", floor: "Floor" },
};

export class Doubts {
  /** The doubts before this number are answered or skipped. */
  #from = 0;

  /** @param {Editor} editor */
  constructor(editor) {
    this.editor = editor;
  }

  /** The doubt that is being asked. @returns {Doubt | undefined} */
  get asked() {
    const doubts = this.editor.draft?.doubts ?? [];
    return doubts.find(({ number }) => number >= this.#from) ?? doubts[0];
  }

  listen() {
    for (const button of answerButtons()) button.onclick = () => this.#answer(button.dataset.answer);
    part("show-doubt").onclick = () => this.#look();
    part("skip-doubt").onclick = () => this.#goOn((this.asked?.number ?? 0) + 1);
  }

  restart() {
    this.#from = 0;
  }

  show() {
    const { asked } = this;
    const { draft, work } = this.editor;
    part("doubt").hidden = !asked;
    if (!asked || !draft) return;
    const [words, alike] = [WORDS[asked.kind], this.#alike().length];
    setText(part("doubt-title"), `${words.ask} ${draft.doubts.length} open`);
    setText(part("doubt-text"), `${asked.number}: ${sentence(asked.text)}`);
    for (const button of answerButtons()) {
      const label = words[/** @type {"wall" | "floor" | "clear"} */ (button.dataset.answer)];
      setText(button, label ?? "");
      [button.hidden, button.disabled] = [!label, Boolean(work?.busy)];
    }
    part("alike").hidden = alike < 2;
    setText(part("alike-text"), `Answer all ${alike} of this kind alike`);
    part("skip-doubt").hidden = draft.doubts.length < 2;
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
  #goOn(number) {
    [this.#from, field("for-all").checked] = [number, false];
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

/** Saves the draft, and says in every step whether the disk holds it. */

import { field } from "./controls.js";
import { part, setText } from "./lists.js";
import { listed } from "./words.js";

/** @import {SavingState} from "./drafts.js" */
/** @import {Editor} from "./editor.js" */

export class Saving {
  /** @type {"watch" | "size" | null} the action that was asked for with the last save */
  #then = null;

  /** @param {Editor} editor */
  constructor(editor) {
    this.editor = editor;
  }

  listen() {
    part("saving").onsubmit = (event) => {
      event.preventDefault();
      this.save(null);
    };
    part("save-now").onclick = () => this.editor.isFilledIn() && this.save(null);
    part("watch").onclick = () => this.save("watch");
    part("size-team").onclick = () => this.save("size");
    part("replace").onclick = () => this.save(this.#then, this.editor.work?.in_the_way);
  }

  /** @param {"watch" | "size" | null} then @param {string[]} replaces */
  async save(then, replaces = []) {
    const { editor } = this;
    if (!field("name").value) editor.goTo("run");
    if (!field("name").reportValidity()) return;
    this.#then = then;

    // Browsers open a tab only directly after a click. So the tab opens now, and gets the console's address later.
    const tab = then === "watch" ? window.open("starting.html") : null;
    const name = field("name").value;
    const time_s = Number(field("time").value);
    const isDone = await editor.send({ kind: "save", name, then, time_s, replaces });
    if (isDone && editor.work?.mission) tab?.location.replace(editor.work.mission);
    else tab?.close();

    if (!editor.work?.in_the_way.length) return;
    editor.goTo("run");
    part("in-the-way").scrollIntoView({ block: "nearest" });
  }

  show() {
    const { draft, work, step, connected } = this.editor;
    part("keeping").hidden = !draft;
    if (!work || !draft) return;
    const { saving, folder, question, busy } = work;
    const isSaved = saving.saved.length > 0;
    const leftOut = listed(
      draft.left_out.map((name) => `“${name}”`),
      Infinity,
    );

    setText(part("state"), describe(saving, leftOut));
    part("keeping").className = isSaved && !leftOut ? "is-saved" : saving.fault ? "is-lost" : "";
    part("save-now").hidden = step === "run" || isSaved || !draft.floor;
    field("save-now").disabled = Boolean(busy) || !connected;

    const files = listed(saving.saved, Infinity);
    setText(part("saved"), isSaved ? `Saved in ${folder}: ${files}.` : `The files go to ${folder}.`);
    setText(part("left-out"), leftOut && `Left out of the map, because no floor leads there: ${leftOut}.`);
    part("in-the-way").hidden = !question;
    setText(part("in-the-way-text"), question && `Nothing was saved. ${question} Choose another name, or:`);
  }
}

/** @param {SavingState} saving @param {string} leftOut the rooms that the map lacks, in words */
function describe({ name, saved, changed, is_edited, fault }, leftOut) {
  if (saved.length) return `Saved as ${name}${leftOut && `, without ${leftOut}`}.`;
  if (changed.length) return `Changed outside the editor: ${listed(changed, Infinity)}.`;
  if (fault) return `Not saved, and no draft is kept: ${fault}.`;
  return is_edited ? "Not saved yet." : "No changes yet.";
}

/** Shows the lines of the user's scenario that an edit would change, and asks whether they may change. */

import { part, setText } from "./lists.js";

/** @import {Editor} from "./editor.js" */

export class Question {
  #dialog = /** @type {HTMLDialogElement} */ (part("question"));

  /** @param {Editor} editor */
  constructor(editor) {
    this.editor = editor;
  }

  listen() {
    for (const button of this.#dialog.querySelectorAll("button")) {
      button.onclick = () => this.editor.send({ kind: "consent", answer: button.dataset.consent });
    }
    this.#dialog.oncancel = () => this.editor.send({ kind: "consent", answer: "cancel" });
  }

  show() {
    const { draft, work, connected } = this.editor;
    const question = connected ? work?.lines_question : null;
    if (!question) return this.#dialog.close();

    setText(part("question-title"), `Change more of ${draft?.scenario?.file}?`);
    setText(part("question-reason"), question.reason);
    showLines("old-lines", question.old);
    showLines("new-lines", question.new);
    part("keep-lines").hidden = !question.may_keep;
    if (!this.#dialog.open) this.#dialog.showModal();
  }
}

/** @param {string} id of a section @param {string[]} lines */
function showLines(id, lines) {
  part(id).hidden = !lines.length;
  setText(/** @type {Element} */ (part(id).lastElementChild), lines.join("\n"));
}

/** Saves the draft, and says in every step whether the disk holds it. */

import { field, isSaving, withQuotes } from "./controls.js";
import { part, setText } from "./lists.js";
import { listed } from "./words.js";

/** @import {Draft, SaveQuestion, SavingState} from "./drafts.js" */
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
    part("replace").onclick = () => this.save(this.#then, this.editor.work?.save_question);
  }

  /** @param {"watch" | "size" | null} then @param {SaveQuestion | null} [agreed] */
  async save(then, agreed) {
    const { editor } = this;
    if (!field("name").value) editor.goTo("run");
    if (!field("name").reportValidity()) return;
    this.#then = then;

    // Browsers open a tab only directly after a click. So the tab opens now, and gets the console's address later.
    const tab = then === "watch" ? window.open("starting.html") : null;
    const name = field("name").value;
    const time_s = Number(field("time").value);
    const consent = { replaces: agreed?.in_the_way, accepts: agreed?.objection };
    const isDone = await editor.send({ kind: "save", name, then, time_s, ...consent });
    if (isDone && editor.work?.mission) tab?.location.replace(editor.work.mission);
    else tab?.close();

    if (!editor.work?.save_question) return;
    editor.goTo("run");
    part("in-the-way").scrollIntoView({ block: "nearest" });
  }

  show() {
    const { draft, work, step, connected } = this.editor;
    part("keeping").hidden = !draft;
    if (!work || !draft) return;
    const { saving, folder, save_question: question } = work;
    const isSaved = saving.saved.length > 0;
    const leftOut = listed(
      draft.left_out.map((name) => `“${name}”`),
      Infinity,
    );

    setText(part("state"), describe(saving, leftOut));
    const isAsked = step === "run" && question?.objection; // the question has the fault
    setText(part("scenario-fault"), isAsked ? "" : withQuotes(describeFault(draft, saving)));
    part("keeping").className =
      isSaved && !leftOut && !draft.scenario?.fault ? "is-saved" : saving.fault ? "is-lost" : "";
    part("save-now").hidden = step === "run" || isSaved || !draft.floor;
    field("save-now").disabled = isSaving(work) || !connected;

    const files = listed(saving.saved, Infinity);
    setText(part("saved"), isSaved ? `Saved in ${folder}: ${files}.` : `The files go to ${folder}.`);
    setText(part("left-out"), leftOut && `Left out of the map, because no floor leads there: ${leftOut}.`);
    part("in-the-way").hidden = !question;
    if (!question) return;
    setText(part("in-the-way-text"), `Nothing was saved. ${withQuotes(question.text)}`);
    setText(part("in-the-way-lines"), question.lines.join("\n"));
    part("other-name").hidden = !question.in_the_way.length && !question.lines.length;
    setText(part("replace"), question.in_the_way.length ? "Replace" : "Save anyway");
  }
}

/** What is wrong with the user's scenario. @param {Draft} draft @param {SavingState} saving */
function describeFault({ scenario }, { ignored }) {
  if (ignored) return `The scenario’s file has changed, and was not read again. ${ignored.replace(/\.?$/, ".")}`;
  if (!scenario?.fault) return "";
  if (scenario.is_readable) return `“sightline check” would refuse this scenario. ${scenario.fault}.`;
  return `${scenario.fault}. The editor leaves that file as it is, and reads it again when you have corrected it.`;
}

/** @param {SavingState} saving @param {string} leftOut the rooms that the map lacks, in words */
function describe({ name, saved, changed, is_edited, fault }, leftOut) {
  if (saved.length) return `Saved as ${name}${leftOut && `, without ${leftOut}`}.`;
  if (fault) return `Not saved, and no draft is kept: ${fault}.`;
  if (changed.length) return `Changed outside the editor: ${listed(changed, Infinity)}.`;
  return is_edited ? "Not saved yet." : "No changes yet.";
}

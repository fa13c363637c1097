/** Asks the operator to confirm a dangerous request. */

/** @import {Question} from "./choices.js" */

/**
 * Cancel has the focus, so that a second key press by mistake does no harm.
 * @param {HTMLDialogElement} dialog
 * @param {Question} question
 * @param {() => void} confirmed is called if the operator agrees
 */
export function askFirst(dialog, { title, detail, yes }, confirmed) {
  const [heading, text] = [document.createElement("h2"), document.createElement("p")];
  const [cancel, agree] = [document.createElement("button"), document.createElement("button")];
  heading.id = "confirmation-title";
  heading.textContent = title;
  text.textContent = detail;
  cancel.textContent = "Cancel";
  cancel.autofocus = true;
  cancel.onclick = () => dialog.close();
  agree.textContent = yes;
  agree.className = "fault";
  agree.onclick = () => {
    dialog.close();
    confirmed();
  };
  const buttons = document.createElement("div");
  buttons.append(cancel, agree);
  dialog.replaceChildren(heading, text, buttons);
  dialog.showModal();
}

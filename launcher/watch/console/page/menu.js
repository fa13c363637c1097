/** Offers choices at a point of the window. Their keys need Alt, as all keys that give orders do. */

/** @import {Choice} from "./choices.js" */
/** @import {Point} from "./types.js" */

export class Menu {
  /** @type {Choice[]} */
  #choices = [];

  /**
   * @param {HTMLElement} frame
   * @param {(choice: Choice) => void} chosen
   */
  constructor(frame, chosen) {
    this.frame = frame;
    this.chosen = chosen;
    frame.addEventListener("keydown", (event) => this.#press(event));
  }

  get isOpen() {
    return this.frame.matches(":popover-open");
  }

  /**
   * @param {string} title
   * @param {Choice[]} choices
   * @param {Point} at pixels of the window
   */
  open(title, choices, [x, y]) {
    this.#choices = choices;
    const heading = document.createElement("p");
    heading.textContent = title;
    this.frame.replaceChildren(heading, ...choices.map((choice) => this.#button(choice)));
    this.frame.showPopover();
    const { offsetWidth: width, offsetHeight: height } = this.frame;
    this.frame.style.left = `${Math.max(8, Math.min(x + 14, innerWidth - width - 8))}px`;
    this.frame.style.top = `${Math.max(8, Math.min(y + 14, innerHeight - height - 8))}px`;
    this.frame.focus({ preventScroll: true });
  }

  close() {
    if (this.isOpen) this.frame.hidePopover();
  }

  /** @param {Choice} choice */
  #button(choice) {
    const button = document.createElement("button");
    const key = document.createElement("kbd");
    button.role = "menuitem";
    button.classList.toggle("fault", Boolean(choice.fault));
    key.textContent = `Alt ${choice.key.toUpperCase()}`;
    button.append(choice.label, choice.key && key);
    button.onclick = () => this.#choose(choice);
    return button;
  }

  /** @param {Choice} choice */
  #choose(choice) {
    this.close();
    this.chosen(choice);
  }

  /** @param {KeyboardEvent} event */
  #press(event) {
    const buttons = [...this.frame.querySelectorAll("button")];
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const choice = this.#choices.find((one) => one.key === event.key.toLowerCase());
    if (step) {
      const at = buttons.indexOf(/** @type {HTMLButtonElement} */ (document.activeElement));
      const from = Math.max(at, step < 0 ? 0 : -1);
      buttons[(from + step + buttons.length) % buttons.length]?.focus();
    } else if (choice && event.altKey && !event.ctrlKey && !event.metaKey) {
      this.#choose(choice);
    } else return;
    event.preventDefault();
    event.stopPropagation();
  }
}

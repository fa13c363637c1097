/** Scrolls the list of messages, so that a new message is seen from its start. */

/** A list that is farther than this from where it was put has been scrolled by its reader. */
const MOVED_PX = 4;

export class Scroll {
  /** @type {WeakSet<Element>} */
  #known = new WeakSet();
  /** @type {HTMLElement | null} the entry whose start is kept in view */
  #kept = null;
  /** The scroll position that was set last. */
  #set_px = 0;
  #list;

  /** @param {HTMLElement} list is the offset parent of its entries */
  constructor(list) {
    this.#list = list;
  }

  /** Go to a new entry. Stay with it when the list changes its size, unless the reader has scrolled away. */
  follow() {
    const list = this.#list;
    if (!list.clientHeight) return; // a hidden list cannot be scrolled

    const entries = /** @type {HTMLElement[]} */ ([...list.children]);
    const fresh = entries.filter((entry) => !this.#known.has(entry));
    const isRead = Math.abs(list.scrollTop - Math.min(this.#set_px, list.scrollHeight - list.clientHeight)) > MOVED_PX;
    if (fresh.length) {
      const isHistory = fresh.length === entries.length;
      const arrived = isHistory ? null : fresh.find((entry) => entry.matches(".received"));
      this.#kept = arrived ?? fresh[fresh.length - 1];
      for (const entry of fresh) this.#known.add(entry);
    }
    if (!this.#kept) return;

    list.style.setProperty("--newest", `${this.#kept.offsetHeight}px`);
    if (isRead && !fresh.length) return;
    list.scrollTop = this.#kept.offsetTop;
    this.#set_px = list.scrollTop;
  }
}

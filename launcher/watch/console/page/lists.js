/** Writes into the page, always as plain text. Only content that has changed is rewritten. */

/** @param {string} id */
export function part(id) {
  return /** @type {HTMLElement} */ (document.getElementById(id));
}

/** @param {Element} element @param {string} text */
export function setText(element, text) {
  if (element.textContent !== text) element.textContent = text;
}

/**
 * Update a list. Unchanged entries are left alone, so that a user who reads or touches the list is not disturbed.
 * @template Item
 * @param {HTMLElement} list
 * @param {Item[]} items
 * @param {(item: Item) => string} key
 * @param {(entry: HTMLElement, item: Item) => void} write
 */
export function keep(list, items, key, write) {
  const old = new Map([...list.children].map((entry) => [/** @type {HTMLElement} */ (entry).dataset.key, entry]));
  const entries = items.map((item) => {
    const entry = /** @type {HTMLElement} */ (old.get(key(item)) ?? document.createElement("li"));
    entry.dataset.key = key(item);
    write(entry, item);
    return entry;
  });
  if (entries.length !== list.children.length || entries.some((entry, i) => entry !== list.children[i])) {
    list.replaceChildren(...entries);
  }
}

/**
 * Write texts into the parts of an entry. The entry is created at the first call.
 * @param {HTMLElement} entry
 * @param {[keyof HTMLElementTagNameMap, string][]} parts
 */
export function fill(entry, parts) {
  if (entry.children.length !== parts.length) {
    entry.replaceChildren(...parts.map(([tag]) => document.createElement(tag)));
  }
  parts.forEach(([, text], i) => {
    setText(entry.children[i], text);
  });
}

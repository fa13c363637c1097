/**
 * What a page has sent, until the peer at its end has it. The browser's storage keeps it through a reload. Each entry has
 * a key of its own there, so that two tabs never overwrite each other's texts.
 */

/** @import {Sending} from "../types.js" */

/**
 * @typedef {object} Unsent
 * @property {Sending} sending
 * @property {number} written_ms by the wall clock, which also runs while a phone sleeps
 * @property {string} refusal
 * @property {string | null} mission the mission that it is meant for; null: the page knew none yet
 */

const PREFIX = "sightline unsent ";

/** A browser may refuse storage. The page then keeps its texts only while it is open. @param {() => void} use */
function withStorage(use) {
  try {
    use();
  } catch {}
}

export class Outbox {
  /** @type {Map<string, Unsent>} by token */
  #entries = new Map();

  constructor() {
    withStorage(() => {
      for (const [key, stored] of Object.entries(localStorage)) {
        if (key.startsWith(PREFIX)) this.#entries.set(key.slice(PREFIX.length), JSON.parse(stored));
      }
    });
  }

  /** The tokens with their entries, the oldest first. */
  get entries() {
    return [...this.#entries].sort(([, first], [, second]) => first.written_ms - second.written_ms);
  }

  /** @param {string} token @param {Unsent} unsent */
  put(token, unsent) {
    this.#entries.set(token, unsent);
    const { sending } = unsent;
    if (sending.kind === "write" && sending.channel === "mayday") return; // open_call.js stores it, until its end
    withStorage(() => localStorage.setItem(PREFIX + token, JSON.stringify(unsent)));
  }

  /** @param {string} token */
  remove(token) {
    if (this.#entries.delete(token)) withStorage(() => localStorage.removeItem(PREFIX + token));
  }
}

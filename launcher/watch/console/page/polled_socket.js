/**
 * The part of a WebSocket that the feed needs, built on plain requests. The server's `page_polling.py` describes the
 * requests.
 */

/** The server answers each request within 2 s. */
const ANSWERS_MS = 6000;

/** Length of a header's value; the server takes lines of 8 kB. */
const PART = 6000;

export class PolledSocket {
  /** @type {(() => void) | null} */
  onopen = null;
  /** @type {((event: {data: string | ArrayBuffer}) => void) | null} */
  onmessage = null;
  /** @type {(() => void) | null} */
  onclose = null;
  /** Bytes that wait for the next request. */
  bufferedAmount = 0;
  #page = "";
  /** @type {string[]} */
  #waiting = [];
  #number = 0;
  #isSending = false;
  #isClosed = false;

  constructor() {
    this.#listen().catch(() => this.close());
  }

  /** @param {string | ArrayBuffer} message */
  send(message) {
    const isText = typeof message === "string";
    this.#waiting.push(isText ? `t${message}` : `b${toBase64(new Uint8Array(message))}`);
    this.bufferedAmount += isText ? message.length : message.byteLength;
    if (!this.#isSending) this.#sendAll().catch(() => this.close());
  }

  close() {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.onclose?.();
  }

  async #listen() {
    this.#page = await ask("open");
    if (!this.#isClosed) this.onopen?.();
    while (!this.#isClosed) {
      for (const message of await ask(`${this.#page}/down`)) {
        const content = message.slice(1);
        this.onmessage?.({ data: message.startsWith("t") ? content : fromBase64(content) });
      }
    }
  }

  async #sendAll() {
    this.#isSending = true;
    while (this.#waiting.length && !this.#isClosed) {
      const text = toBase64(new TextEncoder().encode(JSON.stringify(this.#waiting)));
      [this.#waiting, this.bufferedAmount] = [[], 0];
      const headers = new Headers();
      for (let i = 0; i * PART < text.length; i++)
        headers.set(`Sightline-Part-${i}`, text.slice(i * PART, (i + 1) * PART));
      await ask(`${this.#page}/up/${this.#number++}`, headers);
    }
    this.#isSending = false;
  }
}

/** @param {string} name @param {Headers} [headers] */
async function ask(name, headers) {
  const limit = new AbortController();
  const timer = setTimeout(() => limit.abort(), ANSWERS_MS);
  try {
    const answer = await fetch(`poll/${name}`, { headers, signal: limit.signal });
    if (!answer.ok) throw new Error(answer.statusText);
    return await answer.json();
  } finally {
    clearTimeout(timer);
  }
}

/** @param {Uint8Array} bytes */
function toBase64(bytes) {
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
}

/** @param {string} text */
function fromBase64(text) {
  return Uint8Array.from(atob(text), (sign) => sign.charCodeAt(0)).buffer;
}

/** The connection to the server. It reconnects by itself, and uses plain requests if a WebSocket is refused. */

import { PolledSocket } from "./polled_socket.js";

/** @import {Answer, Frame, Play, Wish} from "./types.js" */

/** The wait before the first attempt to reconnect, and the longest wait between later attempts. */
const AGAIN_MS = 500;
const PATIENT_MS = 5000;

/** An attempt that takes longer than this is given up, because the system's own retries come at growing intervals. */
const CONNECTS_MS = 5000;

/** Voice is dropped while this many bytes wait to be sent. That is about 0.4 s of voice. */
const WAITING_BYTES = 1000;

/** @returns {WebSocket | null} null: the browser has no WebSocket, or forbids it */
function openWebSocket() {
  const address = new URL("feed", location.href);
  address.protocol = address.protocol === "https:" ? "wss:" : "ws:";
  try {
    return Object.assign(new WebSocket(address), { binaryType: "arraybuffer" });
  } catch {
    return null;
  }
}

export class Feed {
  /** @type {WebSocket | PolledSocket | null} */
  #socket = null;
  /** Whether messages can be sent now. */
  isOpen = false;
  /**
   * Whether the next attempt uses plain requests. Plain requests and WebSockets alternate until a WebSocket has worked.
   */
  #polls = false;
  #hasWebSocket = false;
  #asked = 0;
  #again_ms = AGAIN_MS;
  /** @type {Map<number, (answer: Answer) => void>} */
  #open = new Map();

  /**
   * @param {(frame: Frame) => void} take is called with each frame that is not an answer
   * @param {(connected: boolean) => void} changed is called when the connection comes or goes
   * @param {(packet: ArrayBuffer) => void} hear is called with each packet of voice
   */
  constructor(take, changed, hear) {
    this.hear = hear;
    this.take = take;
    this.changed = changed;
  }

  connect() {
    const socket = (this.#polls ? null : openWebSocket()) ?? new PolledSocket();
    this.#socket = socket;
    socket.onopen = () => {
      [this.isOpen, this.#again_ms] = [true, AGAIN_MS];
      if (!(socket instanceof PolledSocket)) this.#hasWebSocket = true;
      this.changed(true);
    };
    socket.onmessage = (/** @type {{data: string | ArrayBuffer}} */ { data }) =>
      typeof data === "string" ? this.#read(JSON.parse(data)) : this.hear(data);
    socket.onclose = () => this.hangUp();
    setTimeout(() => socket === this.#socket && !this.isOpen && this.hangUp(), CONNECTS_MS);
  }

  /** Drop the connection without waiting for the server, and open a new connection. */
  hangUp() {
    const socket = this.#socket;
    if (!socket) return;
    this.#socket = socket.onmessage = socket.onclose = null;
    this.isOpen = false;
    socket.close();
    for (const id of [...this.#open.keys()]) this.#giveUp(id, "the connection broke before an answer came", "unknown");
    this.changed(false);
    this.#polls = !this.#hasWebSocket && !(socket instanceof PolledSocket);
    setTimeout(() => this.connect(), this.#polls ? 0 : this.#again_ms);
    if (!this.#polls) this.#again_ms = Math.min(PATIENT_MS, 1.5 * this.#again_ms);
  }

  /**
   * Ask something of the team.
   * @param {Wish} wish
   * @param {(answer: Answer) => void} waits is called with each preliminary answer
   * @returns {Promise<Answer>}
   */
  ask(wish, waits) {
    return this.request({ kind: "ask", ...wish }, waits);
  }

  /**
   * Send something that the server answers.
   * @param {object} message
   * @param {(answer: Answer) => void} [waits] as for `ask`
   * @returns {Promise<Answer>}
   */
  request(message, waits) {
    const id = ++this.#asked;
    return new Promise((resolve) => {
      this.#open.set(id, (answer) => (answer.doubt === "waiting" ? waits?.(answer) : resolve(answer)));
      if (!this.#send({ ...message, id })) this.#giveUp(id, "there is no connection to the console");
    });
  }

  /** @param {ArrayBuffer} packet of voice */
  speak(packet) {
    if (this.#socket && this.isOpen && this.#socket.bufferedAmount < WAITING_BYTES) this.#socket.send(packet);
  }

  /** @param {string | null} agent the person of a crew who gets the voice from now on; null: all */
  speakTo(agent) {
    this.#send({ kind: "speak_to", agent });
  }

  /** @param {Play} how to go on with a simulation or recording */
  play(how) {
    this.#send({ kind: "play", ...how });
  }

  /** @param {object} message */
  #send(message) {
    if (!this.#socket || !this.isOpen) return false;
    this.#socket.send(JSON.stringify(message));
    return true;
  }

  /** @param {Frame} frame */
  #read(frame) {
    if (frame.kind === "answer") this.#answer(frame);
    else this.take(frame);
  }

  /** @param {number} id @param {string} text @param {Answer["doubt"]} [doubt] */
  #giveUp(id, text, doubt) {
    this.#answer({ kind: "answer", id, accepted: false, text, doubt, unanswered: true });
  }

  /** @param {Answer} answer */
  #answer(answer) {
    this.#open.get(answer.id)?.(answer);
    if (answer.doubt !== "waiting") this.#open.delete(answer.id);
  }
}

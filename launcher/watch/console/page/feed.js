/** The connection to the server. It comes back by itself, and does without a WebSocket where that is refused. */

import { PolledSocket } from "./polled_socket.js";

/** @import {Answer, Frame, Play, Wish} from "./types.js" */

/** Time until the first try to connect again, and between later ones at most. */
const AGAIN_MS = 500;
const PATIENT_MS = 5000;

/** A try that takes longer is given up: the system's own repetitions become ever rarer. */
const CONNECTS_MS = 5000;

/** Voice is dropped while this many bytes wait to be sent: about 0.4 s of it. */
const WAITING_BYTES = 1000;

/** @returns {WebSocket | null} null: the browser has none, or forbids it */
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
  /** Whether the next try is made with plain requests. The two kinds take turns until a WebSocket has worked. */
  #polls = false;
  #hasWebSocket = false;
  #asked = 0;
  #again_ms = AGAIN_MS;
  /** @type {Map<number, (answer: Answer) => void>} */
  #open = new Map();

  /**
   * @param {(frame: Frame) => void} take is called with each frame but answers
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

  /** Give the connection up without waiting for the other side, and make a new one. */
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
   * @param {(answer: Answer) => void} waits is called with each answer that another one follows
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

  /** @param {string | null} agent the person of a crew whom voice is for from now on; null: all */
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

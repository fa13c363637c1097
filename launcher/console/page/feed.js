/** The connection to the server. It comes back by itself. */

/** @import {Answer, Frame, Play, Wish} from "./types.js" */

/** Time until the first try to connect again, and between later ones at most. */
const AGAIN_MS = 500;
const PATIENT_MS = 5000;

/** A try that takes longer is given up: the system's own repetitions become ever rarer. */
const CONNECTS_MS = 10000;

/** Voice is dropped while so much waits to be sent: about 0.4 s of it. */
const WAITING_BYTES = 1000;

export class Feed {
  /** @type {WebSocket | null} */
  #socket = null;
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

  get isOpen() {
    return this.#socket?.readyState === WebSocket.OPEN;
  }

  connect() {
    const address = new URL("feed", location.href);
    address.protocol = address.protocol === "https:" ? "wss:" : "ws:";
    const socket = new WebSocket(address);
    this.#socket = socket;
    socket.onopen = () => {
      this.#again_ms = AGAIN_MS;
      this.changed(true);
    };
    socket.binaryType = "arraybuffer";
    socket.onmessage = ({ data }) => (typeof data === "string" ? this.#read(JSON.parse(data)) : this.hear(data));
    socket.onclose = () => this.hangUp();
    setTimeout(() => socket === this.#socket && !this.isOpen && this.hangUp(), CONNECTS_MS);
  }

  /** Give the connection up without waiting for the other side, and make a new one. */
  hangUp() {
    const socket = this.#socket;
    if (!socket) return;
    this.#socket = socket.onmessage = socket.onclose = null;
    socket.close();
    for (const id of [...this.#open.keys()]) this.#giveUp(id, "the connection broke before an answer came");
    this.changed(false);
    setTimeout(() => this.connect(), this.#again_ms);
    this.#again_ms = Math.min(PATIENT_MS, 1.5 * this.#again_ms);
  }

  /**
   * Ask something of the team.
   * @param {Wish} wish
   * @returns {Promise<Answer>}
   */
  ask(wish) {
    return this.request({ kind: "ask", ...wish });
  }

  /**
   * Send something that the server answers.
   * @param {object} message
   * @returns {Promise<Answer>}
   */
  request(message) {
    const id = ++this.#asked;
    return new Promise((resolve) => {
      this.#open.set(id, resolve);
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
    if (this.#socket?.readyState !== WebSocket.OPEN) return false;
    this.#socket.send(JSON.stringify(message));
    return true;
  }

  /** @param {Frame} frame */
  #read(frame) {
    if (frame.kind === "answer") this.#answer(frame);
    else this.take(frame);
  }

  /** @param {number} id @param {string} text */
  #giveUp(id, text) {
    this.#answer({ kind: "answer", id, accepted: false, text, unanswered: true });
  }

  /** @param {Answer} answer */
  #answer(answer) {
    this.#open.get(answer.id)?.(answer);
    this.#open.delete(answer.id);
  }
}

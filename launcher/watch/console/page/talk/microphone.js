/** Push-to-talk: the microphone as bare Opus packets of 20 ms, mono. */

import { audio, SAMPLES_HZ, setAudioSession } from "./sound.js";

/** @type {AudioEncoderConfig} */
const OPUS = {
  codec: "opus",
  sampleRate: SAMPLES_HZ,
  numberOfChannels: 1,
  bitrate: 20000,
  opus: { frameDuration: 20000, complexity: 5 },
};

/**
 * Opening a microphone takes long enough to lose a word. So the microphone stays open for the next sentence, but sends
 * nothing.
 */
const OPEN_MS = 60000;

/** A microphone that gives nothing but zeros for this long is dead. */
const HEARS_MS = 3000;

export const NO_OPUS = "This browser has no Opus for pages (WebCodecs). Use messages, or a newer browser.";

const NO_MICROPHONE = "The browser finds no microphone. Use messages.";

const REFUSALS = new Map([
  ["NotAllowedError", "This page may not use the microphone. Allow it in the browser’s settings."],
  ["NotFoundError", NO_MICROPHONE],
  ["OverconstrainedError", NO_MICROPHONE], // WebKit's name for this error
]);

export class Microphone {
  /** Why the microphone cannot be used; empty if it can. */
  fault = "";
  /** @type {AudioEncoder | null} */
  #encoder = null;
  /** @type {Promise<() => void> | null} resolves to the function that closes the microphone */
  #opened = null;
  /** @type {Promise<AudioWorkletNode> | null} */
  #capture = null;
  #wanted = false;
  #closing = 0;
  #samples = 0;
  /** Whether a sample other than zero has arrived. */
  #hasHeard = false;

  /** @param {(packet: ArrayBuffer) => void} send */
  constructor(send) {
    this.send = send;
  }

  get isSending() {
    return this.#encoder !== null;
  }

  async press() {
    this.#wanted = true;
    if ((await this.#prepare()) && this.#wanted) this.#encoder ??= this.#makeEncoder();
  }

  /**
   * Open the microphone and listen, without sending.
   * @returns {Promise<string>} why it cannot be used; empty if it can
   */
  async check() {
    if (!(await this.#prepare())) {
      const { fault } = this;
      this.fault = ""; // the caller shows the fault; here it would hide news of the chain
      return fault;
    }
    this.#hasHeard = false;
    for (let waited_ms = 0; !this.#hasHeard && waited_ms < HEARS_MS; waited_ms += 100) {
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
    if (!this.#wanted) this.#close();
    return this.#hasHeard ? "" : "It picks up nothing. Check whether it is muted, or use messages.";
  }

  release() {
    const encoder = this.#encoder;
    [this.#wanted, this.#encoder] = [false, null];
    encoder?.flush().then(
      () => encoder.close(),
      () => {}, // its own callback has reported the fault
    );
    this.#closing = setTimeout(() => this.#close(), OPEN_MS);
  }

  /** Open the microphone unless it is open. Return whether it can be used. */
  async #prepare() {
    clearTimeout(this.#closing);
    try {
      if (!("AudioEncoder" in window && (await AudioEncoder.isConfigSupported(OPUS)).supported)) {
        this.fault = NO_OPUS;
        return false;
      }
      this.#opened ??= this.#open();
      await this.#opened;
      this.fault = "";
    } catch (fault) {
      this.#close();
      const { name, message } = /** @type {Error} */ (fault);
      this.fault = REFUSALS.get(name) ?? `The microphone cannot be opened (${message}). Use messages.`;
    }
    return !this.fault;
  }

  async #open() {
    setAudioSession(true);
    const stream = await navigator.mediaDevices.getUserMedia({ audio: { channelCount: 1, echoCancellation: true } });
    this.#capture ??= this.#makeCapture();
    const source = audio.createMediaStreamSource(stream);
    source.connect(await this.#capture);
    for (const track of stream.getTracks()) {
      track.onended = () => {
        this.fault = "The microphone was taken away. Press again.";
        this.release();
        this.#close();
      };
    }
    return () => {
      source.disconnect();
      for (const track of stream.getTracks()) track.stop();
    };
  }

  #close() {
    this.#opened
      ?.then((close) => close())
      .catch(() => {}) // it has never been open
      .then(() => setAudioSession(this.#opened !== null));
    this.#opened = null;
  }

  async #makeCapture() {
    await audio.audioWorklet.addModule(new URL("capture.js", import.meta.url));
    const node = new AudioWorkletNode(audio, "capture", { channelCount: 1, channelCountMode: "explicit" });
    node.port.onmessage = ({ data }) => this.#encode(data);
    // The node is silent, but some browsers run only nodes that lead to the loudspeaker.
    node.connect(audio.destination);
    return node;
  }

  #makeEncoder() {
    const encoder = new AudioEncoder({
      output: (chunk) => {
        const packet = new ArrayBuffer(chunk.byteLength);
        chunk.copyTo(packet);
        this.send(packet);
      },
      error: (fault) => {
        [this.#encoder, this.fault] = [null, `The browser cannot encode the voice (${fault.message}). Use messages.`];
      },
    });
    encoder.configure(OPUS);
    return encoder;
  }

  /** @param {Float32Array<ArrayBuffer>} data */
  #encode(data) {
    this.#hasHeard ||= data.some((sample) => sample !== 0);
    if (!this.#encoder) return;
    const block = new AudioData({
      format: "f32-planar",
      sampleRate: SAMPLES_HZ,
      numberOfChannels: 1,
      numberOfFrames: data.length,
      timestamp: Math.round((1e6 * this.#samples) / SAMPLES_HZ),
      data,
    });
    this.#samples += data.length;
    this.#encoder.encode(block);
    block.close();
  }
}

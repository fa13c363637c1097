/** Push-to-talk: the microphone as bare Opus packets of 20 ms, mono. */

import { audio, SAMPLES_HZ } from "./sound.js";

/** @type {AudioEncoderConfig} */
const OPUS = {
  codec: "opus",
  sampleRate: SAMPLES_HZ,
  numberOfChannels: 1,
  bitrate: 20000,
  opus: { frameDuration: 20000, complexity: 5 },
};

/** To open a microphone takes long enough to lose a word. So it stays open for the next sentence, and sends nothing. */
const OPEN_MS = 60000;

export const NO_OPUS = "This browser has no Opus for pages (WebCodecs). Use messages, or a newer browser.";

export class Microphone {
  /** Why it cannot be used; empty if it can. */
  fault = "";
  /** @type {AudioEncoder | null} */
  #encoder = null;
  /** @type {Promise<() => void> | null} resolves to what closes the microphone */
  #opened = null;
  /** @type {Promise<AudioWorkletNode> | null} */
  #capture = null;
  #wanted = false;
  #closing = 0;
  #samples = 0;

  /** @param {(packet: ArrayBuffer) => void} send */
  constructor(send) {
    this.send = send;
  }

  get isSending() {
    return this.#encoder !== null;
  }

  async press() {
    this.#wanted = true;
    clearTimeout(this.#closing);
    try {
      if (!("AudioEncoder" in window && (await AudioEncoder.isConfigSupported(OPUS)).supported)) {
        this.fault = NO_OPUS;
        return;
      }
      this.#opened ??= this.#open();
      await this.#opened;
      this.fault = "";
      if (this.#wanted) this.#encoder ??= this.#makeEncoder();
    } catch (fault) {
      this.#opened = null;
      this.fault =
        /** @type {Error} */ (fault).name === "NotAllowedError"
          ? "This page may not use the microphone. Allow it in the browser’s settings."
          : `The microphone cannot be opened (${/** @type {Error} */ (fault).message}). Use messages.`;
    }
  }

  release() {
    const encoder = this.#encoder;
    [this.#wanted, this.#encoder] = [false, null];
    encoder?.flush().then(
      () => encoder.close(),
      () => {}, // its own callback has told the fault
    );
    this.#closing = setTimeout(() => this.#close(), OPEN_MS);
  }

  async #open() {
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
    this.#opened?.then(
      (close) => close(),
      () => {}, // it has never been open
    );
    this.#opened = null;
  }

  async #makeCapture() {
    await audio.audioWorklet.addModule(new URL("capture.js", import.meta.url));
    const node = new AudioWorkletNode(audio, "capture", { channelCount: 1, channelCountMode: "explicit" });
    node.port.onmessage = ({ data }) => this.#encode(data);
    node.connect(audio.destination); // it stays silent; some browsers run only what leads to the loudspeaker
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

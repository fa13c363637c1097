/** Plays Opus packets as they arrive, behind a small jitter buffer. */

import { NO_OPUS } from "./microphone.js";
import { audio, isMuted, SAMPLES_HZ } from "./sound.js";

/** Playback begins this long after the first packet, so that later packets may be late by the same time. */
const BUFFER_S = 0.08;

/** Sound that would have to wait for longer than this is dropped. */
const LATE_S = 0.4;

/** A speaker counts as speaking for this long after a packet. */
const LINGERS_MS = 500;

export class Speaker {
  /** Why it cannot play; empty if it can. */
  fault = "";
  /** @type {AudioDecoder | null} */
  #decoder = null;
  #next_s = 0;
  #heard_ms = -Infinity;

  get isHearing() {
    return performance.now() < this.#heard_ms + LINGERS_MS;
  }

  /** @param {ArrayBuffer} packet */
  play(packet) {
    this.#heard_ms = performance.now();
    if (!("AudioDecoder" in window)) this.fault = NO_OPUS;
    else if (packet.byteLength && !isMuted()) {
      if (this.#decoder?.state !== "configured") this.#decoder = this.#makeDecoder(); // a bad packet closes a decoder
      const timestamp = Math.round(1000 * this.#heard_ms);
      this.#decoder.decode(new EncodedAudioChunk({ type: "key", timestamp, data: packet }));
    }
  }

  #makeDecoder() {
    const decoder = new AudioDecoder({
      output: (sound) => this.#schedule(sound),
      error: ({ name }) => {
        this.fault = name === "NotSupportedError" ? NO_OPUS : "Voice has arrived that is not Opus.";
      },
    });
    decoder.configure({ codec: "opus", sampleRate: SAMPLES_HZ, numberOfChannels: 1 });
    return decoder;
  }

  /** @param {AudioData} sound */
  #schedule(sound) {
    const buffer = new AudioBuffer({ length: sound.numberOfFrames, sampleRate: sound.sampleRate });
    sound.copyTo(buffer.getChannelData(0), { planeIndex: 0, format: "f32-planar" });
    sound.close();
    this.fault = "";
    if (this.#next_s < audio.currentTime) this.#next_s = audio.currentTime + BUFFER_S;
    if (this.#next_s > audio.currentTime + LATE_S) return;
    const source = new AudioBufferSourceNode(audio, { buffer });
    source.connect(audio.destination);
    source.start(this.#next_s);
    this.#next_s += buffer.duration;
  }
}

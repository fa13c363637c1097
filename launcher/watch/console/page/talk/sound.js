/** The page's loudspeaker and its tones. Browsers keep a page silent until somebody has touched it. */

/** The rate of Opus. */
export const SAMPLES_HZ = 48000;

/** @typedef {[pitch_hz: number, lasts_s: number][]} Tune a pitch of 0 is a rest */

export const audio = new AudioContext({ sampleRate: SAMPLES_HZ, latencyHint: "interactive" });

// An iPhone also stops the sound for a call, or while the page is hidden.
for (const chance of ["pointerdown", "pointerup", "click", "keydown", "visibilitychange"]) {
  window.addEventListener(chance, () => audio.resume().catch(() => {}), { capture: true });
}

/**
 * Tell an iPhone what the sound is for. Otherwise its silent switch mutes the page.
 * @param {boolean} records whether the microphone is open
 */
export function setAudioSession(records) {
  const { audioSession } = /** @type {any} */ (navigator);
  if (audioSession) audioSession.type = records ? "play-and-record" : "playback";
}

setAudioSession(false);

export function isMuted() {
  return audio.state !== "running";
}

/** @param {Tune} tune */
export function playTune(tune) {
  if (isMuted()) return; // otherwise the tune would sound later, when it is out of date
  let at_s = audio.currentTime;
  for (const [pitch_hz, lasts_s] of tune) {
    if (pitch_hz) {
      const tone = new OscillatorNode(audio, { type: "triangle", frequency: pitch_hz });
      const loudness = new GainNode(audio, { gain: 0 });
      loudness.gain.setTargetAtTime(0.6, at_s, 0.005); // a sudden change would click
      loudness.gain.setTargetAtTime(0, at_s + lasts_s - 0.03, 0.005);
      tone.connect(loudness).connect(audio.destination);
      tone.start(at_s);
      tone.stop(at_s + lasts_s);
    }
    at_s += lasts_s;
  }
}

/** Play a tune, and vibrate in its rhythm where the device can. @param {Tune} tune */
export function signal(tune) {
  playTune(tune);
  if (navigator.userActivation?.hasBeenActive === false) return;
  navigator.vibrate?.(tune.flatMap(([pitch_hz, lasts_s]) => (pitch_hz ? [1000 * lasts_s, 50] : [0, 1000 * lasts_s])));
}

/** Says a few words, where the browser can speak. */

/** Whether the browser has a voice. The list of voices may stay empty for a moment after the page's first query. */
export function canSpeak() {
  return Boolean(window.speechSynthesis?.getVoices().length);
}

/** Interrupt any speech, and say a text. An empty text only interrupts. @param {string} text */
export function say(text) {
  const speech = window.speechSynthesis;
  if (!speech) return;
  if (speech.speaking || speech.pending) speech.cancel();
  if (!text) return;
  const words = new SpeechSynthesisUtterance(text);
  words.lang = "en";
  // Other voices need the internet.
  const local = speech.getVoices().filter(({ lang, localService }) => localService && lang.startsWith("en"));
  const voice = local.find((one) => one.default) ?? local.find(({ lang }) => /^en.US/.test(lang)) ?? local[0];
  if (voice) [words.voice, words.lang] = [voice, voice.lang];
  speech.speak(words);
}

/** Pause and speed of simulations and recordings. */

/** @import {OperatorConsole} from "./console.js" */
/** @import {Playing} from "./types.js" */

export const SPEEDS = [0.25, 0.5, 1, 2, 4, 8, 16];

const frame = /** @type {HTMLElement} */ (document.getElementById("player"));
const pause = /** @type {HTMLButtonElement} */ (document.getElementById("pause"));
const speed = /** @type {HTMLSelectElement} */ (document.getElementById("speed"));

/** @param {OperatorConsole} page */
export function showPlayer(page) {
  speed.append(...SPEEDS.map((value) => new Option(`${value}×`, String(value))));
  speed.onchange = () => page.feed.play({ speed: Number(speed.value) });
  pause.onclick = () => {
    if (!page.playing) return;
    page.feed.play(isOver(page.playing) ? { at_s: 0, paused: false } : { paused: !page.playing.paused });
  };
}

/** @param {Playing} playing */
function isOver({ at_s, duration_s }) {
  return at_s > duration_s - 0.01; // the time is reported in thousandths of a second
}

/** @param {Playing} playing */
export function setPlaying(playing) {
  const stands = playing.paused || isOver(playing);
  frame.hidden = false;
  pause.textContent = stands ? "▶" : "❚❚";
  pause.ariaLabel = stands ? "Play" : "Pause";
  speed.value = String(playing.speed);
}

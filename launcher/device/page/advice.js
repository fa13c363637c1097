/** Shows the advice, and signals each change. */

import { part, setText } from "./lists.js";
import { signal } from "./talk/sound.js";
import { describeWay, drawWay } from "./way.js";
import { ADVICE } from "./words.js";

/** @import {Tune} from "./talk/sound.js" */
/** @import {Advice} from "./types.js" */

/** @type {Record<Advice["what"] | "none", Tune>} each has a rhythm of its own, for a phone that only vibrates */
// biome-ignore format: one tune a line
const TUNES = {
  go: [[660, 0.1], [990, 0.15]],
  slow: [[590, 0.3], [0, 0.15], [590, 0.3]],
  wait: [[440, 0.9]],
  back: [[880, 0.2], [660, 0.2], [440, 0.2], [0, 0.1], [880, 0.2], [660, 0.2], [440, 0.2]],
  none: [[330, 0.15], [0, 0.1], [330, 0.15], [0, 0.1], [330, 0.15], [0, 0.1], [330, 0.15]],
};

/**
 * @param {Advice | null} advice null: none is in force
 * @param {string} whyNone
 */
export function showAdvice(advice, whyNone) {
  const what = advice?.what ?? "none";
  if (document.body.dataset.advice !== what) signal(TUNES[what]);
  document.body.dataset.advice = what;
  const title = advice ? ADVICE[advice.what] : "No advice";
  document.title = `${title} · Sightline`;
  setText(part("title"), title);
  const for_s = advice?.for_s ?? null;
  part("detail").classList.toggle("time", for_s !== null);
  if (!advice) setText(part("detail"), whyNone);
  else if (for_s !== null) setText(part("detail"), `for about ${Math.max(1, Math.round(for_s))} s`);
  else setText(part("detail"), `${advice.text.replace(`${title}.`, "")} ${describeWay(advice.way)}`.trim());
  drawWay(part("way"), advice?.way ?? []);
}

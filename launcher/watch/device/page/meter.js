/** The signal meter. It shows how well the team's best radio receives the person's radio. */

import { part, setText } from "./lists.js";
import { gradeOf, inDbm } from "./signal_words.js";
import { sentence, shortened } from "./words.js";

/** @import {SignalFrame} from "./types.js" */

/**
 * @param {SignalFrame | null} frame null: the server has sent no signal yet
 * @param {boolean} isCutOff whether the base station does not answer; a strong signal must not reassure then
 */
export function showMeter(frame, isCutOff) {
  let [bars, words] = [0, "no signal is measured"];
  if (frame?.signal_dbm) {
    const graded = gradeOf(frame.signal_dbm, frame.scale);
    const reading = `${inDbm(frame.signal_dbm)} at ${shortened(frame.radio, 12)}`;
    [bars, words] = isCutOff ? [0, `no contact: ${reading}`] : [graded.bars, `${graded.grade} signal: ${reading}`];
  }
  part("bars")
    .querySelectorAll("i")
    .forEach((bar, i) => {
      bar.classList.toggle("lit", i < bars);
    });
  setText(part("reading"), sentence(words));
}

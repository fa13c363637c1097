/** Shows the advice, or the person's mayday in its place. */

import { part, setText } from "./lists.js";
import { describeWay, drawWay } from "./way.js";
import { ADVICE, counselOf, isWithheld, PUT_DOWN } from "./words.js";

/** @import {Building} from "./building.js" */
/** @import {Advice} from "./types.js" */

/**
 * @param {Advice | null} advice null: none is in force
 * @param {string} whyNone
 * @param {Building} building
 */
export function showAdvice(advice, whyNone, building) {
  document.body.dataset.advice = advice?.what ?? "none";
  const counsel = advice && counselOf(advice);
  const title = counsel ? ADVICE[counsel] : "No advice";
  document.title = `${title} · Sightline`;
  setText(part("title"), title);
  const for_s = counsel === "move" ? null : (advice?.for_s ?? null); // the text says where, and for how long
  part("detail").classList.toggle("time", for_s !== null);
  if (!advice) setText(part("detail"), whyNone);
  else if (for_s !== null) setText(part("detail"), `for about ${Math.max(1, Math.round(for_s))} s`);
  else setText(part("detail"), `${advice.text.replace(`${title}.`, "")} ${describeWay(advice.way, building)}`.trim());
  drawWay(
    part("way"),
    (advice?.way ?? []).map((position) => building.inFrame(position)),
  );
}

const WHERE = "By a wall, clear of doors, with a view both ways.";

/**
 * Ask the person to put a radio down. The advice itself applies to a person who keeps the radio.
 * @param {Advice} advice
 */
export function showRouterRequest(advice) {
  document.body.dataset.advice = "router";
  document.title = `${PUT_DOWN} · Sightline`;
  setText(part("title"), PUT_DOWN);
  part("detail").classList.remove("time");
  setText(part("detail"), `${WHERE} Otherwise: ${advice.text}`);
  drawWay(part("way"), []);
}

/**
 * Show an open mayday. A caller is not told to walk on, but is still told how to get back into contact.
 * @param {string} progress how far the call has come
 * @param {boolean} isAcknowledged
 * @param {Advice | null} advice null: none is in force
 * @param {Building} building
 * @returns {string} the part of the advice that is still shown
 */
export function showMayday(progress, isAcknowledged, advice, building) {
  document.body.dataset.advice = isAcknowledged ? "acknowledged" : "mayday";
  document.title = "MAYDAY · Sightline";
  setText(part("title"), "Mayday");
  part("detail").classList.remove("time");
  setText(part("detail"), progress);
  const way = advice?.what === "back" ? advice.way : [];
  drawWay(
    part("way"),
    way.map((position) => building.inFrame(position)),
  );
  if (!advice || isWithheld(advice.what)) return "";
  return advice.what === "back" ? `${advice.text} ${describeWay(way, building)} Stay if you cannot move.` : advice.text;
}

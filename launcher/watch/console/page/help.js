/** A short list of signs and keys. */

import { drawSample, LOOKS } from "./map/corrections.js";
import { BEYOND, COVERED, LOSSY } from "./map/coverage.js";
import { drawStub } from "./map/elsewhere.js";
import { ESTIMATOR } from "./map/estimator_answer.js";
import { drawGapMark } from "./map/gap_marks.js";
import { drawGround, drawIntention } from "./map/intentions.js";
import { drawCabin, drawSteps } from "./map/joints.js";
import { LIKELY_SIGNS } from "./map/likely_place.js";
import { drawBase, drawLink, drawPerson, drawRobot, drawRouter } from "./map/marks.js";
import { prepared } from "./map/palette.js";
import { REGION } from "./map/persons.js";
import { KEEP_OUT, SLOW } from "./map/zones.js";
import { hasPersons, theAgent } from "./naming.js";

/** @import {Palette} from "./map/palette.js" */
/** @import {Point} from "./types.js" */

/** @typedef {{keys: string[], shown: string, does: string, run: (key: string) => void}} Key */
/** @typedef {(context: CanvasRenderingContext2D, colours: Palette) => void} Drawing */

const robot = { radius: 9, heading_rad: 0, relay: true, there: true };

/** @param {import("./map/gap_marks.js").GapMark} mark @param {boolean} there @returns {Drawing} */
const marked = (mark, there) => (context, colours) => {
  drawGapMark(context, [32, 16], 7, mark, colours);
  drawRobot(context, [32, 16], { ...robot, radius: 7, heading_rad: null, there, mode: "arrived" }, colours);
};

/** @type {[string | (() => string), Drawing][]} the entries on ranges and steps, which only persons have */
const ESTIMATE_SIGNS = [REGION, ...LIKELY_SIGNS, ESTIMATOR].map(({ meaning, draw }) => [
  meaning,
  (context, colours) => draw(context, [32, 16], colours),
]);

/** @type {[string | (() => string), Drawing][]} */
const SIGNS = [
  ["base station", (context, colours) => drawBase(context, [32, 16], colours)],
  [
    () => `${theAgent()}’s estimated position`,
    (context, colours) => drawPerson(context, [32, 16], colours, true, !hasPersons()),
  ],
  [
    "the same, but old, or the room is not certain",
    (context, colours) => drawPerson(context, [32, 16], colours, false, !hasPersons()),
  ],
  ...ESTIMATE_SIGNS,
  ["relay, moving", (context, colours) => drawRobot(context, [32, 16], { ...robot, mode: "moving" }, colours)],
  [
    "robot that does not relay, arrived",
    (context, colours) => drawRobot(context, [32, 16], { ...robot, relay: false, mode: "arrived" }, colours),
  ],
  [
    "robot that holds or waits",
    (context, colours) => drawRobot(context, [32, 16], { ...robot, relay: false, mode: "holding" }, colours),
  ],
  [
    "robot without contact, beyond a gap, or not localised",
    (context, colours) => drawRobot(context, [32, 16], { ...robot, there: false, mode: null }, colours),
  ],
  ["router", (context, colours) => drawRouter(context, [32, 16], colours)],
  ["robot that the chain cannot do without", marked("indispensable", true)],
  ["silent robot, where it was last heard", marked("silent", false)],
  ["robot that closes a gap", marked("closes", true)],
  ["robot beyond the gap that should be closing it", marked("should close", false)],
  [
    "where a robot wants to be, every 0.3 s",
    (context, colours) =>
      drawIntention(
        context,
        [4, 20, 34, 45, 53, 58].map((x) => [x, 16]),
        colours.robot,
      ),
  ],
  ["ground that a robot holds", (context, colours) => drawGround(context, [[18, 16, 46, 16, 10]], colours.robot)],
  ["link that holds", (context, colours) => drawLink(context, [8, 16], [56, 16], "sees", colours)],
  [
    "planned link that the route does not take",
    (context, colours) => drawLink(context, [8, 16], [56, 16], "planned", colours),
  ],
  ["broken link", (context, colours) => drawLink(context, [4, 16], [60, 16], "gap", colours)],
  ...[...LOOKS, KEEP_OUT, SLOW, COVERED, LOSSY, BEYOND].map(
    (look) =>
      /** @type {[string, Drawing]} */ ([
        look.meaning,
        (context, colours) => drawSample(context, look, [14, 7, 36, 18], colours),
      ]),
  ),
];

/** @param {number[]} xs @param {number[]} ys @returns {Point[]} */
const points = (xs, ys) => xs.map((x, i) => [x, ys[i]]);

/** @type {[string, Drawing][]} */
const BUILDING_SIGNS = [
  [
    "link to the storey above, or a higher one",
    (context, colours) => drawStub(context, [8, 16], [50, 16], true, "sees", colours),
  ],
  [
    "stairs; the arrows point up",
    (context, colours) => drawSteps(context, { path: points([6, 58], [16, 16]), width_m: 22 }, 1, colours),
  ],
  ["lift", (context, colours) => drawCabin(context, points([20, 44, 44, 20], [4, 4, 28, 28]), 1, colours)],
];

/**
 * @param {HTMLDialogElement} dialog
 * @param {Key[]} keys
 * @param {Palette} colours
 * @param {boolean} hasStoreys
 */
export function showHelp(dialog, keys, colours, hasStoreys) {
  const close = document.createElement("button");
  close.textContent = "Close";
  close.onclick = () => dialog.close();
  /** @type {[HTMLCanvasElement, Drawing][]} */
  const drawings = [];
  const possible = SIGNS.filter((sign) => hasPersons() || !ESTIMATE_SIGNS.includes(sign));
  const signs = [...possible, ...(hasStoreys ? BUILDING_SIGNS : [])].map(([does, draw]) => {
    const canvas = document.createElement("canvas");
    drawings.push([canvas, draw]);
    return row(canvas, typeof does === "string" ? does : does());
  });
  const pressed = keys.map(({ shown, does }) => {
    const key = document.createElement("kbd");
    key.textContent = shown;
    return row(key, does);
  });
  dialog.replaceChildren(heading("Symbols", "keys-title"), list(signs), heading("Keys"), list(pressed), close);
  dialog.showModal();
  dialog.scrollTop = 0; // focusing the last button has scrolled the dialog
  for (const [canvas, draw] of drawings) draw(prepared(canvas), colours);
}

/** @param {string} text @param {string} [id] */
function heading(text, id) {
  const title = document.createElement("h2");
  title.textContent = text;
  if (id) title.id = id;
  return title;
}

/** @param {HTMLElement[]} rows */
function list(rows) {
  const all = document.createElement("dl");
  all.append(...rows);
  return all;
}

/** @param {HTMLElement} sign @param {string} does */
function row(sign, does) {
  const [pair, term, words] = ["div", "dt", "dd"].map((tag) => document.createElement(tag));
  term.append(sign);
  words.textContent = does;
  pair.append(term, words);
  return pair;
}

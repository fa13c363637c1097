/** The steps from a plan to an answer: what each asks, and when it can be taken. */

/** @import {Draft, Step, Tool} from "./drafts.js" */

/** @type {Record<Step, {label: string, title: string, tool: Tool, detail?: string}>} in their order */
export const STEPS = {
  plan: {
    label: "Plan",
    title: "Choose the plan of your floor",
    tool: "move",
    detail: "In a few minutes you will know how many robots it needs.",
  },
  scale: { label: "Scale", title: "Set the scale", tool: "ruler" },
  floor: { label: "Floor", title: "Check the floor", tool: "move" },
  lay: { label: "Align", title: "Lay it over the storey below", tool: "shift" },
  rooms: { label: "Rooms", title: "Name the rooms", tool: "name" },
  stairs: { label: "Stairs", title: "Join the storeys", tool: "stairs" },
  places: { label: "Start", title: "Place base station and person", tool: "base" },
  robots: {
    label: "Robots",
    title: "Choose the robots",
    tool: "move",
    detail: "Take the kind that is most like yours. You can change its figures in the scenario later.",
  },
  run: {
    label: "Run",
    title: "Save it and try it",
    tool: "move",
    detail: "Both trials are simulated, and save map and scenario first.",
  },
};

/** @type {Record<Tool, string>} */
const HINTS = {
  move: "Green is what Sightline took for floor. Correct it with the tools where it is wrong.",
  ruler: "Click two points whose distance you know, and type that distance.",
  wall: "Drag along the wall that is missing, or click its two ends.",
  door: "Click on a wall to open a door of 1 m. Drag along the wall for a wider one.",
  erase: "Drag a box over what is no wall. All of the box becomes floor.",
  block: "Drag a box over a shaft or tall furniture. Nobody walks or sees through it.",
  clear: "Drag a box over stairs, a void or glass. It stops wheels, but not sight.",
  shift: "Click a corner of this storey, and then the same corner of the purple storey.",
  turn: "If it lies askew, click a far corner of this storey, and then the same corner of the purple one.",
  stairs: "Click the middle of the first step. The other storey then shows, for a click on the last step.",
  lift: "Drag a box over the cabin and its doorway. The lift stops on each storey whose floor the box reaches.",
  name: "Click in a room and type its name. Alarms and reports will use it.",
  base: "Click where the base station stands, or keep the suggestion.",
  start: "Click where the person starts, or keep the suggestion.",
};

export const ORDER = /** @type {Step[]} */ (Object.keys(STEPS));

/** The steps that a draft has. @param {Draft | null} draft */
export function stepsOf(draft) {
  return ORDER.filter((step) => draft?.building || (step !== "lay" && step !== "stairs"));
}

/**
 * What the user is to do now.
 * @param {Step} step
 * @param {Tool} tool
 * @param {Draft | null} draft
 */
export function instruct(step, tool, draft) {
  if (step === "plan" && draft?.levels.length) {
    return `This file has several ${draft.is_picture ? "pages. Choose one" : "levels. Choose one, or all"}.`;
  }
  if (step === "floor" && tool === "move" && !draft?.floor) {
    return "No floor was found. Check the scale, read the plan differently, or draw the floor with “Erase”.";
  }
  if (step === "floor" && tool === "move" && draft?.doubts.length) {
    return "Green is floor, and orange is in doubt. Answer each question with one click.";
  }
  return STEPS[step].detail ?? HINTS[tool];
}

/** @param {Step} step @param {Draft | null} draft */
export function isOpen(step, draft) {
  if (step === "plan" || !draft) return step === "plan";
  if (step === "scale") return draft.is_picture && draft.bounds !== null;
  if (step === "floor") return draft.floor !== null || (draft.bounds !== null && !draft.needs_scale);
  if (step === "lay") return draft.floor !== null && Boolean(draft.building?.beneath);
  if (step === "stairs") return draft.floor !== null && draft.building !== null;
  return draft.floor !== null;
}

/**
 * The nearest step that can be taken.
 * @param {Step} step
 * @param {1 | -1} direction
 * @param {Draft | null} draft
 */
export function beside(step, direction, draft) {
  const order = direction > 0 ? ORDER : ORDER.toReversed();
  return order.slice(order.indexOf(step) + 1).find((other) => isOpen(other, draft));
}

/** @param {Draft} draft of a plan that has just been opened @returns {Step} */
export function firstStep(draft) {
  if (draft.levels.length) return "plan";
  if (draft.needs_scale) return "scale";
  return isOpen("floor", draft) ? "floor" : "plan";
}

/** @param {Step} step */
export function showsTeam(step) {
  return ORDER.indexOf(step) >= ORDER.indexOf("places");
}

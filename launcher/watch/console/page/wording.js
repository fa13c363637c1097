/** Rewords the page's sentences, which are written about a person, for an agent that is a robot. */

/** @import {Mission} from "./types.js" */

/** @type {(NonNullable<Mission["wording"]> & {finder: RegExp}) | null} of the mission that is shown */
let wording = null;

/** @type {[Node, string][] | null} the texts and attributes of index.html that speak of a person, as they came */
let fixed = null;

/** A text as it is to be shown. Users' messages must not pass through here. @param {string} text */
export function reword(text) {
  return wording ? text.replace(wording.finder, (found) => wording?.phrases[found] ?? found) : text;
}

/** Whether an agent is a robot. @param {string} name */
export function isRobot(name) {
  return wording?.robots.includes(name) ?? false;
}

/** Whether any agent is a person. */
export function hasPersons() {
  return wording?.has_persons ?? true;
}

/** Use the wording of a mission from now on, also for the page's fixed texts. @param {Mission["wording"]} told */
export function setWording(told) {
  wording = told ? { ...told, finder: new RegExp(told.pattern, "g") } : null;
  fixed ??= [...document.body.querySelectorAll("*")]
    .flatMap((one) => [...one.childNodes, one.getAttributeNode("title"), one.getAttributeNode("aria-label")])
    .flatMap((node) =>
      node?.nodeValue?.match(/person/i) ? [/** @type {[Node, string]} */ ([node, node.nodeValue])] : [],
    );
  for (const [node, text] of fixed) node.nodeValue = reword(text);
}

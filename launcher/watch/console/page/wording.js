/** Rewords the page's sentences, which are written about a person, for an agent that is a robot. */

/** @import {Mission} from "./types.js" */

/** @type {{pattern: RegExp, phrases: Record<string, string>} | null} of the mission that is shown */
let wording = null;

/** @type {[Node, string][] | null} the texts and attributes of index.html that speak of a person, as they came */
let fixed = null;

/** A text as it is to be shown. Users' messages must not pass through here. @param {string} text */
export function reword(text) {
  return wording ? text.replace(wording.pattern, (found) => wording?.phrases[found] ?? found) : text;
}

/** Use the wording of a mission from now on, also for the page's fixed texts. @param {Mission["wording"]} told */
export function setWording(told) {
  wording = told ? { pattern: new RegExp(told.pattern, "g"), phrases: told.phrases } : null;
  fixed ??= [...document.body.querySelectorAll("*")]
    .flatMap((one) => [...one.childNodes, one.getAttributeNode("title"), one.getAttributeNode("aria-label")])
    .flatMap((node) =>
      node?.nodeValue?.match(/person/i) ? [/** @type {[Node, string]} */ ([node, node.nodeValue])] : [],
    );
  for (const [node, text] of fixed) node.nodeValue = reword(text);
}

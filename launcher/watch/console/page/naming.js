/** What sentences call the agents of the mission that is shown, as in agents/core/naming.py. */

/** @import {Mission} from "./types.js" */

/** @type {Mission["naming"]} */
let naming = { robots: [], has_persons: true };

/** The noun that is true of all agents. */
export function noun() {
  return naming.robots.length ? "agent" : "person";
}

/** The words for the agent in a general sentence: "the person", "the agent", or the name of the only robot. */
export function theAgent(article = "the") {
  const [first, second] = naming.robots;
  return naming.has_persons || second || first === "agent" ? `${article} ${noun()}` : first;
}

/** Whether an agent is a robot. @param {string} name */
export function isRobot(name) {
  return naming.robots.includes(name);
}

/** Whether any agent is a person. */
export function hasPersons() {
  return naming.has_persons;
}

/** Use the words of a mission from now on, also for the controls of index.html. @param {Mission["naming"]} told */
export function setNaming(told) {
  naming = told;
  const who = theAgent();
  /** @type {[string, "ariaLabel" | "title" | "textContent", string][]} */
  const texts = [
    ["#route", "ariaLabel", `The chain from the base station to ${who}`],
    ["#badges", "ariaLabel", `The ${noun()}s`],
    ["#with-person", "title", `Go from storey to storey with ${who} (S)`],
    ["#with-person", "textContent", `With the ${noun()}`],
    ["#follow", "title", `Keep ${who}, or the selected robot, in the centre (F)`],
    ["#text", "ariaLabel", `Message to ${who}`],
    ["#crew h2", "textContent", naming.robots.length ? "Agents" : "Persons"],
  ];
  for (const [selector, property, text] of texts) {
    /** @type {HTMLElement} */ (document.querySelector(selector))[property] = text;
  }
}

/** Shows the state of each person of a crew, in the page's header and in a list. */

import { linkKey } from "./link_reports.js";
import { fill, keep } from "./lists.js";
import { describeReading } from "./signal_curves.js";
import { instructionsOf } from "./standing_orders.js";
import { whereIs } from "./whereabouts.js";
import { headlineOf, isWithheld, lasting, reasonOfAdvice, shortened } from "./words.js";

/** @import {Moment, Peer, Person, PersonContact, PersonState, Standing} from "./types.js" */

/** @type {Partial<Record<PersonState, string>>} what an operator must be told besides the contact */
const STATES = { at_risk: "at risk", given_up: "given up", sought: "searched for" };

/**
 * The state of a person of a crew, and a few words that describe it.
 * @param {{contact: Pick<PersonContact, "holds" | "state"> | null, outside: boolean}} person
 * @returns {{standing: Standing | "outside", words: string, note: string}} `note` is empty if all is well
 */
export function standingOf({ contact, outside }) {
  if (outside) return { standing: "outside", words: "outside", note: "outside" };
  const state = (contact && STATES[contact.state]) ?? "";
  const and = (/** @type {string} */ words) => (state ? `${words}, ${state}` : words);
  if (!contact || contact.holds === null)
    return { standing: "unsure", words: and("unknown"), note: state || "unknown" };
  if (!contact.holds) return { standing: "broken", words: and("no contact"), note: state || "no contact" };
  const isShaky = contact.state === "at_risk" || contact.state === "given_up";
  return { standing: isShaky ? "shaky" : "held", words: and("in contact"), note: isShaky ? state : "" };
}

/**
 * The reason why the team gives a person priority over the others, if there is one.
 * @param {Moment} moment
 * @param {string} name
 */
export function priorityOf(moment, name) {
  const orders = instructionsOf(moment).flatMap(({ what, agent }) => (agent === name ? [what] : []));
  return orders.includes("mayday") ? "mayday" : orders.includes("prefer") ? "preferred" : "";
}

/**
 * A badge for each person in the page's head.
 * @param {HTMLElement} list
 * @param {Moment | null} moment
 */
export function showBadges(list, moment) {
  keep(
    list,
    moment?.isCrew ? moment.persons : [],
    ({ name }) => name,
    (entry, person) => {
      const { standing, words } = standingOf(person);
      entry.className = standing;
      entry.title = `${person.name}: ${words}`;
      entry.textContent = shortened(person.name, 12);
    },
  );
}

/**
 * @param {HTMLElement} list
 * @param {Moment} moment
 * @param {string[]} calling the persons whose mayday is open
 * @param {string | null} selected
 * @param {(peer: Peer, button: HTMLElement) => void} choose
 */
export function showPersons(list, moment, calling, selected, choose) {
  keep(
    list,
    moment.isCrew ? moment.persons : [],
    ({ name }) => name,
    (entry, person) => {
      if (!entry.children.length) entry.append(document.createElement("button"));
      const button = /** @type {HTMLButtonElement} */ (entry.children[0]);
      const [{ name }, { standing, words }] = [person, standingOf(person)];
      const priority = person.outside ? "" : priorityOf(moment, name);
      fill(button, [
        ["b", shortened(name, 14)],
        ["em", priority],
        ["span", words],
        ["small", person.outside ? "" : details(person, moment, calling.includes(name))],
      ]);
      button.className = `${standing} ${priority}`;
      button.ariaPressed = String(name === selected);
      const peer = moment.peers.get(name);
      button.onclick = () => peer && choose(peer, button);
    },
  );
}

/**
 * The last link of a person's route, with its measured signal. Without contact, the time since contact was lost.
 * @param {Person} person
 * @param {Moment} moment
 */
export function describeLink({ contact }, { signals, signalScale, reviewed }) {
  if (!contact?.holds) return contact && !reviewed ? `for ${lasting(contact.since_s)}` : "";
  if (!contact.route.length) return "";
  const reading = signals.get(linkKey(contact.route.slice(-2)));
  return `via ${contact.route.at(-2)}${reading ? ` (${describeReading(reading, signalScale)})` : ""}`;
}

/** The person's link, advice and position. @param {Person} person @param {Moment} moment @param {boolean} hasCalled */
function details(person, moment, hasCalled) {
  const advice = hasCalled && isWithheld(person.advice?.body.what) ? null : person.advice;
  const told = advice ? `“${headlineOf(advice.body)}”${advice.onDevice ? "" : " not confirmed"}` : "";
  const why = reasonOfAdvice(advice?.body);
  return [describeLink(person, moment), told, whereIs(person), why].filter((part) => part).join(" · ");
}
